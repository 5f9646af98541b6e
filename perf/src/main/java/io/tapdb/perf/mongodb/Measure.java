// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import org.bson.RawBsonDocument;

/** One side's turn at a row. */
@FunctionalInterface
interface Measure {
  /** Takes a sample; what is repeated goes on for at least so many seconds. */
  Sample turn(Side side, double seconds) throws IOException, InterruptedException;

  /** Threads that each run one operation after another. */
  static Measure repeating(Data data, int threads, Operation operation) {
    return (side, seconds) -> {
      MongoCollection<RawBsonDocument> collection = side.collection(data);
      return Meter.repeat(
          side, threads, seconds, () -> operation.run(collection, ThreadLocalRandom.current()));
    };
  }
}
