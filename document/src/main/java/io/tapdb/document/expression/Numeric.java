// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;

/** Converts operands to numbers, and results to the type they are returned in. */
final class Numeric {
  /** The code for a double that is NaN or beyond 64 bits where an integer is needed. */
  static final AnyErrorCode NO_INT64 = AnyErrorCode.of(31109);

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

  /** The same for an operator that has another code for what is no number at all. */
  static int int32(Value operand, int ifNoNumber, int ifNoInt, String what) {
    if (!operand.isNumber()) {
      throw notIntegral(operand, AnyErrorCode.of(ifNoNumber), what);
    }
    long number = Numbers.toLong(operand);
    if (!Numbers.isIntegral(operand) || number != (int) number) {
      throw notIntegral(operand, AnyErrorCode.of(ifNoInt), what);
    }
    return (int) number;
  }

  /**
   * The code for a number that is no int64: the operator's own, or that of doubles out of range.
   */
  static AnyErrorCode notWhole(Value number, int code) {
    boolean outOfRange =
        number.type() == BsonTypes.DOUBLE
            && !(number.float64() >= -0x1p63 && number.float64() < 0x1p63);
    return outOfRange ? NO_INT64 : AnyErrorCode.of(code);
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
