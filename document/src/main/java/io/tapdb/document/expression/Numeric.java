// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;
import org.bson.types.Decimal128;

/** Converts operands to numbers, and results to the type they are returned in. */
final class Numeric {
  private Numeric() {}

  /** The number as an int64 when one of the operands was one, otherwise as narrow as it fits. */
  static Value whole(long number, Value a, Value b) {
    return a.type() == BsonTypes.INT64 || b.type() == BsonTypes.INT64
        ? Value.of(number)
        : Value.intOrLong(number);
  }

  static boolean anyDecimal(Value a, Value b) {
    return a.type() == BsonTypes.DECIMAL128 || b.type() == BsonTypes.DECIMAL128;
  }

  static boolean anyDouble(Value a, Value b) {
    return a.type() == BsonTypes.DOUBLE || b.type() == BsonTypes.DOUBLE;
  }

  static Decimal128 decimal(Value number) {
    return number.type() == BsonTypes.DOUBLE
        ? Decimals.of(number.float64())
        : Numbers.toDecimal(number);
  }

  static boolean isZero(Value number) {
    return !Truth.of(number);
  }

  /** The operand as an int32, or an error when it is not a whole number in that range. */
  static int int32(Value operand, AnyErrorCode notInt, String what) {
    if (!operand.isNumber() || !Numbers.isIntegral(operand)) {
      throw notIntegral(operand, notInt, what);
    }
    long number = Numbers.toLong(operand);
    if (number != (int) number) {
      throw notIntegral(operand, notInt, what);
    }
    return (int) number;
  }

  private static TapdbException notIntegral(Value operand, AnyErrorCode code, String what) {
    return new TapdbException(
        code,
        what + " must be representable as a 32-bit integer, found: " + ValueSummary.value(operand));
  }

  static TapdbException notNumeric(AnyErrorCode code, String operator, Value operand) {
    return new TapdbException(
        code, operator + " only supports numeric types, not " + BsonTypes.name(operand.type()));
  }
}
