// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;

/** What the date operators share. */
final class Dates {

  /** The code for more milliseconds than a date has room for. */
  static final int DURATION_OVERFLOW = 159;

  private Dates() {}

  /** The milliseconds of a date, timestamp or object id. */
  static long millis(Value value) {
    return millis(value, QueryErrorCode.NOT_COERCIBLE_TO_DATE);
  }

  static long millis(Value value, AnyErrorCode notDate) {
    return switch (value.type()) {
      case BsonTypes.DATE -> value.int64();
      case BsonTypes.TIMESTAMP -> (value.int64() >>> 32) * 1000;
      case BsonTypes.OBJECT_ID -> (value.objectId().getTimestamp() & 0xffffffffL) * 1000;
      default ->
          throw new TapdbException(
              notDate, "can't convert from BSON type " + BsonTypes.name(value.type()) + " to Date");
    };
  }

  static TapdbException overflow(int code) {
    return new TapdbException(AnyErrorCode.of(code), "a date is out of range");
  }

  /** Whether an operand that was not omitted is null or missing. */
  static boolean anyNullish(Value... operands) {
    for (Value operand : operands) {
      if (operand != null && operand.isNullish()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Registers an operator whose last argument is {@code startOfWeek}. As in MongoDB, a constant
   * null there gives null for every unit, unless all operands are constant.
   */
  static void registerWithStartOfWeek(
      OperatorRegistry registry, NamedArguments arguments, ValueFunction function) {
    registry.special(
        arguments.operator(),
        (argument, parser) -> {
          Expression[] operands = arguments.parse(argument, parser);
          Expression call = Call.of(function, operands, parser.context());
          Expression startOfWeek = operands[operands.length - 1];
          boolean isNull = startOfWeek != null && anyNullish(startOfWeek.constant());
          return isNull && call.constant() == null ? Constant.NULL : call;
        });
  }
}
