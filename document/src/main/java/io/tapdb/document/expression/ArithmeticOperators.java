// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Arithmetic;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Decimals;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.LongBinaryOperator;

/**
 * Addition, subtraction, multiplication, division and remainder of numbers of all types; the first
 * two also take dates. Integers that overflow become int64 and then double.
 */
final class ArithmeticOperators {
  private ArithmeticOperators() {}

  static void register(OperatorRegistry registry) {
    registry.untilNull("$add", new Kernel.Typed(ArithmeticOperators::add, ArithmeticKernels::add));
    registry.binary("$subtract", ArithmeticOperators::subtract, ArithmeticKernels::subtract);
    registry.special("$multiply", ArithmeticOperators::parseProduct);
    registry.binary("$divide", ArithmeticOperators::divide, ArithmeticKernels::divide);
    registry.fixed(
        "$mod", 2, (operands, variables) -> remainder(operands[0], operands[1], variables));
  }

  /** Adds from left to right, so the operands decide when the sum becomes a wider type. */
  private static Value add(Value[] operands, Variables variables) {
    Value sum = Value.of(0);
    boolean narrow = true;
    for (Value operand : operands) {
      if (operand.isNullish()) {
        return Value.NULL;
      }
      if (operand.type() == BsonTypes.DATE) {
        if (sum.type() == BsonTypes.DATE) {
          throw new TapdbException(
              QueryErrorCode.ADD_OF_TWO_DATES, "only one date allowed in an $add expression");
        }
        sum = moved(operand, sum, Math::addExact, "$add");
      } else if (!operand.isNumber()) {
        throw new TapdbException(
            ErrorCode.TYPE_MISMATCH,
            "$add only supports numeric or date types, not " + BsonTypes.name(operand.type()));
      } else if (sum.type() == BsonTypes.DATE) {
        sum = moved(sum, operand, Math::addExact, "$add");
      } else {
        countIfDecimal(sum, variables);
        narrow &= operand.type() == BsonTypes.INT32;
        Value exact = Arithmetic.add(sum, operand);
        sum = exact != null ? exact : Value.of(Numbers.toDouble(sum) + Numbers.toDouble(operand));
      }
    }
    return narrowed(sum, narrow);
  }

  private static void countIfDecimal(Value total, Variables variables) {
    if (total.type() == BsonTypes.DECIMAL128) {
      variables.countStep();
    }
  }

  /** A result of int32 operands is an int32 if it fits, whatever the steps before were. */
  private static Value narrowed(Value total, boolean narrow) {
    return narrow && total.type() == BsonTypes.INT64 ? Value.intOrLong(total.int64()) : total;
  }

  /** Moves a date by a number, which is rounded to milliseconds first. */
  private static Value moved(Value date, Value millis, LongBinaryOperator move, String operator) {
    try {
      return Value.date(move.applyAsLong(date.int64(), rounded(millis)));
    } catch (ArithmeticException | NumberFormatException outOfRange) {
      throw new TapdbException(ErrorCode.OVERFLOW, "date overflow in " + operator);
    }
  }

  private static long rounded(Value number) {
    if (Numbers.isIntegral(number)) {
      return Numbers.toLong(number);
    }
    BigDecimal whole =
        number.type() == BsonTypes.DOUBLE
            ? new BigDecimal(number.float64()).setScale(0, RoundingMode.HALF_UP)
            : Decimals.exact(number.decimal128()).setScale(0, RoundingMode.HALF_EVEN);
    return whole.longValueExact();
  }

  private static Value subtract(Value from, Value by) {
    if (from.isNullish() || by.isNullish()) {
      return Value.NULL;
    }
    if (from.type() == BsonTypes.DATE) {
      return subtractFromDate(from, by);
    }
    if (!from.isNumber() || !by.isNumber()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          String.format(
              Locale.ROOT,
              "can't $subtract %s from %s",
              BsonTypes.name(by.type()),
              BsonTypes.name(from.type())));
    }
    if (Numeric.anyDecimal(from, by)) {
      return Value.of(Decimals.subtract(Numbers.toDecimal(from), Numbers.toDecimal(by)));
    }
    if (Numeric.anyDouble(from, by)) {
      return Value.of(Numbers.toDouble(from) - Numbers.toDouble(by));
    }
    long a = Numbers.toLong(from);
    long b = Numbers.toLong(by);
    long difference = a - b;
    return ((a ^ b) & (a ^ difference)) < 0
        ? Value.of((double) a - (double) b)
        : Numeric.whole(difference, from, by);
  }

  private static Value subtractFromDate(Value from, Value by) {
    if (by.type() == BsonTypes.DATE) {
      try {
        return Value.of(Math.subtractExact(from.int64(), by.int64()));
      } catch (ArithmeticException tooFarApart) {
        throw new TapdbException(ErrorCode.OVERFLOW, "date overflow in $subtract");
      }
    }
    if (!by.isNumber()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "can't $subtract " + BsonTypes.name(by.type()) + " from date");
    }
    return moved(from, by, Math::subtractExact, "$subtract");
  }

  /** Leading constants are a product of their own, which shows in types and in the sign of 0. */
  private static Expression parseProduct(Value argument, ExpressionParser parser) {
    Expression[] operands = parser.operands(argument);
    int constants =
        (int) Arrays.stream(operands).takeWhile(each -> each.constant() != null).count();
    if (constants > 1 && constants < operands.length) {
      Expression[] leading = Arrays.copyOf(operands, constants);
      operands = Arrays.copyOfRange(operands, constants - 1, operands.length);
      operands[0] = Call.untilNull(ArithmeticOperators::multiply, leading, parser.context());
    }
    return Call.untilNull(
        new Kernel.Typed(ArithmeticOperators::multiply, ArithmeticKernels::multiply),
        operands,
        parser.context());
  }

  private static Value multiply(Value[] operands, Variables variables) {
    Value product = Value.of(1);
    // also while the product is an integer, whose zero has no sign
    double binary = 1;
    boolean narrow = true;
    for (Value operand : operands) {
      if (operand.isNullish()) {
        return Value.NULL;
      }
      if (!operand.isNumber()) {
        throw Numeric.notNumeric(ErrorCode.TYPE_MISMATCH, "$multiply", operand);
      }
      countIfDecimal(product, variables);
      narrow &= operand.type() == BsonTypes.INT32;
      Value exact = Arithmetic.multiply(product, operand);
      binary *= operand.type() == BsonTypes.DECIMAL128 ? 1 : Numbers.toDouble(operand);
      product = exact == null || exact.type() == BsonTypes.DOUBLE ? Value.of(binary) : exact;
    }
    return narrowed(product, narrow);
  }

  private static Value divide(Value dividend, Value divisor) {
    if (dividend.isNullish() || divisor.isNullish()) {
      return Value.NULL;
    }
    requireNumbers(ErrorCode.TYPE_MISMATCH, "$divide", dividend, divisor);
    if (Numeric.isZero(divisor)) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "can't $divide by zero");
    }
    return Numeric.anyDecimal(dividend, divisor)
        ? Value.of(Decimals.divide(Numbers.toDecimal(dividend), Numbers.toDecimal(divisor)))
        : Value.of(Numbers.toDouble(dividend) / Numbers.toDouble(divisor));
  }

  private static void requireNumbers(AnyErrorCode code, String operator, Value a, Value b) {
    if (!a.isNumber() || !b.isNumber()) {
      throw new TapdbException(
          code,
          String.format(
              Locale.ROOT,
              "%s only supports numeric types, not %s and %s",
              operator,
              BsonTypes.name(a.type()),
              BsonTypes.name(b.type())));
    }
  }

  private static Value remainder(Value dividend, Value divisor, Variables variables) {
    if (dividend.isNullish() || divisor.isNullish()) {
      return Value.NULL;
    }
    requireNumbers(QueryErrorCode.MOD_OF_NON_NUMBER, "$mod", dividend, divisor);
    if (Numeric.isZero(divisor)) {
      throw new TapdbException(
          Numeric.anyDecimal(dividend, divisor)
              ? AnyErrorCode.of(5733415)
              : QueryErrorCode.MOD_BY_ZERO,
          "can't $mod by zero");
    }
    if (Numeric.anyDecimal(dividend, divisor)) {
      // the quotient may have 12,000 digits
      variables.meter().checkNow();
      return Value.of(Decimals.remainder(Numbers.toDecimal(dividend), Numbers.toDecimal(divisor)));
    }
    if (Numeric.anyDouble(dividend, divisor)) {
      return Value.of(Numbers.toDouble(dividend) % Numbers.toDouble(divisor));
    }
    long rest = Numbers.toLong(dividend) % Numbers.toLong(divisor);
    return Numeric.whole(rest, dividend, divisor);
  }
}
