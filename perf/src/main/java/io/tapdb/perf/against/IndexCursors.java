// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.against;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.load.ThreadLoop;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.bson.Document;

/** Invoices that are read by ranges of an index, whose order is not that of their records. */
final class IndexCursors {
  private static final int INVOICES = 100_000;
  private static final int STATES = 4;
  private static final int BATCH = 1000;

  /** It has no divisor in common with the number of invoices, so each gets another date. */
  private static final long SCATTER = 7919;

  /** How a cursor reads its invoices. */
  enum Kind {
    ONE_BATCH("a range of 100", 100),
    SKIP_SCAN("a skip scan of 10,000", 10_000),
    SORTED("10,000 in order", 10_000),
    COVERED("10,000 keys", 10_000),
    MOVING("10,000 with a move", 10_000);

    final String title;
    private final int documents;

    Kind(String title, int documents) {
      this.title = title;
      this.documents = documents;
    }
  }

  private final TapCollection<Document> invoices;

  IndexCursors(TapClient client) {
    invoices = client.database("cursors").collection("invoices");
    invoices.createIndex(new Document("state", 1).append("due", 1));
    invoices.createIndex(new Document("number", 1));
    for (int first = 0; first < INVOICES; first += BATCH) {
      invoices.insertMany(
          IntStream.range(first, first + BATCH).mapToObj(IndexCursors::invoice).toList());
    }
  }

  private static Document invoice(int id) {
    long place = id * SCATTER % INVOICES;
    return new Document("_id", id)
        .append("state", id % STATES)
        .append("due", place)
        .append("number", place)
        .append("note", "x".repeat(100));
  }

  /** The cursors per second that so many threads read to their end. */
  double rate(Kind kind, int threads, double seconds) throws InterruptedException {
    return new ThreadLoop(threads, Thread.ofPlatform().daemon().factory())
        .during("cursors", new ClosedLoop.Seconds(seconds), () -> read(kind))
        .perSecond();
  }

  private void read(Kind kind) {
    int from = ThreadLocalRandom.current().nextInt(INVOICES - kind.documents);
    Document range = new Document("$gte", from).append("$lt", from + kind.documents);
    String field = kind == Kind.SKIP_SCAN || kind == Kind.MOVING ? "due" : "number";
    int[] found = {0};
    invoices
        .find(new Document(field, range))
        .sort(kind == Kind.SORTED ? new Document(field, 1) : new Document())
        .projection(kind == Kind.COVERED ? new Document("_id", 0).append(field, 1) : new Document())
        .batchSize(BATCH)
        .forEach(
            invoice -> {
              if (++found[0] == 1 && kind == Kind.MOVING) {
                move();
              }
            });
    // an earlier release repeats or loses the invoices that move
    if (found[0] != kind.documents && kind != Kind.MOVING) {
      throw new IllegalStateException(found[0] + " invoices for " + kind.title);
    }
  }

  private void move() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    invoices.updateOne(
        new Document("_id", random.nextInt(INVOICES)),
        new Document("$set", new Document("state", random.nextInt(STATES))));
  }
}
