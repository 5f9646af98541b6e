// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.bson.RawBsonDocument;

/** Reads of several collections in turn, among which every fifth request is a write. */
record Mix(int threads, List<Part> parts) implements Measure {
  private static final int READS_FOR_A_WRITE = 4;

  /** How one collection is read and written. */
  record Part(Data data, Query read, Operation write) {}

  static Mix of(Data data, int threads, Query read, Operation write) {
    return new Mix(threads, List.of(new Part(data, read, write)));
  }

  /** An operation is one read, so the cost of a sample includes a quarter of a write. */
  @Override
  public Sample turn(Side side, double seconds) throws InterruptedException {
    return turn(side, seconds, 1);
  }

  /** For reads of unequal cost: an operation reads each collection once. */
  Measure inRounds() {
    return (side, seconds) -> turn(side, seconds, parts.size());
  }

  private Sample turn(Side side, double seconds, int readsAtOnce) throws InterruptedException {
    List<MongoCollection<RawBsonDocument>> collections =
        parts.stream().map(part -> side.collection(part.data())).toList();
    AtomicLong reads = new AtomicLong();
    return Meter.repeat(
        side,
        threads,
        seconds,
        () -> {
          for (int i = 0; i < readsAtOnce; i++) {
            long number = reads.incrementAndGet();
            int read = (int) (number % parts.size());
            parts.get(read).read().run(collections.get(read), ThreadLocalRandom.current());
            if (number % READS_FOR_A_WRITE == 0) {
              int written = (int) (number / READS_FOR_A_WRITE % parts.size());
              parts.get(written).write().run(collections.get(written), ThreadLocalRandom.current());
            }
          }
        });
  }
}
