// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.stream;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapOptions;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.bson.types.Binary;

/**
 * What is left of the past when a small oplog has dropped it: the place of a stream whose
 * collection has not changed, and the disk space of stored images.
 */
public final class TurnedLog {
  private static final int MEGABYTE = 1 << 20;
  private static final int OPLOG_MEGABYTES = 128;
  private static final int DOCUMENT_BYTES = 10_000;
  private static final int DOCUMENTS = 100;
  private static final int STATEMENTS = 500;
  private static final Document CHANGE = new Document("$inc", new Document("n", 1));
  private static final StreamTarget SILENT = StreamTarget.collection("test", "silent");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final TestCluster set;
  private final TapClient client;
  private final Random random = new Random(1);

  /** The place that a stream of the silent collection has reached. */
  private final Document place;

  /**
   * What was measured.
   *
   * @param imageBytes size of the documents before all updates
   * @param usedBytes disk space of the images
   * @param leftBytes what is left of it after the oplog has dropped the updates
   * @param seconds time until then, after the last write
   * @param cpuSeconds CPU time of the node in that time
   */
  public record Space(
      long imageBytes, long usedBytes, long leftBytes, double seconds, double cpuSeconds) {}

  /** A set of one member with {@link #shape}. */
  public TurnedLog(TestCluster set, TapClient client) {
    this.set = set;
    this.client = client;
    try (CommandStream stream = CommandStream.open(set.direct(0), SILENT)) {
      client.database().collection(SILENT.collection()).insertOne(new Document("_id", 1));
      this.place = stream.take(1).getFirst().get("_id", Document.class);
    }
  }

  /** A member with the smallest useful oplog. */
  public static SetShape shape() {
    return SetShape.of(1).withHeap(512).withOplog(OPLOG_MEGABYTES).withParameter("syncdelay", 1);
  }

  /** Updates documents whose images are stored, and waits until the oplog has dropped all that. */
  public Space space(int updates) {
    Document images = new Document("changeStreamPreAndPostImages", new Document("enabled", true));
    client.database().createCollection("images", images);
    fill("images", DOCUMENTS, DOCUMENT_BYTES);
    for (int from = 0; from < updates; from += STATEMENTS) {
      var unused = client.database().runCommand(statements(from));
    }
    long imageBytes = (long) updates * DOCUMENT_BYTES;
    TestCluster.await("images on disk", TIMEOUT, () -> bytes() > imageBytes * 3 / 4);
    long used = bytes();
    turn();
    long begun = System.nanoTime();
    Duration processor = set.process(0).cpuTime();
    TestCluster.await("the space of the images", TIMEOUT, () -> bytes() < used / 4);
    return new Space(
        imageBytes,
        used,
        bytes(),
        (System.nanoTime() - begun) / 1e9,
        set.process(0).cpuTime().minus(processor).toNanos() / 1e9);
  }

  private static Document statements(int from) {
    List<Document> statements = new ArrayList<>();
    for (int i = from; i < from + STATEMENTS; i++) {
      statements.add(new Document("q", new Document("_id", i % DOCUMENTS)).append("u", CHANGE));
    }
    return new Document("update", "images").append("updates", statements);
  }

  private void fill(String collection, int documents, int bytes) {
    TapCollection<Document> all = client.database().collection(collection);
    for (int i = 0; i < documents; i++) {
      // neither equal to the last ones nor compressible
      byte[] content = new byte[bytes];
      random.nextBytes(content);
      var unused =
          all.replaceOne(
              new Document("_id", i),
              new Document("n", 0).append("all", new Binary(content)),
              new TapOptions().upsert(true));
    }
  }

  /** Overwrites a few documents until the oplog has nothing of what it has now. */
  public void turn() {
    BsonTimestamp newest =
        set.status(0)
            .get("optimes", Document.class)
            .get("appliedOpTime", Document.class)
            .get("ts", BsonTimestamp.class);
    while (oldest().compareTo(newest) <= 0) {
      fill("overwritten", 16, MEGABYTE);
    }
  }

  private BsonTimestamp oldest() {
    return set.direct(0)
        .database("local")
        .collection("oplog.rs")
        .findOne(new Document())
        .get("ts", BsonTimestamp.class);
  }

  /** The size of the images on disk. */
  private long bytes() {
    Document status = set.direct(0).database("admin").runCommand(new Document("serverStatus", 1));
    return status.get("store", Document.class).get("preImageBytes", Number.class).longValue();
  }

  /** Resumes the stream of the silent collection; returns the milliseconds of the first reply. */
  public double resume() {
    long from = System.nanoTime();
    try (CommandStream stream = CommandStream.open(set.direct(0), SILENT.after(place))) {
      double millis = (System.nanoTime() - from) / 1e6;
      client.database().collection(SILENT.collection()).insertOne(new Document("_id", 2));
      Object id = stream.take(1).getFirst().get("documentKey", Document.class).get("_id");
      if (!id.equals(2)) {
        throw new IllegalStateException("the resumed stream shows " + id);
      }
      return millis;
    }
  }
}
