// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import org.bson.types.Decimal128;

/**
 * Arithmetic on 128-bit decimals as IEEE 754 defines it: 34 digits, rounded half to even, with
 * trailing zeros, signed zeros, infinities and NaN.
 */
public final class Decimals {
  private static final MathContext DIGITS = MathContext.DECIMAL128;
  private static final long SIGN = Long.MIN_VALUE;
  private static final int MIN_EXPONENT = -6176;
  private static final int MAX_EXPONENT = 6111;

  /** The exponent stands above so many bits of the coefficient in the upper word. */
  private static final int EXPONENT_SHIFT = 49;

  private static final int DIGITS_OF_LONG = 18;

  private Decimals() {}

  public static Decimal128 add(Decimal128 a, Decimal128 b) {
    if (a.isNaN() || b.isNaN()) {
      return nanOf(a, b);
    }
    if (a.isInfinite()) {
      return b.isInfinite() && a.isNegative() != b.isNegative() ? Decimal128.NaN : a;
    }
    if (b.isInfinite()) {
      return b;
    }
    Decimal128 sum = of(exact(a).add(exact(b), DIGITS));
    return a.isNegative() && b.isNegative() ? withSign(sum, true) : sum;
  }

  public static Decimal128 subtract(Decimal128 a, Decimal128 b) {
    return add(a, withSign(b, !b.isNegative()));
  }

  public static Decimal128 multiply(Decimal128 a, Decimal128 b) {
    if (a.isNaN() || b.isNaN()) {
      return nanOf(a, b);
    }
    boolean negative = a.isNegative() != b.isNegative();
    if (a.isInfinite() || b.isInfinite()) {
      return isZero(a) || isZero(b) ? Decimal128.NaN : infinity(negative);
    }
    return withSign(of(exact(a).multiply(exact(b))), negative);
  }

  /** The quotient; the divisor must not be zero. */
  public static Decimal128 divide(Decimal128 a, Decimal128 b) {
    if (a.isNaN() || b.isNaN() || (a.isInfinite() && b.isInfinite())) {
      return nanOf(a, b);
    }
    boolean negative = a.isNegative() != b.isNegative();
    if (a.isInfinite()) {
      return infinity(negative);
    }
    return withSign(
        b.isInfinite() ? zero(MIN_EXPONENT) : of(exact(a).divide(exact(b), DIGITS)), negative);
  }

  /** The remainder with the sign of the dividend; the divisor must not be zero. */
  public static Decimal128 remainder(Decimal128 a, Decimal128 b) {
    if (!a.isFinite() || b.isNaN()) {
      return nanOf(a, b);
    }
    if (b.isInfinite()) {
      return a;
    }
    int scale = Math.max(exact(a).scale(), exact(b).scale());
    BigInteger rest = units(a, scale).remainder(units(b, scale));
    return withSign(of(new BigDecimal(rest, scale)), a.isNegative());
  }

  private static BigInteger units(Decimal128 finite, int scale) {
    return exact(finite).setScale(scale, RoundingMode.UNNECESSARY).unscaledValue();
  }

  public static Decimal128 abs(Decimal128 number) {
    return number.isNaN() ? Decimal128.NaN : withSign(number, false);
  }

  /** The number with that sign; NaN keeps its own. */
  public static Decimal128 withSign(Decimal128 number, boolean negative) {
    long high = number.getHigh() & ~SIGN;
    return number.isNaN()
        ? number
        : Decimal128.fromIEEE754BIDEncoding(negative ? high | SIGN : high, number.getLow());
  }

  /**
   * Rounds or pads to this many digits after the decimal point, or before it when negative. A
   * number that has no room for the padding gets as much as fits.
   */
  public static Decimal128 round(Decimal128 number, int place, RoundingMode mode) {
    if (!number.isFinite()) {
      return number;
    }
    BigDecimal exact = exact(number);
    if (exact.signum() != 0 && exact.precision() - exact.scale() + place > DIGITS.getPrecision()) {
      return padded(number);
    }
    return withSign(of(exact.setScale(place, mode)), number.isNegative());
  }

  /** The same number with as many trailing zeros as fit. */
  public static Decimal128 padded(Decimal128 number) {
    if (!number.isFinite()) {
      return number;
    }
    BigDecimal exact = exact(number);
    int scale = exact.scale() + DIGITS.getPrecision() - exact.precision();
    return exact.signum() == 0
        ? zero(MIN_EXPONENT)
        : of(exact.setScale(scale, RoundingMode.UNNECESSARY));
  }

  /** The value of a finite decimal; negative zero becomes zero, as BigDecimal has none. */
  public static BigDecimal exact(Decimal128 finite) {
    long high = finite.getHigh() & ~SIGN;
    long exponent = (high >>> EXPONENT_SHIFT) + MIN_EXPONENT;
    // the library takes a detour through arrays of bytes, also for a coefficient that fits a long
    boolean isShort =
        high << (Long.SIZE - EXPONENT_SHIFT) == 0
            && exponent <= MAX_EXPONENT
            && finite.getLow() >= 0;
    BigDecimal size =
        isShort
            ? BigDecimal.valueOf(finite.getLow(), (int) -exponent)
            : abs(finite).bigDecimalValue();
    return finite.isNegative() ? size.negate() : size;
  }

  /** The nearest decimal; out of range it is an infinity or zero. */
  public static Decimal128 of(BigDecimal number) {
    boolean negative = number.signum() < 0;
    BigDecimal rounded = number.round(DIGITS);
    long magnitude = (long) rounded.precision() - rounded.scale();
    if (number.signum() == 0 || magnitude < MIN_EXPONENT) {
      // rounding it would divide by a power of ten with as many digits as the exponent says
      return withSign(zero(-(long) rounded.scale()), negative);
    }
    if (magnitude > MAX_EXPONENT + DIGITS.getPrecision()) {
      return infinity(negative);
    }
    int scale = Math.clamp(rounded.scale(), -MAX_EXPONENT, -MIN_EXPONENT);
    BigDecimal fitting =
        scale == rounded.scale() ? rounded : number.setScale(scale, RoundingMode.HALF_EVEN);
    return withSign(encoded(fitting), negative);
  }

  /** A number that needs no rounding, with any sign. The library would print and parse it. */
  private static Decimal128 encoded(BigDecimal fitting) {
    BigInteger coefficient = fitting.unscaledValue().abs();
    long upper =
        fitting.precision() <= DIGITS_OF_LONG ? 0 : coefficient.shiftRight(Long.SIZE).longValue();
    long exponent = -(long) fitting.scale() - MIN_EXPONENT;
    return Decimal128.fromIEEE754BIDEncoding(
        exponent << EXPONENT_SHIFT | upper, coefficient.longValue());
  }

  /** The decimal nearest to a double, with all its digits; see also {@link Numbers#toDecimal}. */
  public static Decimal128 of(double number) {
    if (Double.isNaN(number)) {
      return Decimal128.NaN;
    }
    boolean negative = Math.copySign(1, number) < 0;
    return Double.isInfinite(number)
        ? infinity(negative)
        : withSign(of(new BigDecimal(number)), negative);
  }

  /** A result that is NaN is the first operand that is, with its sign. */
  private static Decimal128 nanOf(Decimal128 a, Decimal128 b) {
    Decimal128 first = a.isNaN() ? a : b;
    return first.isNaN() && first.isNegative() ? Decimal128.NEGATIVE_NaN : Decimal128.NaN;
  }

  private static boolean isZero(Decimal128 number) {
    return number.isFinite() && exact(number).signum() == 0;
  }

  private static Decimal128 zero(long exponent) {
    return new Decimal128(BigDecimal.valueOf(0, -Math.clamp(exponent, MIN_EXPONENT, MAX_EXPONENT)));
  }

  private static Decimal128 infinity(boolean negative) {
    return negative ? Decimal128.NEGATIVE_INFINITY : Decimal128.POSITIVE_INFINITY;
  }
}
