// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.bson.Document;

/**
 * The ways in which data cross a line, from host 1 to host 2. Each starts its own servers, so a lab
 * serves for one. The line has its shape from the start, since TCP remembers a better one.
 */
public final class Crossings {
  public static final int NEAR = 1;
  public static final int FAR = 2;

  private static final String SET = "rs0";
  private static final String OTHER_SET = "rs1";
  private static final String DATABASE = "shop";
  private static final String COLLECTION = "data";

  private final LabNodes nodes;
  private final Lab lab;
  private final Line line;
  private final Duration longest;
  private final Runnable ready;

  /**
   * Shapes the line.
   *
   * @param longest how long to wait for the data
   * @param ready is called when the servers are prepared, and may hold the crossing back
   */
  public Crossings(LabNodes nodes, Line line, Duration longest, Runnable ready) {
    this.nodes = nodes;
    this.lab = nodes.lab();
    this.line = line;
    this.longest = longest;
    this.ready = ready;
    lab.connect(NEAR, FAR, line);
  }

  /** Inserts into a set of two with these settings, until a later majority write succeeds. */
  public Crossing replication(Payload payload, Document settings) throws IOException {
    formPair(settings, LabNodes.member(FAR).append("priority", 0));
    MongoCollection<Document> marks =
        collection(NEAR, "marks")
            .withWriteConcern(WriteConcern.MAJORITY.withWTimeout(2, TimeUnit.SECONDS));
    BooleanSupplier writes = () -> marks.insertOne(new Document()).wasAcknowledged();
    nodes.await(NEAR, "to write to a majority", writes);
    ready.run();
    Stopwatch watch = new Stopwatch(lab, FAR);
    return watch.until(payload.insertInto(data(NEAR)), longest, writes);
  }

  /** A secondary catches up with what was inserted while its line was dead. */
  public Crossing catchingUp(Payload payload) throws IOException {
    formPair(new Document(), LabNodes.member(FAR).append("priority", 0).append("votes", 0));
    return afterOutage(payload);
  }

  private void formPair(Document settings, Document far) throws IOException {
    nodes.start(NEAR, SET);
    nodes.start(FAR, SET);
    nodes.form(SET, settings, LabNodes.member(NEAR), far);
    data(NEAR).insertOne(new Document("_id", 0));
    awaitFirstDocument();
  }

  /** A new member copies the data, until it is a secondary. */
  public Crossing initialSync(Payload payload) throws IOException {
    nodes.start(FAR, SET);
    long needed = formLoaded(payload);
    nodes.awaitStarted(FAR);
    ready.run();
    Stopwatch watch = new Stopwatch(lab, FAR);
    nodes.add(NEAR, FAR);
    return watch.until(needed, longest, () -> nodes.isSecondary(FAR));
  }

  /** A tool on the far host takes a backup. */
  public Crossing backup(Payload payload) throws IOException {
    long needed = formLoaded(payload);
    ready.run();
    Stopwatch watch = new Stopwatch(lab, FAR);
    Process tool = nodes.startBackup(FAR, NEAR);
    Crossing crossing = watch.until(needed, longest, () -> !tool.isAlive());
    if (crossing.hasEnded() && tool.exitValue() != 0) {
      throw new IOException("the backup has failed:\n" + lab.lastWords("backup"));
    }
    return crossing;
  }

  private long formLoaded(Payload payload) throws IOException {
    nodes.start(NEAR, SET);
    nodes.form(SET, new Document(), LabNodes.member(NEAR));
    long bytes = payload.insertInto(data(NEAR));
    nodes.admin(NEAR, new Document("fsync", 1));
    return bytes;
  }

  /** Inserts into a collection of TapDB, until its mirror in another set has all. */
  public Crossing link(Payload payload) throws IOException {
    Stopwatch watch = formMirror();
    return watch.until(payload.insertInto(data(NEAR)), longest, () -> hasAll(payload));
  }

  /** The same, but the mirror is dropped and created again once the data have begun to flow. */
  public Crossing linkBegunAgain(Payload payload) throws IOException {
    Stopwatch watch = formMirror();
    long needed = payload.insertInto(data(NEAR));
    nodes.await(FAR, "to begin", watch::hasFlowed);
    data(FAR).drop();
    createMirror();
    return watch.until(needed, longest, () -> hasAll(payload));
  }

  private Stopwatch formMirror() throws IOException {
    nodes.start(NEAR, SET);
    nodes.startLinked(FAR, OTHER_SET);
    nodes.form(SET, new Document(), LabNodes.member(NEAR));
    nodes.form(OTHER_SET, new Document(), LabNodes.member(FAR));
    data(NEAR).insertOne(new Document("_id", 0));
    createMirror();
    awaitFirstDocument();
    ready.run();
    return new Stopwatch(lab, FAR);
  }

  private void createMirror() {
    String origin = "tapdb://" + LabNodes.name(NEAR) + "/" + DATABASE + "." + COLLECTION;
    nodes
        .client(FAR)
        .getDatabase(DATABASE)
        .runCommand(new Document("create", COLLECTION).append("mirror", origin));
  }

  /** Another set of TapDB, a replica, catches up with what was inserted while its line was dead. */
  public Crossing standby(Payload payload) throws IOException {
    nodes.start(NEAR, SET, "clusterReplicationSlaveNum=1");
    nodes.startLinked(FAR, OTHER_SET, "clusterReplicationMasterCtl=" + LabNodes.name(NEAR));
    nodes.form(SET, new Document(), LabNodes.member(NEAR));
    nodes.admin(NEAR, new Document("setClusterReplication", DATABASE).append("enabled", true));
    data(NEAR).insertOne(new Document("_id", 0));
    nodes.form(OTHER_SET, new Document(), LabNodes.member(FAR));
    awaitFirstDocument();
    return afterOutage(payload);
  }

  /** The outage keeps the cost of the inserts out of the measurement. */
  private Crossing afterOutage(Payload payload) {
    lab.connect(NEAR, FAR, Line.DEAD);
    long needed = payload.insertInto(data(NEAR));
    ready.run();
    Stopwatch watch = new Stopwatch(lab, FAR);
    lab.connect(NEAR, FAR, line);
    return watch.until(needed, longest, () -> hasAll(payload));
  }

  /** One new TCP connection, without TLS. */
  public Crossing plainTcp(long bytes) {
    ready.run();
    return new Stopwatch(lab, FAR).until(bytes, longest, lab.pour(NEAR, FAR, bytes));
  }

  private void awaitFirstDocument() {
    nodes.await(FAR, "to follow", () -> data(FAR).estimatedDocumentCount() == 1);
  }

  private boolean hasAll(Payload payload) {
    return data(FAR).estimatedDocumentCount() > payload.count();
  }

  /** The collection that crosses. */
  public MongoCollection<Document> data(int host) {
    return collection(host, COLLECTION);
  }

  private MongoCollection<Document> collection(int host, String name) {
    return nodes.client(host).getDatabase(DATABASE).getCollection(name);
  }
}
