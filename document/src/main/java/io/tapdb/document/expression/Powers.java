// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Decimals;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.math.BigInteger;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import org.bson.types.Decimal128;

/**
 * Roots, powers, exponentials and logarithms, as doubles, or as decimals when an operand is one.
 */
final class Powers {
  private Powers() {}

  static void register(OperatorRegistry registry) {
    registry.unary("$exp", Powers::exp);
    // an array is not a list of operands here
    registry.special(
        "$sigmoid",
        (argument, parser) ->
            Call.of(
                (operands, variables) -> sigmoid(operands[0]),
                new Expression[] {parser.operand(argument)},
                parser.context()));
    registry.unary("$sqrt", Powers::sqrt);
    registry.unary(
        "$ln",
        v -> {
          requirePositive(v, QueryErrorCode.LN_OF_NON_POSITIVE, "$ln's argument");
          return apply("$ln", binaryIfNaN(v), Math::log, DecimalPowers::ln);
        });
    registry.unary(
        "$log10",
        v -> {
          requirePositive(v, QueryErrorCode.LOG10_OF_NON_POSITIVE, "$log10's argument");
          return apply("$log10", binaryIfNaN(v), Math::log10, DecimalPowers::log10);
        });
    registry.binary("$log", Powers::log);
    registry.binary("$pow", Powers::pow);
  }

  private static Value apply(
      String name, Value number, DoubleUnaryOperator doubles, UnaryOperator<Decimal128> decimals) {
    if (number.isNullish()) {
      return Value.NULL;
    }
    if (!number.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.UNARY_OF_NON_NUMBER, name, number);
    }
    return number.type() == BsonTypes.DECIMAL128
        ? Value.of(decimals.apply(number.decimal128()))
        : Value.of(doubles.applyAsDouble(Numbers.toDouble(number)));
  }

  /** The logarithm of any NaN is a double. */
  private static Value binaryIfNaN(Value number) {
    return Numbers.isNaN(number) ? Value.of(Double.NaN) : number;
  }

  private static Value exp(Value operand) {
    return apply("$exp", operand, Math::exp, DecimalPowers::exp);
  }

  private static Value sigmoid(Value operand) {
    if (operand.isNullish()) {
      return Value.NULL;
    }
    if (!operand.isNumber()) {
      throw Numeric.notNumeric(ErrorCode.TYPE_MISMATCH, "$sigmoid", operand);
    }
    if (operand.type() != BsonTypes.DECIMAL128) {
      return Value.of(1 / (1 + Math.exp(-Numbers.toDouble(operand))));
    }
    Value one = Value.of(1);
    return ValueMath.divide(
        one, ValueMath.add(one, exp(ValueMath.multiply(Value.of(-1), operand))));
  }

  private static Value sqrt(Value number) {
    if (number.isNumber() && sign(number) < 0) {
      throw new TapdbException(
          QueryErrorCode.SQRT_OF_NEGATIVE, "$sqrt's argument must be greater than or equal to 0");
    }
    return apply("$sqrt", number, Math::sqrt, DecimalPowers::sqrt);
  }

  /** The sign of a number; 0 for NaN, which every range check accepts. */
  private static int sign(Value number) {
    return Numbers.isNaN(number) ? 0 : Numbers.compare(number, Value.of(0));
  }

  private static void requirePositive(Value number, AnyErrorCode code, String what) {
    if (number.isNumber() && !Numbers.isNaN(number) && sign(number) <= 0) {
      throw new TapdbException(code, what + " must be a positive number, but is " + number);
    }
  }

  private static Value log(Value number, Value base) {
    if (number.isNullish() || base.isNullish()) {
      return Value.NULL;
    }
    if (!number.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.LOG_OF_NON_NUMBER, "$log's argument", number);
    }
    if (!base.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.LOG_BASE_NOT_NUMBER, "$log's base", base);
    }
    requirePositive(number, QueryErrorCode.LOG_OF_NON_POSITIVE, "$log's argument");
    if (!Numbers.isNaN(base) && Numbers.compare(base, Value.of(1)) <= 0 && !isFraction(base)) {
      throw new TapdbException(
          QueryErrorCode.LOG_BASE_OUT_OF_RANGE,
          "$log's base must be a positive number not equal to 1, but is " + base);
    }
    return Numeric.anyDecimal(number, base) && !Numbers.isNaN(number) && !Numbers.isNaN(base)
        ? Value.of(
            Decimals.divide(
                DecimalPowers.ln(Numbers.toDecimal(number)),
                DecimalPowers.ln(Numbers.toDecimal(base))))
        : Value.of(Math.log(Numbers.toDouble(number)) / Math.log(Numbers.toDouble(base)));
  }

  private static boolean isFraction(Value base) {
    return sign(base) > 0 && Numbers.compare(base, Value.of(1)) < 0;
  }

  private static Value pow(Value base, Value exponent) {
    if (base.isNullish() || exponent.isNullish()) {
      return Value.NULL;
    }
    if (!base.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.POW_BASE_NOT_NUMBER, "$pow's base", base);
    }
    if (!exponent.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.POW_EXPONENT_NOT_NUMBER, "$pow's exponent", exponent);
    }
    if (Numeric.isZero(base) && sign(exponent) < 0) {
      throw new TapdbException(
          QueryErrorCode.POW_OF_ZERO, "$pow cannot take a base of 0 and a negative exponent");
    }
    if (Numeric.anyDecimal(base, exponent)) {
      return Value.of(
          Decimals.padded(DecimalPowers.pow(Numbers.toDecimal(base), Numbers.toDecimal(exponent))));
    }
    if (Numeric.anyDouble(base, exponent)) {
      return Value.of(pow(Numbers.toDouble(base), Numbers.toDouble(exponent)));
    }
    return wholePower(base, exponent);
  }

  /** As in IEEE 754, where Java has NaN: any power of 1 is 1, and so is an infinite one of -1. */
  static double pow(double base, double exponent) {
    return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : Math.pow(base, exponent);
  }

  /** The power of integers: exact if it fits an int64, otherwise a double. */
  private static Value wholePower(Value base, Value exponent) {
    long b = Numbers.toLong(base);
    long e = Numbers.toLong(exponent);
    double approximate = Math.pow((double) b, (double) e);
    if (e < 0 ? b != 1 && b != -1 : Math.abs(approximate) > 0x1p63) {
      return Value.of(approximate);
    }
    if (b >= -1 && b <= 1) {
      long power = b == 0 ? (e == 0 ? 1 : 0) : (b < 0 && (e & 1) != 0 ? -1 : 1);
      return Numeric.whole(power, base, exponent);
    }
    BigInteger power = BigInteger.valueOf(b).pow((int) e);
    return power.bitLength() > 63
        ? Value.of(approximate)
        : Numeric.whole(power.longValue(), base, exponent);
  }
}
