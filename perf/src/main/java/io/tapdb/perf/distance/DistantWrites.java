// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.distance;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import io.tapdb.harness.lab.Crossing;
import io.tapdb.harness.lab.Lab;
import io.tapdb.harness.lab.LabNodes;
import io.tapdb.harness.lab.Line;
import io.tapdb.harness.lab.Stopwatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.bson.Document;

/**
 * Lone majority writes to a set whose primary is at one end of a line. At its other end are the
 * only other voter, and a new member.
 */
final class DistantWrites {
  private static final String SET = "rs0";
  private static final int PRIMARY = 1;
  private static final int VOTER = 2;
  private static final int NEW = 3;
  private static final List<Integer> FAR = List.of(VOTER, NEW);

  /** The milliseconds of some writes. */
  record Latency(double median, double p99, long writes) {}

  /**
   * All measurements of a set.
   *
   * @param near with no delay on the line, which leaves the time of the syncs
   * @param besideTcp shows the queue that any full connection makes
   * @param sync the initial sync beside which {@code besideSync} was measured
   */
  record Result(
      Latency near, Latency alone, Latency besideTcp, Latency besideSync, Crossing sync) {}

  private final LabNodes nodes;
  private final Lab lab;
  private final Duration longest;

  DistantWrites(LabNodes nodes, Duration longest) {
    this.nodes = nodes;
    this.lab = nodes.lab();
    this.longest = longest;
  }

  /** Each load takes about as long as the line needs for that many bytes. */
  Result measure(Line line, long bytes) throws IOException {
    for (int host : List.of(PRIMARY, VOTER, NEW)) {
      nodes.start(host, SET);
    }
    // the new member has to copy over the line, and not from its neighbour
    lab.connect(VOTER, NEW, Line.DEAD);
    nodes.form(
        SET,
        new Document("chainingAllowed", false),
        LabNodes.member(PRIMARY),
        LabNodes.member(VOTER).append("priority", 0));
    long needed = Row.noise(bytes).insertInto(collection("data"));
    nodes.admin(PRIMARY, new Document("fsync", 1));
    nodes.awaitStarted(NEW);
    double seconds = bytes / line.bytesPerSecond();
    writeFor(seconds);
    Latency nearBefore = writeFor(seconds / 8);
    lab.connect(List.of(PRIMARY), FAR, line);
    writeFor(seconds / 8);
    Latency alone = writeFor(seconds / 2);
    Latency besideTcp = writeUntil(lab.pour(PRIMARY, NEW, bytes / 2));

    long before = lab.received(NEW);
    Stopwatch watch = new Stopwatch(lab, NEW);
    nodes.add(PRIMARY, NEW);
    CompletableFuture<Crossing> sync =
        CompletableFuture.supplyAsync(
            () -> watch.until(needed, longest, () -> nodes.isSecondary(NEW)),
            Thread.ofPlatform()::start);
    writeUntil(() -> sync.isDone() || watch.hasFlowed());
    Latency besideSync = writeUntil(() -> sync.isDone() || lab.received(NEW) - before >= needed);
    Crossing synced = sync.join();

    // a set that is still warming up must not make the line look shorter
    lab.connect(List.of(PRIMARY), FAR, Line.PERFECT);
    Latency nearAfter = writeFor(seconds / 4);
    Latency near = nearAfter.median() < nearBefore.median() ? nearAfter : nearBefore;
    return new Result(near, alone, besideTcp, besideSync, synced);
  }

  private Latency writeFor(double seconds) {
    long end = System.nanoTime() + (long) (seconds * 1e9);
    return writeUntil(() -> System.nanoTime() > end);
  }

  private Latency writeUntil(BooleanSupplier isEnough) {
    MongoCollection<Document> marks = collection("marks");
    Histogram micros = new Histogram(3);
    do {
      long begun = System.nanoTime();
      marks.insertOne(new Document());
      micros.recordValue((System.nanoTime() - begun) / 1000);
    } while (!isEnough.getAsBoolean());
    return new Latency(
        micros.getValueAtPercentile(50) / 1e3,
        micros.getValueAtPercentile(99) / 1e3,
        micros.getTotalCount());
  }

  private MongoCollection<Document> collection(String name) {
    return nodes
        .client(PRIMARY)
        .getDatabase("shop")
        .getCollection(name)
        .withWriteConcern(
            WriteConcern.MAJORITY.withWTimeout(longest.toSeconds(), TimeUnit.SECONDS));
  }
}
