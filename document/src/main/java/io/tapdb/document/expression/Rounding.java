// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Decimals;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;

/** {@code $abs} and the rounding operators: the result has the type of the operand. */
final class Rounding {
  private static final int MIN_PLACE = -20;
  private static final int MAX_PLACE = 100;

  private Rounding() {}

  static void register(OperatorRegistry registry) {
    registry.unary("$abs", Rounding::abs);
    registry.unary("$ceil", v -> toWhole("$ceil", v, Math::ceil, RoundingMode.CEILING));
    registry.unary("$floor", v -> toWhole("$floor", v, Math::floor, RoundingMode.FLOOR));
    toPlace(registry, "$round", RoundingMode.HALF_EVEN);
    toPlace(registry, "$trunc", RoundingMode.DOWN);
  }

  private static void toPlace(OperatorRegistry registry, String name, RoundingMode mode) {
    registry.ranged(
        name,
        1,
        2,
        (operands, variables) ->
            toPlace(name, operands[0], operands.length > 1 ? operands[1] : Value.of(0), mode));
  }

  private static Value abs(Value number) {
    if (number.isNullish()) {
      return Value.NULL;
    }
    return switch (number.type()) {
      case BsonTypes.INT32 -> Value.intOrLong(Math.abs((long) number.int32()));
      case BsonTypes.INT64 -> {
        if (number.int64() == Long.MIN_VALUE) {
          throw new TapdbException(
              QueryErrorCode.ABS_OF_LONG_MIN, "can't take $abs of long long min");
        }
        yield Value.of(Math.abs(number.int64()));
      }
      case BsonTypes.DOUBLE -> Value.of(Math.abs(number.float64()));
      case BsonTypes.DECIMAL128 -> Value.of(Decimals.abs(number.decimal128()));
      default -> throw Numeric.notNumeric(QueryErrorCode.UNARY_OF_NON_NUMBER, "$abs", number);
    };
  }

  private static Value toWhole(
      String name, Value number, DoubleUnaryOperator doubles, RoundingMode mode) {
    if (number.isNullish()) {
      return Value.NULL;
    }
    return switch (number.type()) {
      case BsonTypes.INT32, BsonTypes.INT64 -> number;
      case BsonTypes.DOUBLE -> Value.of(doubles.applyAsDouble(number.float64()));
      case BsonTypes.DECIMAL128 -> Value.of(Decimals.round(number.decimal128(), 0, mode));
      default -> throw Numeric.notNumeric(QueryErrorCode.UNARY_OF_NON_NUMBER, name, number);
    };
  }

  private static Value toPlace(String name, Value number, Value place, RoundingMode mode) {
    if (number.isNullish() || place.isNullish()) {
      return Value.NULL;
    }
    if (!number.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.ROUND_OF_NON_NUMBER, name, number);
    }
    if (!Numbers.isIntegral(place) || Numbers.toLong(place) != (int) Numbers.toLong(place)) {
      throw new TapdbException(
          place.isNumber() ? Numeric.notWhole(place, 51082) : AnyErrorCode.of(16004),
          "precision argument to "
              + name
              + " must be a whole number: "
              + ValueSummary.value(place));
    }
    int digits = (int) Numbers.toLong(place);
    if (digits < MIN_PLACE || digits > MAX_PLACE) {
      throw new TapdbException(
          QueryErrorCode.ROUND_PLACE_OUT_OF_RANGE,
          String.format(
              Locale.ROOT,
              "cannot apply %s with precision value %d value must be in [-20, 100]",
              name,
              digits));
    }
    return switch (number.type()) {
      case BsonTypes.DOUBLE -> Value.of(round(number.float64(), digits, mode));
      case BsonTypes.DECIMAL128 -> Value.of(Decimals.round(number.decimal128(), digits, mode));
      case BsonTypes.INT64 -> Value.of(round(number.int64(), digits, mode));
      default -> Value.intOrLong(round(number.int32(), digits, mode));
    };
  }

  private static double round(double number, int place, RoundingMode mode) {
    if (!Double.isFinite(number) || number == 0) {
      return number;
    }
    double rounded = new BigDecimal(number).setScale(place, mode).doubleValue();
    return Math.copySign(rounded, number);
  }

  private static long round(long number, int place, RoundingMode mode) {
    if (place >= 0) {
      return number;
    }
    BigDecimal rounded = BigDecimal.valueOf(number).setScale(place, mode);
    try {
      return rounded.longValueExact();
    } catch (ArithmeticException tooLarge) {
      throw new TapdbException(
          QueryErrorCode.ROUND_OVERFLOW, "rounding " + number + " to that place exceeds 64 bits");
    }
  }
}
