// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Keys and values in an {@link Arena}. A blob has a word with its length and a tag, and then its
 * bytes, padded with zeros so that keys are compared a word at a time. The tag of a key leads to
 * its value.
 */
final class Blobs {
  private static final int LENGTH = 0;
  private static final int TAG = 1;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private Blobs() {}

  /** How many words a blob of that length takes. */
  static int words(int length) {
    return 1 + Arena.words(length);
  }

  /** The first word of a blob. */
  static long header(int length, int tag) {
    return ((long) length << Integer.SIZE) | Integer.toUnsignedLong(tag);
  }

  /** Adds a blob; {@link Arena#NONE} stands for null. */
  static int add(Arena arena, byte[] bytes) {
    return bytes == null ? Arena.NONE : add(arena, bytes, 0, bytes.length);
  }

  static int add(Arena arena, byte[] bytes, int from, int length) {
    int blob = arena.allocate(words(length));
    arena.setLong(blob + words(length) - 1, 0);
    arena.setLong(blob, header(length, Arena.NONE));
    arena.write(blob + 1, bytes, from, length);
    return blob;
  }

  static int length(Arena arena, int blob) {
    return blob == Arena.NONE ? 0 : arena.getInt(blob, LENGTH);
  }

  static int tag(Arena arena, int blob) {
    return arena.getAcquire(blob, TAG);
  }

  static void setTag(Arena arena, int blob, int tag) {
    arena.setRelease(blob, TAG, tag);
  }

  /** A copy of the bytes; null for {@link Arena#NONE}. */
  static byte[] bytes(Arena arena, int blob) {
    return prefix(arena, blob, Integer.MAX_VALUE);
  }

  /** Like {@link #bytes}, up to that length. */
  static byte[] prefix(Arena arena, int blob, int max) {
    return blob == Arena.NONE ? null : arena.read(blob + 1, Math.min(max, length(arena, blob)));
  }

  /** The eight bytes from a position on, with zeros after the end. */
  static long head(byte[] key, int from) {
    int missing = from + Long.BYTES - key.length;
    if (missing <= 0) {
      return (long) LONG.get(key, from);
    }
    if (missing < Long.BYTES && key.length >= Long.BYTES) {
      return (long) LONG.get(key, key.length - Long.BYTES) << (Byte.SIZE * missing);
    }
    long head = 0;
    for (int i = from; i < key.length; i++) {
      head |= (key[i] & 0xFFL) << (Long.SIZE - Byte.SIZE * (i - from + 1));
    }
    return head;
  }

  static long head(Arena arena, int blob, int from) {
    int end = blob + words(length(arena, blob));
    int word = blob + 1 + from / Long.BYTES;
    int bits = from % Long.BYTES * Byte.SIZE;
    long head = word < end ? arena.getLong(word) << bits : 0;
    return bits > 0 && word + 1 < end
        ? head | (arena.getLong(word + 1) >>> (Long.SIZE - bits))
        : head;
  }

  /**
   * Compares a blob with a key in unsigned order, where so many first bytes are known to be equal.
   */
  static int compare(Arena arena, int blob, byte[] key, int equal) {
    int length = length(arena, blob);
    int words = Arena.words(Math.min(length, key.length));
    for (int i = equal / Long.BYTES; i < words; i++) {
      int order = Long.compareUnsigned(arena.getLong(blob + 1 + i), head(key, i * Long.BYTES));
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(length, key.length);
  }

  /** The length of the prefix that two blobs share; 0 if one is {@link Arena#NONE}. */
  static int shared(Arena arena, int one, int other) {
    int length = Math.min(length(arena, one), length(arena, other));
    for (int i = 0; i < Arena.words(length); i++) {
      long differing = arena.getLong(one + 1 + i) ^ arena.getLong(other + 1 + i);
      if (differing != 0) {
        return Math.min(length, i * Long.BYTES + Long.numberOfLeadingZeros(differing) / Byte.SIZE);
      }
    }
    return length;
  }
}
