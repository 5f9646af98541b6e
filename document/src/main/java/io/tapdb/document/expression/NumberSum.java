// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Decimals;
import io.tapdb.document.bson.Value;
import java.math.BigDecimal;
import org.bson.types.Decimal128;

/**
 * A running sum of numbers of all types without accumulated rounding errors.
 *
 * <p>Integers are summed as a long while they fit, doubles in two parts, the second of which
 * collects the rounding errors of the first, and decimals separately. The result has the widest
 * type added: int32, int64 when that overflows, double when that overflows too.
 */
public final class NumberSum {
  private static final double TWO_TO_63 = 0x1p63;

  private long whole;
  private double high;
  private double low;

  /** The plain sum, which is the result once an infinity or NaN has been added. */
  private double plain;

  private Decimal128 decimals = Decimal128.POSITIVE_ZERO;
  private byte widest = BsonTypes.INT32;

  /** Adds a number; other values are not allowed. */
  public void add(Value number) {
    switch (number.type()) {
      case BsonTypes.INT32 -> addLong(number.int32());
      case BsonTypes.INT64 -> {
        widen(BsonTypes.INT64);
        addLong(number.int64());
      }
      case BsonTypes.DOUBLE -> {
        widen(BsonTypes.DOUBLE);
        addDouble(number.float64());
      }
      default -> {
        widen(BsonTypes.DECIMAL128);
        decimals = Decimals.add(decimals, number.decimal128());
      }
    }
  }

  private void widen(byte type) {
    boolean wider =
        switch (widest) {
          case BsonTypes.INT32 -> true;
          case BsonTypes.INT64 -> type != BsonTypes.INT32;
          case BsonTypes.DOUBLE -> type == BsonTypes.DECIMAL128;
          default -> false;
        };
    if (wider) {
      widest = type;
    }
  }

  private void addLong(long number) {
    long sum = whole + number;
    if (((whole ^ sum) & (number ^ sum)) < 0) {
      addParts(whole);
      sum = number;
    }
    whole = sum;
  }

  private void addParts(long number) {
    long upper = number >> 32 << 32;
    addDouble((double) upper);
    addDouble((double) (number - upper));
  }

  private void addDouble(double number) {
    plain += number;
    double sum = high + number;
    double shifted = sum - high;
    double lost = (high - (sum - shifted)) + (number - shifted);
    low += lost;
    high = sum + low;
    low -= high - sum;
  }

  /**
   * The sum in the narrowest type that fits it and is not narrower than the widest number added.
   */
  public Value result() {
    return switch (widest) {
      case BsonTypes.DECIMAL128 -> Value.of(decimal());
      case BsonTypes.DOUBLE -> Value.of(doubleValue());
      default -> integer(widest == BsonTypes.INT64);
    };
  }

  private Value integer(boolean wide) {
    if (!fitsLong()) {
      return Value.of(doubleValue());
    }
    long sum = longValue();
    return wide || sum != (int) sum ? Value.of(sum) : Value.of((int) sum);
  }

  /** The sum divided by a count, as a decimal if one was added, otherwise as a double. */
  public Value average(long count) {
    return widest == BsonTypes.DECIMAL128
        ? Value.of(Decimals.divide(decimal(), new Decimal128(count)))
        : Value.of(doubleValue() / count);
  }

  private double doubleValue() {
    if (!Double.isFinite(plain)) {
      return plain;
    }
    if (whole != 0) {
      addParts(whole);
      whole = 0;
    }
    return high + low;
  }

  /** Whether the sum without decimals, truncated, fits a long. */
  private boolean fitsLong() {
    if (high == 0 && low == 0 && Double.isFinite(plain)) {
      return true;
    }
    double sum = doubleValue();
    if (!Double.isFinite(sum)) {
      return false;
    }
    if (Math.abs(high) == TWO_TO_63) {
      return high > 0 ? low < 0 : low >= 0;
    }
    return Math.abs(high) < TWO_TO_63;
  }

  /** The sum without decimals, truncated; it must fit a long. */
  private long longValue() {
    if (high == 0 && low == 0) {
      return whole;
    }
    addParts(whole);
    whole = 0;
    return new BigDecimal(high).add(new BigDecimal(low)).longValue();
  }

  private Decimal128 decimal() {
    double sum = doubleValue();
    if (!Double.isFinite(sum)) {
      return Decimals.add(decimals, Decimals.of(sum));
    }
    BigDecimal exact = new BigDecimal(high).add(new BigDecimal(low));
    return Decimals.add(decimals, Decimals.of(exact));
  }
}
