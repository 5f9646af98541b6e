// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.engine.store.KeyRange;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** The order of keys, and of bounds, of which null is the greatest. */
final class Keys {
  static final byte[] LEAST = {};

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private Keys() {}

  static int compare(byte[] a, byte[] b) {
    return a == null || b == null
        ? Boolean.compare(a == null, b == null)
        : Arrays.compareUnsigned(a, b);
  }

  /** Compares a key in a slab with another one. */
  static int compare(ByteBuffer slab, int from, int length, byte[] key) {
    int common = Math.min(length, key.length);
    int at = 0;
    for (; at + Long.BYTES <= common; at += Long.BYTES) {
      int order = Long.compareUnsigned(slab.getLong(from + at), (long) LONG.get(key, at));
      if (order != 0) {
        return order;
      }
    }
    for (; at < common; at++) {
      int order = Byte.compareUnsigned(slab.get(from + at), key[at]);
      if (order != 0) {
        return order;
      }
    }
    return length - key.length;
  }

  /** The first eight bytes, as a number whose unsigned order does not contradict that of keys. */
  static long head(byte[] key) {
    if (key == null) {
      return -1;
    }
    return (long) LONG.get(key.length < Long.BYTES ? Arrays.copyOf(key, Long.BYTES) : key, 0);
  }

  /** Whether a range has a key or, in reverse, the keys just before a bound. */
  static boolean has(KeyRange range, byte[] position, boolean reverse) {
    return compare(range.low(), position) < (reverse ? 0 : 1)
        && compare(position, range.high()) < (reverse ? 1 : 0);
  }

  static byte[] min(byte[] a, byte[] b) {
    return compare(a, b) <= 0 ? a : b;
  }

  static byte[] max(byte[] a, byte[] b) {
    return compare(a, b) >= 0 ? a : b;
  }

  /** The least key that is greater. */
  static byte[] after(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }
}
