// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.function.LongBinaryOperator;

/** {@code $bitAnd $bitOr $bitXor $bitNot}: the result is an int64 if an operand is one. */
final class BitOperators {
  private BitOperators() {}

  static void register(OperatorRegistry registry) {
    combining(registry, "$bitAnd", -1, (a, b) -> a & b);
    combining(registry, "$bitOr", 0, (a, b) -> a | b);
    combining(registry, "$bitXor", 0, (a, b) -> a ^ b);
    registry.unary("$bitNot", BitOperators::not);
  }

  private static void combining(
      OperatorRegistry registry, String name, long identity, LongBinaryOperator operator) {
    registry.untilNull(
        name,
        (operands, variables) -> {
          long result = identity;
          boolean wide = false;
          for (Value operand : operands) {
            if (operand.isNullish()) {
              return Value.NULL;
            }
            result = operator.applyAsLong(result, bits(name, operand));
            wide |= operand.type() == BsonTypes.INT64;
          }
          return wide ? Value.of(result) : Value.of((int) result);
        });
  }

  private static Value not(Value operand) {
    if (operand.isNullish()) {
      return Value.NULL;
    }
    if (!operand.isNumber()) {
      throw Numeric.notNumeric(QueryErrorCode.UNARY_OF_NON_NUMBER, "$bitNot", operand);
    }
    long result = ~bits("$bitNot", operand);
    return operand.type() == BsonTypes.INT64 ? Value.of(result) : Value.of((int) result);
  }

  private static long bits(String name, Value operand) {
    if (operand.type() != BsonTypes.INT32 && operand.type() != BsonTypes.INT64) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          name + " only supports int and long operands, not " + BsonTypes.name(operand.type()));
    }
    return Numbers.toLong(operand);
  }
}
