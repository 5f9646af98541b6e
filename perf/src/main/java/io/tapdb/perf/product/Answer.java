// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.product;

import java.util.SplittableRandom;
import java.util.function.LongBinaryOperator;
import org.bson.BsonValue;

/**
 * A summary of a query's rows that ignores the order of their fields, generated ids and rounding in
 * the last digits.
 */
public record Answer(long rows, long checksum) {
  /** No average of cents lies halfway between two multiples of an irrational step. */
  private static final double STEP = Math.PI / 1e5;

  /** The same for any order of the rows. */
  public static Answer of(Iterable<? extends BsonValue> rows) {
    return of(rows, Long::sum);
  }

  public static Answer inOrder(Iterable<? extends BsonValue> rows) {
    return of(rows, (before, row) -> mixed(before) + row);
  }

  private static Answer of(Iterable<? extends BsonValue> rows, LongBinaryOperator combine) {
    long count = 0;
    long checksum = 0;
    for (BsonValue row : rows) {
      count++;
      checksum = combine.applyAsLong(checksum, hash(row));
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
