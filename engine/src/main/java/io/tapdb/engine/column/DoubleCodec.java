// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

/**
 * Compresses doubles, given as their bits. Most measured values have few decimal places, so they
 * are stored as scaled integers. Beside each stands what its bits differ by from the quotient,
 * which is nearly always 0 and makes the result exact for any value.
 */
final class DoubleCodec {
  private static final double[] SCALES = {
    1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12
  };
  private static final int UNSCALED = -1;
  private static final int SAMPLES = 16;

  /** With more digits, any value looks like a decimal. */
  private static final long MAX_SCALED = 1L << 42;

  /** What a few operations on decimals leave in the last bits. */
  private static final int MAX_ERROR = 3;

  private DoubleCodec() {}

  static void write(long[] bits, int count, ByteSink out) {
    int places = commonPlaces(bits, count);
    out.putByte(places);
    if (places == UNSCALED) {
      IntegerCodec.write(bits, count, out);
      return;
    }
    long[] scaled = new long[count];
    long[] errors = new long[count];
    for (int i = 0; i < count; i++) {
      scaled[i] = scale(bits[i], places);
      errors[i] = bits[i] - quotient(scaled[i], places);
    }
    IntegerCodec.write(scaled, count, out);
    IntegerCodec.write(errors, count, out);
  }

  static long[] read(ByteSource in, int count) {
    int places = in.nextByte();
    long[] values = IntegerCodec.read(in, count);
    if (places != UNSCALED) {
      long[] errors = IntegerCodec.read(in, count);
      for (int i = 0; i < count; i++) {
        values[i] = quotient(values[i], places) + errors[i];
      }
    }
    return values;
  }

  /** The decimal places that suffice for most of a sample. */
  private static int commonPlaces(long[] bits, int count) {
    int samples = Math.min(count, SAMPLES);
    int common = 0;
    int others = 0;
    for (int i = 0; i < samples; i++) {
      int places = common;
      while (places < SCALES.length && !fits(bits[i * count / samples], places)) {
        places++;
      }
      if (places < SCALES.length) {
        common = places;
      } else {
        others++;
      }
    }
    return 2 * others > samples ? UNSCALED : common;
  }

  private static boolean fits(long bits, int places) {
    long scaled = scale(bits, places);
    return Math.abs((double) scaled) < MAX_SCALED
        && Math.abs((double) (bits - quotient(scaled, places))) <= MAX_ERROR;
  }

  private static long scale(long bits, int places) {
    return (long) Math.rint(Double.longBitsToDouble(bits) * SCALES[places]);
  }

  private static long quotient(long scaled, int places) {
    return Double.doubleToRawLongBits(scaled / SCALES[places]);
  }
}
