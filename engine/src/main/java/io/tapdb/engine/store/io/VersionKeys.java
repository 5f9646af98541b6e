// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The keys of spilled versions: layer, table, key, and the inverted timestamp, so that the newest
 * version of a key comes first.
 *
 * <p>A key may be a prefix of another one, as in the catalog, so it needs a terminator that sorts
 * before anything that can follow: two zero bytes. A zero byte in the key is escaped as {@code 00
 * ff}.
 */
final class VersionKeys {
  private static final int PREFIX = 2 * Integer.BYTES;
  private static final int END = 2;
  private static final byte ZERO_GOES_ON = (byte) 0xff;

  private VersionKeys() {}

  /** The start of a table of a layer, and the end of the one before it. */
  static byte[] first(int layer, int table) {
    return ByteBuffer.allocate(PREFIX).putInt(layer).putInt(table).array();
  }

  /** Sorts before every version of that key, and after those of every smaller key. */
  static byte[] first(int layer, int table, byte[] key) {
    return begin(layer, table, key, 0).array();
  }

  static byte[] of(int layer, int table, byte[] key, long timestamp) {
    return begin(layer, table, key, Long.BYTES).putLong(~timestamp).array();
  }

  private static ByteBuffer begin(int layer, int table, byte[] key, int more) {
    int zeros = 0;
    for (byte each : key) {
      zeros += each == 0 ? 1 : 0;
    }
    ByteBuffer whole =
        ByteBuffer.wrap(LargeBuffers.allocate(PREFIX + key.length + zeros + END + more));
    whole.putInt(layer).putInt(table);
    for (byte each : key) {
      whole.put(each);
      if (each == 0) {
        whole.put(ZERO_GOES_ON);
      }
    }
    return whole.putShort((short) 0);
  }

  /** The key that the version belongs to. */
  static byte[] key(byte[] version) {
    byte[] key = LargeBuffers.allocate(version.length);
    int size = 0;
    for (int at = PREFIX; at < version.length - END - Long.BYTES; at++) {
      key[size++] = version[at];
      if (version[at] == 0) {
        at++;
      }
    }
    return LargeBuffers.copyOf(key, size);
  }

  static long timestamp(byte[] version) {
    return ~ByteBuffer.wrap(version).getLong(version.length - Long.BYTES);
  }

  /** Whether both are versions of one key. */
  static boolean sameKey(byte[] version, byte[] other) {
    int end = version.length - Long.BYTES;
    return version.length == other.length && Arrays.equals(version, 0, end, other, 0, end);
  }
}
