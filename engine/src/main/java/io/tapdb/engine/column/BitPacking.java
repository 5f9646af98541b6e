// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

/**
 * Packs unsigned integers up to a known maximum without gaps. Small ones go in threes, as the
 * digits of one number: three percentages take 20 bits instead of 21.
 */
final class BitPacking {
  private static final int GROUP = 3;
  private static final int MAX_GROUPED_WIDTH = 10;

  private BitPacking() {}

  static int widthOf(long unsigned) {
    return Long.SIZE - Long.numberOfLeadingZeros(unsigned);
  }

  private static int groupWidth(long max) {
    return widthOf((max + 1) * (max + 1) * (max + 1) - 1);
  }

  private static boolean isGrouped(long max) {
    return widthOf(max) <= MAX_GROUPED_WIDTH && groupWidth(max) < GROUP * widthOf(max);
  }

  static void write(long[] values, long max, ByteSink out) {
    if (!isGrouped(max)) {
      pack(values, widthOf(max), out);
      return;
    }
    long[] groups = new long[Math.ceilDiv(values.length, GROUP)];
    for (int i = values.length - 1; i >= 0; i--) {
      groups[i / GROUP] = groups[i / GROUP] * (max + 1) + values[i];
    }
    pack(groups, groupWidth(max), out);
  }

  /** The array may be longer than the count. */
  static long[] read(ByteSource in, int count, long max) {
    if (!isGrouped(max)) {
      return unpack(in, count, widthOf(max));
    }
    int radix = (int) max + 1;
    long[] groups = unpack(in, Math.ceilDiv(count, GROUP), groupWidth(max));
    long[] values = new long[GROUP * groups.length];
    for (int i = 0; i < groups.length; i++) {
      int upper = (int) groups[i] / radix;
      values[GROUP * i] = (int) groups[i] % radix;
      values[GROUP * i + 1] = upper % radix;
      values[GROUP * i + 2] = upper / radix;
    }
    return values;
  }

  static void skip(ByteSource in, int count, long max) {
    int bits = isGrouped(max) ? Math.ceilDiv(count, GROUP) * groupWidth(max) : count * widthOf(max);
    in.skip(Math.ceilDiv(bits, Byte.SIZE));
  }

  private static void pack(long[] values, int width, ByteSink out) {
    long word = 0;
    int used = 0;
    for (long value : values) {
      word |= value << used;
      used += width;
      if (used >= Long.SIZE) {
        out.putFixed(word, Long.BYTES);
        used -= Long.SIZE;
        word = used == 0 ? 0 : value >>> (width - used);
      }
    }
    out.putFixed(word, Math.ceilDiv(used, Byte.SIZE));
  }

  private static long[] unpack(ByteSource in, int count, int width) {
    long[] values = new long[count];
    long mask = -1L >>> (Long.SIZE - width);
    int unread = Math.ceilDiv(count * width, Byte.SIZE);
    long word = 0;
    int left = 0;
    for (int i = 0; i < count; i++) {
      long bits = word;
      if (left >= width) {
        word >>>= width;
        left -= width;
      } else {
        word = in.nextFixed(Math.min(Long.BYTES, unread));
        unread -= Long.BYTES;
        bits |= word << left;
        // in two parts, because a shift by 64 is none
        word = word >>> (width - left - 1) >>> 1;
        left += Long.SIZE - width;
      }
      values[i] = bits & mask;
    }
    return values;
  }
}
