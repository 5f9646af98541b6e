// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static io.tapdb.document.bson.Decimals.multiply;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TWO;

import ch.obermuhlner.math.big.BigDecimalMath;
import io.tapdb.document.bson.Decimals;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.function.UnaryOperator;
import org.bson.types.Decimal128;

/**
 * Trigonometry of decimals. The series are those of the library big-math; here arguments, whose
 * exponents reach thousands, are reduced to where those are fast and accurate, and infinities and
 * signed zeros are handled.
 *
 * <p>The argument of a function of one number must be in its domain, and not NaN.
 */
final class DecimalTrigonometry {
  /** The 34 digits of a result, 20 that can cancel just above {@link #TINY}, and a reserve. */
  private static final MathContext WORK = new MathContext(64);

  /** Below this, all odd functions here equal their argument in 34 digits. */
  private static final BigDecimal TINY = new BigDecimal("1E-20");

  /** An exponent whose exponential is far beyond the largest decimal. */
  private static final BigDecimal OVERFLOWING = BigDecimal.valueOf(15_000);

  private static final BigDecimal SMALL_TANGENT = new BigDecimal("0.1");
  private static final BigDecimal LARGE_ANGLE = new BigDecimal("1E+40");
  private static final BigDecimal PI = BigDecimalMath.pi(new MathContext(150));
  private static final BigDecimal RIGHT_ANGLE = PI.divide(TWO);

  // from a pi of 34 digits, as in MongoDB
  private static final Decimal128 DEGREE = Decimals.divide(Decimals.of(PI), new Decimal128(180));
  private static final Decimal128 RADIAN = Decimals.divide(new Decimal128(180), Decimals.of(PI));

  /** Enough digits to reduce the largest decimal; computed when first needed. */
  private static final class Precise {
    static final BigDecimal RIGHT_ANGLE =
        BigDecimalMath.pi(new MathContext(6250)).multiply(new BigDecimal("0.5"));

    private Precise() {}
  }

  private DecimalTrigonometry() {}

  static Decimal128 radians(Decimal128 degrees) {
    return multiply(degrees, DEGREE);
  }

  static Decimal128 degrees(Decimal128 radians) {
    return multiply(radians, RADIAN);
  }

  static Decimal128 sin(Decimal128 number) {
    return odd(number, x -> sine(x, 0));
  }

  static Decimal128 cos(Decimal128 number) {
    return Decimals.of(isTiny(size(number)) ? ONE : sine(size(number), 1));
  }

  static Decimal128 tan(Decimal128 number) {
    return odd(number, x -> sine(x, 0).divide(sine(x, 1), WORK));
  }

  /** The sine of an angle to which some right angles are added. */
  private static BigDecimal sine(BigDecimal angle, int rightAngles) {
    BigDecimal right = angle.compareTo(LARGE_ANGLE) < 0 ? RIGHT_ANGLE : Precise.RIGHT_ANGLE;
    BigDecimal whole = angle.divide(right, 0, RoundingMode.HALF_EVEN);
    BigDecimal rest = angle.subtract(whole.multiply(right)).round(WORK);
    int quadrant = (whole.intValue() + rightAngles) & 3;
    BigDecimal sine =
        quadrant % 2 == 0 ? BigDecimalMath.sin(rest, WORK) : BigDecimalMath.cos(rest, WORK);
    return quadrant < 2 ? sine : sine.negate();
  }

  static Decimal128 asin(Decimal128 number) {
    return odd(number, x -> angle(x, otherLeg(x)));
  }

  static Decimal128 acos(Decimal128 number) {
    BigDecimal angle = angle(otherLeg(size(number)), size(number));
    return Decimals.of(number.isNegative() ? PI.subtract(angle, WORK) : angle);
  }

  static Decimal128 atan(Decimal128 number) {
    return atan2(number, new Decimal128(1));
  }

  static Decimal128 atan2(Decimal128 y, Decimal128 x) {
    if (y.isNaN() || x.isNaN()) {
      return Decimal128.NaN;
    }
    BigDecimal angle =
        y.isFinite() && x.isFinite()
            ? angle(size(y), size(x))
            : angle(y.isFinite() ? BigDecimal.ZERO : ONE, x.isFinite() ? BigDecimal.ZERO : ONE);
    return timesSign(Decimals.of(x.isNegative() ? PI.subtract(angle, WORK) : angle), y);
  }

  /** The angle of a point in the first quadrant. */
  private static BigDecimal angle(BigDecimal y, BigDecimal x) {
    if (y.signum() == 0) {
      return BigDecimal.ZERO;
    }
    if (y.compareTo(x) > 0) {
      return RIGHT_ANGLE.subtract(arctangent(x.divide(y, WORK)), WORK);
    }
    return arctangent(y.divide(x, WORK));
  }

  private static BigDecimal arctangent(BigDecimal tangent) {
    if (tangent.compareTo(SMALL_TANGENT) > 0) {
      return arctangent(tangent.divide(ONE.add(hypotenuse(tangent)), WORK)).multiply(TWO);
    }
    return isTiny(tangent) ? tangent : BigDecimalMath.atan(tangent, WORK);
  }

  static Decimal128 sinh(Decimal128 number) {
    return number.isFinite() ? odd(number, x -> hyperbolic(x, -1)) : number;
  }

  static Decimal128 cosh(Decimal128 number) {
    if (!number.isFinite()) {
      return Decimal128.POSITIVE_INFINITY;
    }
    return Decimals.of(isTiny(size(number)) ? ONE : hyperbolic(size(number), 1));
  }

  static Decimal128 tanh(Decimal128 number) {
    return number.isFinite()
        ? odd(number, x -> hyperbolic(x, -1).divide(hyperbolic(x, 1), WORK))
        : timesSign(new Decimal128(1), number);
  }

  /** Half of {@code exp(x) + sign * exp(-x)}. */
  private static BigDecimal hyperbolic(BigDecimal x, int sign) {
    BigDecimal power = BigDecimalMath.exp(x.min(OVERFLOWING), WORK);
    return power.add(BigDecimal.valueOf(sign).divide(power, WORK), WORK).divide(TWO, WORK);
  }

  static Decimal128 asinh(Decimal128 number) {
    return number.isFinite() ? odd(number, x -> ln(x.add(hypotenuse(x), WORK))) : number;
  }

  static Decimal128 acosh(Decimal128 number) {
    if (!number.isFinite()) {
      return number;
    }
    BigDecimal x = size(number);
    return Decimals.of(ln(x.add(x.multiply(x).subtract(ONE, WORK).sqrt(WORK), WORK)));
  }

  static Decimal128 atanh(Decimal128 number) {
    return size(number).compareTo(ONE) == 0
        ? timesSign(Decimal128.POSITIVE_INFINITY, number)
        : odd(number, x -> ln(ONE.add(x).divide(ONE.subtract(x), WORK)).divide(TWO, WORK));
  }

  private static BigDecimal ln(BigDecimal x) {
    return BigDecimalMath.log(x, WORK);
  }

  /** In a right triangle whose other leg is one. */
  private static BigDecimal hypotenuse(BigDecimal leg) {
    return ONE.add(leg.multiply(leg), WORK).sqrt(WORK);
  }

  /** In a right triangle whose hypotenuse is one. */
  private static BigDecimal otherLeg(BigDecimal leg) {
    return ONE.subtract(leg.multiply(leg), WORK).sqrt(WORK);
  }

  /** Applies a function with {@code f(-x) = -f(x)} that is given for positive numbers. */
  private static Decimal128 odd(Decimal128 number, UnaryOperator<BigDecimal> function) {
    BigDecimal size = size(number);
    return isTiny(size) ? number : timesSign(Decimals.of(function.apply(size)), number);
  }

  private static Decimal128 timesSign(Decimal128 number, Decimal128 sign) {
    return sign.isNegative() ? multiply(number, new Decimal128(-1)) : number;
  }

  private static BigDecimal size(Decimal128 finite) {
    return Decimals.abs(finite).bigDecimalValue();
  }

  private static boolean isTiny(BigDecimal size) {
    return size.compareTo(TINY) < 0;
  }
}
