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
  private static final int MAX_EXACT = 32_768;

  private static final int COMPRESSION = 2000;

  /** The digest multiplies numbers by their counts, which must not overflow. */
  private static final double SCALE = 0x1p-40;

  private final int limit;
  private double[] numbers = {};
  private boolean sorted;
  private MergingDigest digest;
  private long count;
  private long negativeInfinities;
  private double least = Double.POSITIVE_INFINITY;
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
      sorted = false;
    }
    count++;
  }

  private void addToDigest(double number) {
    if (Double.isFinite(number)) {
      digest.add(number * SCALE);
      least = Math.min(least, number);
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
    if (!sorted) {
      Arrays.sort(numbers, 0, (int) count);
      sorted = true;
    }
    return Value.of(numbers[(int) rank]);
  }

  /** The number at this rank, counted from the least finite one. */
  private double estimate(long rank) {
    long finite = digest.size();
    if (rank < 0 || rank >= finite) {
      return rank < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    if (rank == 0 || rank == finite - 1) {
      return rank == 0 ? least : greatest;
    }
    return Math.clamp(
        digest.quantile(((double) rank + 0.5) / (double) finite) / SCALE, least, greatest);
  }
}
