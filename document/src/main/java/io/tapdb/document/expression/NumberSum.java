// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.ValueVector;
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
  /** The state is so many longs, which are all 0 at first. So a table of sums needs no objects. */
  public static final int WORDS = 7;

  private static final double TWO_TO_63 = 0x1p63;

  private static final int WHOLE = 0;
  private static final int HIGH = 1;
  private static final int LOW = 2;

  /** The plain sum, which is the result once an infinity or NaN has been added. */
  private static final int PLAIN = 3;

  /** The place of the widest type in {@link #TYPES}. */
  private static final int WIDTH = 4;

  /** The two words of the sum of the decimals, if there are any. */
  private static final int DECIMALS = 5;

  private static final byte[] TYPES = {
    BsonTypes.INT32, BsonTypes.INT64, BsonTypes.DOUBLE, BsonTypes.DECIMAL128
  };

  private long[] state = new long[WORDS];
  private int at;

  /** Becomes the sum whose state begins at that place of an array. */
  public NumberSum moveTo(long[] words, int first) {
    // the collector makes a store of a reference cost more than the test
    if (state != words) {
      state = words;
    }
    at = first;
    return this;
  }

  /** Adds a number; other values are not allowed. */
  public void add(Value number) {
    if (number.type() != BsonTypes.DECIMAL128) {
      add(number.type(), ValueVector.bitsOf(number));
      return;
    }
    Decimal128 sum = Decimals.add(decimals(), number.decimal128());
    state[at + DECIMALS] = sum.getHigh();
    state[at + DECIMALS + 1] = sum.getLow();
    state[at + WIDTH] = 3;
  }

  /** Adds an int32, an int64 or a double, by its bits in a {@link ValueVector}. */
  public void add(byte type, long bits) {
    int width = type == BsonTypes.INT32 ? 0 : type == BsonTypes.INT64 ? 1 : 2;
    if (width > state[at + WIDTH]) {
      state[at + WIDTH] = width;
    }
    if (type == BsonTypes.DOUBLE) {
      addDouble(Double.longBitsToDouble(bits));
    } else {
      addLong(bits);
    }
  }

  private void addLong(long number) {
    long whole = whole();
    long sum = whole + number;
    if (((whole ^ sum) & (number ^ sum)) < 0) {
      addParts(whole);
      sum = number;
    }
    state[at + WHOLE] = sum;
  }

  private void addParts(long number) {
    long upper = number >> 32 << 32;
    addDouble((double) upper);
    addDouble((double) (number - upper));
  }

  private void addDouble(double number) {
    double high = high();
    double sum = high + number;
    double shifted = sum - high;
    double lost = (high - (sum - shifted)) + (number - shifted);
    double low = low() + lost;
    double next = sum + low;
    state[at + PLAIN] = Double.doubleToRawLongBits(plain() + number);
    state[at + HIGH] = Double.doubleToRawLongBits(next);
    state[at + LOW] = Double.doubleToRawLongBits(low - (next - sum));
  }

  private long whole() {
    return state[at + WHOLE];
  }

  private double high() {
    return Double.longBitsToDouble(state[at + HIGH]);
  }

  private double low() {
    return Double.longBitsToDouble(state[at + LOW]);
  }

  private double plain() {
    return Double.longBitsToDouble(state[at + PLAIN]);
  }

  private byte widest() {
    return TYPES[(int) state[at + WIDTH]];
  }

  private Decimal128 decimals() {
    return widest() == BsonTypes.DECIMAL128
        ? Decimal128.fromIEEE754BIDEncoding(state[at + DECIMALS], state[at + DECIMALS + 1])
        : Decimal128.POSITIVE_ZERO;
  }

  /**
   * The sum in the narrowest type that fits it and is not narrower than the widest number added.
   */
  public Value result() {
    return switch (widest()) {
      case BsonTypes.DECIMAL128 -> Value.of(decimal());
      case BsonTypes.DOUBLE -> Value.of(doubleValue());
      default -> integer(widest() == BsonTypes.INT64);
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
    return widest() == BsonTypes.DECIMAL128
        ? Value.of(Decimals.divide(decimal(), new Decimal128(count)))
        : Value.of(doubleValue() / count);
  }

  private double doubleValue() {
    if (!Double.isFinite(plain())) {
      return plain();
    }
    if (whole() != 0) {
      addParts(whole());
      state[at + WHOLE] = 0;
    }
    return high() + low();
  }

  /** Whether the sum without decimals, truncated, fits a long. */
  private boolean fitsLong() {
    if (high() == 0 && low() == 0 && Double.isFinite(plain())) {
      return true;
    }
    double sum = doubleValue();
    if (!Double.isFinite(sum)) {
      return false;
    }
    if (Math.abs(high()) == TWO_TO_63) {
      return high() > 0 ? low() < 0 : low() >= 0;
    }
    return Math.abs(high()) < TWO_TO_63;
  }

  /** The sum without decimals, truncated; it must fit a long. */
  private long longValue() {
    if (high() == 0 && low() == 0) {
      return whole();
    }
    addParts(whole());
    state[at + WHOLE] = 0;
    return new BigDecimal(high()).add(new BigDecimal(low())).longValue();
  }

  private Decimal128 decimal() {
    double sum = doubleValue();
    if (!Double.isFinite(sum)) {
      return Decimals.add(decimals(), Decimals.of(sum));
    }
    BigDecimal exact = new BigDecimal(high()).add(new BigDecimal(low()));
    return Decimals.add(decimals(), Decimals.of(exact));
  }
}
