// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

/**
 * Compresses integers whose number the reader knows. They, or the differences between neighbours,
 * are packed in a {@link Frame}; few distinct ones that lie far apart get a dictionary. Arithmetic
 * wraps around, so any 64 bits come back.
 */
final class IntegerCodec {
  private static final byte FRAME = 0;
  private static final byte DIFFERENCES = 1;
  private static final byte DICTIONARY = 2;

  /** A dictionary is tried for numbers that take more bits than this. */
  private static final int WIDE_BITS = 20;

  private static final int MAX_DISTINCT = 64;

  private IntegerCodec() {}

  static void write(long[] values, int count, ByteSink out) {
    if (count == 0) {
      return;
    }
    Frame plain = Frame.around(values, count);
    Frame steps = plain.isConstant() ? plain : Frame.around(differences(values, count), count - 1);
    if (Math.min(plain.bits(), steps.bits()) > (long) WIDE_BITS * count
        && writeDictionary(values, count, out)) {
      return;
    }
    if (steps.bits() + Short.SIZE < plain.bits()) {
      out.putByte(DIFFERENCES);
      out.putSigned(values[0]);
      steps.write(out);
    } else {
      out.putByte(FRAME);
      plain.write(out);
    }
  }

  private static long[] differences(long[] values, int count) {
    long[] steps = new long[count - 1];
    for (int i = 0; i < steps.length; i++) {
      steps[i] = values[i + 1] - values[i];
    }
    return steps;
  }

  private static boolean writeDictionary(long[] values, int count, ByteSink out) {
    long[] distinct = new long[Math.min(MAX_DISTINCT, count / 4)];
    long[] codes = new long[count];
    int known = 0;
    for (int i = 0; i < count; i++) {
      int code = 0;
      while (code < known && distinct[code] != values[i]) {
        code++;
      }
      if (code == distinct.length) {
        return false;
      }
      distinct[code] = values[i];
      known = Math.max(known, code + 1);
      codes[i] = code;
    }
    out.putByte(DICTIONARY);
    out.putUnsigned(known);
    write(distinct, known, out);
    write(codes, count, out);
    return true;
  }

  /** Passes over what {@link #read} would decode, and returns where that begins. */
  static int skip(ByteSource in, int count) {
    int start = in.skip(0);
    if (count == 0) {
      return start;
    }
    byte method = in.nextByte();
    switch (method) {
      case FRAME -> Frame.skip(in, count);
      case DIFFERENCES -> {
        in.nextSigned();
        Frame.skip(in, count - 1);
      }
      case DICTIONARY -> {
        skip(in, in.nextCount());
        skip(in, count);
      }
      default -> throw unknown(method);
    }
    return start;
  }

  private static IllegalStateException unknown(byte method) {
    return new IllegalStateException("a column has the unknown encoding " + method);
  }

  static long[] read(ByteSource in, int count) {
    long[] values = new long[count];
    if (count == 0) {
      return values;
    }
    byte method = in.nextByte();
    switch (method) {
      case FRAME -> Frame.read(in, values, 0);
      case DIFFERENCES -> {
        values[0] = in.nextSigned();
        Frame.read(in, values, 1);
        for (int i = 1; i < count; i++) {
          values[i] += values[i - 1];
        }
      }
      case DICTIONARY -> {
        long[] distinct = read(in, in.nextCount());
        long[] codes = read(in, count);
        for (int i = 0; i < count; i++) {
          values[i] = distinct[(int) codes[i]];
        }
      }
      default -> throw unknown(method);
    }
    return values;
  }
}
