// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import com.tdunning.math.stats.MergingDigest;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Arrays;

/**
 * Numbers collected to find their percentiles. They are kept as they are up to a limit, and beyond
 * it in a t-digest, which has a fixed size and gives estimates.
 */
public final class Distribution {
  /** About as many numbers as fit into the memory of a digest. */
  public static final int MAX_EXACT = 32_768;

  private static final int COMPRESSION = 2000;
  private static final int FEW_UNSORTED = 16;

  /** The digest multiplies numbers by their counts, which must not overflow. */
  private static final double SCALE = 0x1p-40;

  private final int limit;
  private double[] numbers = {};

  /** How many of the first numbers are in order. */
  private int sorted;

  private MergingDigest digest;
  private long count;
  private long negativeInfinities;
  private double min = Double.POSITIVE_INFINITY;
  private double greatest = Double.NEGATIVE_INFINITY;

  private Distribution(int limit) {
    this.limit = limit;
  }

  /** For the elements of an array, which are in memory anyway. */
  static Distribution exact() {
    return new Distribution(Integer.MAX_VALUE);
  }

  /** For any number of values, in at most 256 KiB. */
  public static Distribution bounded() {
    return new Distribution(MAX_EXACT);
  }

  /** Adds a number; NaN and values of other types are ignored. */
  public void add(Value value) {
    if (!value.isNumber() || Numbers.isNaN(value)) {
      return;
    }
    double number = Numbers.toDouble(value);
    if (count == limit) {
      digest = new MergingDigest(COMPRESSION, 4 * COMPRESSION);
      Arrays.stream(numbers, 0, limit).forEach(this::addToDigest);
      numbers = null;
    }
    if (digest != null) {
      addToDigest(number);
    } else {
      if (count == numbers.length) {
        numbers = Arrays.copyOf(numbers, Math.max(4, 2 * numbers.length));
      }
      numbers[(int) count] = number;
    }
    count++;
  }

  /**
   * Removes a value that has been added; there must never have been more than {@link #MAX_EXACT}.
   */
  public void remove(Value value) {
    if (value.isNumber() && !Numbers.isNaN(value)) {
      sort();
      int at = Arrays.binarySearch(numbers, 0, sorted, Numbers.toDouble(value));
      System.arraycopy(numbers, at + 1, numbers, at, --sorted - at);
      count--;
    }
  }

  private void sort() {
    if (count - sorted > FEW_UNSORTED) {
      Arrays.sort(numbers, 0, (int) count);
      sorted = (int) count;
    }
    // a window asks for a result after each number
    for (; sorted < count; sorted++) {
      double number = numbers[sorted];
      int found = Arrays.binarySearch(numbers, 0, sorted, number);
      int at = found < 0 ? -found - 1 : found;
      System.arraycopy(numbers, at, numbers, at + 1, sorted - at);
      numbers[at] = number;
    }
  }

  private void addToDigest(double number) {
    if (Double.isFinite(number)) {
      digest.add(number * SCALE);
      min = Math.min(min, number);
      greatest = Math.max(greatest, number);
    } else if (number < 0) {
      negativeInfinities++;
    }
  }

  /** The memory in bytes that the numbers take. */
  public long bytes() {
    return (long) Double.BYTES * (digest == null ? numbers.length : MAX_EXACT);
  }

  /** The least number that this fraction of all does not exceed; null if there are none. */
  Value percentile(double fraction) {
    if (count == 0) {
      return Value.NULL;
    }
    long rank = Math.max(0, (long) Math.ceil((double) count * fraction) - 1);
    if (digest != null) {
      return Value.of(estimate(rank - negativeInfinities));
    }
    sort();
    return Value.of(numbers[(int) rank]);
  }

  /** The number at this rank, counted from the least finite one. */
  private double estimate(long rank) {
    long finite = digest.size();
    if (rank < 0 || rank >= finite) {
      return rank < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    if (rank == 0 || rank == finite - 1) {
      return rank == 0 ? min : greatest;
    }
    return Math.clamp(
        digest.quantile(((double) rank + 0.5) / (double) finite) / SCALE, min, greatest);
  }
}
