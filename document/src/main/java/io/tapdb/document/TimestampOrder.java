// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import java.util.Comparator;

/**
 * The order of timestamps, which are unsigned. From 19 January 2038 on they are negative as longs,
 * so {@code <} and {@code Math.max} would put them before 0, which stands for none.
 */
public final class TimestampOrder {
  /** After every other timestamp. */
  public static final long LAST = -1;

  public static final Comparator<Long> ASCENDING = Long::compareUnsigned;

  private TimestampOrder() {}

  public static boolean isAfter(long timestamp, long other) {
    return Long.compareUnsigned(timestamp, other) > 0;
  }

  public static boolean isBefore(long timestamp, long other) {
    return Long.compareUnsigned(timestamp, other) < 0;
  }

  public static long later(long timestamp, long other) {
    return isAfter(timestamp, other) ? timestamp : other;
  }

  public static long earlier(long timestamp, long other) {
    return isAfter(timestamp, other) ? other : timestamp;
  }
}
