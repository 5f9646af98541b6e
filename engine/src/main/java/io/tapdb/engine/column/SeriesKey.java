// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The key of a measurement in stored order: its series, which is the index key of its meta value
 * with the end byte, then its time and its record id in eight bytes each.
 */
public final class SeriesKey {
  private static final int TAIL_BYTES = 2 * Long.BYTES;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private SeriesKey() {}

  public static byte[] of(byte[] series, long time, long recordId) {
    byte[] key = Arrays.copyOf(series, series.length + TAIL_BYTES);
    LONG.set(key, series.length, time ^ Long.MIN_VALUE);
    LONG.set(key, series.length + Long.BYTES, recordId);
    return key;
  }

  /** What all keys of that series and time begin with. */
  public static byte[] first(byte[] series, long time) {
    byte[] key = Arrays.copyOf(series, series.length + Long.BYTES);
    LONG.set(key, series.length, time ^ Long.MIN_VALUE);
    return key;
  }

  /** A bound between the keys of a series and those of all later ones. */
  public static byte[] after(byte[] series) {
    byte[] bound = series.clone();
    bound[bound.length - 1]++;
    return bound;
  }

  public static byte[] series(byte[] key) {
    return Arrays.copyOf(key, key.length - TAIL_BYTES);
  }

  public static long time(byte[] key) {
    return (long) LONG.get(key, key.length - TAIL_BYTES) ^ Long.MIN_VALUE;
  }

  public static long recordId(byte[] key) {
    return (long) LONG.get(key, key.length - Long.BYTES);
  }
}
