// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.series;

import java.util.SplittableRandom;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/**
 * A summary of a query's rows that ignores their order, that of their fields, generated ids and
 * rounding in the last digits.
 */
record Answer(long rows, long checksum) {
  /** No average of cents lies halfway between two multiples of an irrational step. */
  private static final double STEP = Math.PI / 1e5;

  static Answer of(Iterable<RawBsonDocument> rows) {
    long count = 0;
    long checksum = 0;
    for (RawBsonDocument row : rows) {
      count++;
      checksum += hash(row);
    }
    return new Answer(count, checksum);
  }

  private static long hash(BsonValue value) {
    return switch (value.getBsonType()) {
      case OBJECT_ID -> 0;
      case DOUBLE -> Math.round(value.asDouble().getValue() / STEP);
      case DOCUMENT ->
          mixed(
              value.asDocument().entrySet().stream()
                  .mapToLong(field -> mixed(field.getKey().hashCode() + hash(field.getValue())))
                  .sum());
      default -> value.hashCode();
    };
  }

  private static long mixed(long number) {
    return new SplittableRandom(number).nextLong();
  }
}
