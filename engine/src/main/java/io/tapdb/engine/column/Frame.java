// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import static io.tapdb.engine.column.BitPacking.widthOf;

import java.util.Arrays;

/**
 * Patched frame of reference: each integer is {@code low + step * n}, with the same number of bits
 * for every {@code n}. The few that lie far from the others follow as exceptions.
 */
final class Frame {
  /** What the place of an exception takes, and what it takes to have any. */
  private static final int PLACE_BITS = 8;

  private static final int PATCH_BITS = 64;
  private static final int SAMPLES = 7;

  private final long[] values;
  private final int count;
  private final long low;
  private final long high;
  private final long step;
  private final int width;
  private final int exceptions;
  private final long bits;

  /**
   * The narrowest frame around the values from {@code least} to {@code most}, of which there are
   * some.
   */
  private Frame(long[] values, int count, long least, long most, int exceptionBits) {
    this.values = values;
    this.count = count;
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    int outside = 0;
    for (int i = 0; i < count; i++) {
      if (values[i] < least || values[i] > most) {
        outside++;
      } else {
        min = Math.min(min, values[i]);
        max = Math.max(max, values[i]);
      }
    }
    this.low = min;
    this.high = max;
    this.exceptions = outside;
    this.step = high - low <= 0 ? 1 : commonDivisor();
    this.width = widthOf(Long.divideUnsigned(high - low, step));
    this.bits =
        (long) width * count + (outside == 0 ? 0 : PATCH_BITS + (long) outside * exceptionBits);
  }

  static Frame around(long[] values, int count) {
    Frame all = new Frame(values, count, Long.MIN_VALUE, Long.MAX_VALUE, 0);
    return all.bits <= 2 * PATCH_BITS ? all : all.withoutOutliers();
  }

  /** Counts the values by their distance from a typical one, and tries the best radius. */
  private Frame withoutOutliers() {
    long[] sample = new long[SAMPLES];
    for (int i = 0; i < SAMPLES; i++) {
      sample[i] = values[i * count / SAMPLES];
    }
    Arrays.sort(sample);
    long center = sample[SAMPLES / 2];
    int[] byDistance = new int[Long.SIZE + 1];
    for (int i = 0; i < count; i++) {
      byDistance[widthOf(Math.abs(values[i] - center))]++;
    }
    long least = bits;
    long radius = -1;
    int outside = count;
    for (int distance = 0, far = widthOf(high - low) - 1; distance < far; distance++) {
      outside -= byDistance[distance];
      long narrow = distance < widthOf(step) ? 0 : distance + 2 - widthOf(step);
      long estimate = narrow * count + PATCH_BITS + (long) outside * (width + PLACE_BITS);
      if (estimate < least) {
        least = estimate;
        radius = (1L << distance) - 1;
      }
    }
    if (radius < 0) {
      return this;
    }
    // where a bound wraps around, the center takes its place
    Frame inner =
        new Frame(
            values,
            count,
            Math.min(center, center - radius),
            Math.max(center, center + radius),
            width + PLACE_BITS);
    return inner.bits < bits ? inner : this;
  }

  /** A division is slow, so a distance between neighbours is tried only when it changes. */
  private long commonDivisor() {
    long divisor = high - low;
    long previous = low;
    long tried = 0;
    for (int i = 0; i < count && divisor > 1; i++) {
      long distance = holds(values[i]) ? Math.abs(values[i] - previous) : 0;
      previous = distance == 0 ? previous : values[i];
      long rest = distance == 0 || distance == tried ? 0 : distance % divisor;
      tried = distance;
      while (rest != 0) {
        long next = divisor % rest;
        divisor = rest;
        rest = next;
      }
    }
    return divisor;
  }

  private boolean holds(long value) {
    return value >= low && value <= high;
  }

  /** About its size. */
  long bits() {
    return bits;
  }

  boolean isConstant() {
    return bits == 0;
  }

  void write(ByteSink out) {
    out.putUnsigned(exceptions);
    out.putSigned(low);
    long most = Long.divideUnsigned(high - low, step);
    out.putUnsigned(most);
    if (most != 0) {
      out.putUnsigned(step);
      BitPacking.write(steps(), most, out);
    }
    long[] places = new long[exceptions];
    long[] outliers = new long[exceptions];
    for (int i = 0, found = 0; found < exceptions; i++) {
      if (!holds(values[i])) {
        places[found] = i;
        outliers[found++] = values[i];
      }
    }
    IntegerCodec.write(places, exceptions, out);
    IntegerCodec.write(outliers, exceptions, out);
  }

  private long[] steps() {
    long[] steps = new long[count];
    for (int i = 0; i < count; i++) {
      long distance = holds(values[i]) ? values[i] - low : 0;
      steps[i] = step == 1 ? distance : distance / step;
    }
    return steps;
  }

  /** Passes over so many values. */
  static void skip(ByteSource in, int count) {
    int exceptions = in.nextCount();
    in.nextSigned();
    long most = in.nextUnsigned();
    if (most != 0) {
      in.nextUnsigned();
      BitPacking.skip(in, count, most);
    }
    IntegerCodec.skip(in, exceptions);
    IntegerCodec.skip(in, exceptions);
  }

  /** Fills the array from an index to its end. */
  static void read(ByteSource in, long[] values, int from) {
    int exceptions = in.nextCount();
    long low = in.nextSigned();
    long most = in.nextUnsigned();
    if (most == 0) {
      Arrays.fill(values, from, values.length, low);
    } else {
      long step = in.nextUnsigned();
      long[] steps = BitPacking.read(in, values.length - from, most);
      for (int i = from; i < values.length; i++) {
        values[i] = low + step * steps[i - from];
      }
    }
    if (exceptions > 0) {
      long[] places = IntegerCodec.read(in, exceptions);
      long[] outliers = IntegerCodec.read(in, exceptions);
      for (int i = 0; i < exceptions; i++) {
        values[from + (int) places[i]] = outliers[i];
      }
    }
  }
}
