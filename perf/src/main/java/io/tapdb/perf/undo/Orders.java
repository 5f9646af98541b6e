// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.undo;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.set.TestCluster;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.bson.Document;

/** Documents of 1 KB that hardly compress, in a set that takes them with {@code w: majority}. */
final class Orders implements AutoCloseable {
  private static final int BATCH = 1000;
  private static final int RANDOM_BYTES = 700;

  /** Members rest if they use no more CPU time than this between two looks. */
  private static final double RESTING_SECONDS = 0.025;

  private static final long LOOK_NANOS = 150_000_000;
  private static final int MAX_LOOKS = 100;

  private final TestCluster set;
  private final TapClient client;

  Orders(TestCluster set) {
    set.awaitHealthy();
    this.set = set;
    this.client = set.connect("&w=majority" + TestCluster.TIME_LIMIT);
  }

  static Document order(int id) {
    byte[] bytes = new byte[RANDOM_BYTES];
    new SplittableRandom(id).nextBytes(bytes);
    return new Document("_id", id)
        .append("price", id + 1)
        .append("status", "open")
        .append("text", Base64.getEncoder().encodeToString(bytes));
  }

  TapCollection<Document> in(String collection) {
    return client.database().collection(collection);
  }

  /** Inserts the orders with ids from 0, in batches. */
  void load(String collection, int count) {
    for (int first = 0; first < count; first += BATCH) {
      in(collection)
          .insertMany(
              IntStream.range(first, Math.min(count, first + BATCH))
                  .mapToObj(Orders::order)
                  .toList());
    }
  }

  Document admin(Document command) {
    return client.database("admin").runCommand(command);
  }

  /**
   * Has every member apply and flush all writes, so that no cost is left for later. A member
   * answers {@code fsync} before its flush and its compactions, so this waits until all rest.
   */
  void flush() {
    Document all = new Document("w", set.size());
    var unused =
        admin(
            new Document("appendOplogNote", 1)
                .append("data", new Document("msg", "flush"))
                .append("writeConcern", all));
    IntStream.range(0, set.size()).forEach(member -> set.admin(member, new Document("fsync", 1)));
    double before = 0;
    for (int look = 0; look < MAX_LOOKS && cpuSeconds() - before > RESTING_SECONDS; look++) {
      before = cpuSeconds();
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  /** The CPU time of all members so far. */
  double cpuSeconds() {
    return IntStream.range(0, set.size())
        .mapToDouble(member -> set.process(member).cpuTime().toNanos() / 1e9)
        .sum();
  }

  @Override
  public void close() {
    client.close();
  }
}
