// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The hash of a key, computed eight bytes at a time.
 *
 * <p>Keys are mostly sequential numbers in big-endian order. The JDK's array hash multiplies by
 * only 31 for each byte, so that a hundred thousand such keys share ten thousand hashes.
 */
final class KeyHash {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long MIX = 0x9E3779B97F4A7C15L;

  private KeyHash() {}

  static int of(byte[] key) {
    long hash = key.length;
    int at = 0;
    for (; at + Long.BYTES <= key.length; at += Long.BYTES) {
      hash = (hash ^ (long) LONGS.get(key, at)) * MIX;
      hash ^= hash >>> 32;
    }
    long rest = 0;
    for (; at < key.length; at++) {
      rest = (rest << 8) | (key[at] & 0xFF);
    }
    return of(hash ^ rest);
  }

  static int of(long word) {
    return Long.hashCode(word * MIX);
  }
}
