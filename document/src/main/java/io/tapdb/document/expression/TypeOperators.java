// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;

/** {@code $type} and {@code $isNumber}. */
final class TypeOperators {
  private TypeOperators() {}

  private static Value subtype(Value operand) {
    if (operand.isNullish()) {
      return Value.NULL;
    }
    if (operand.type() != BsonTypes.BINARY) {
      throw new TapdbException(
          AnyErrorCode.of(10389300),
          "$subtype requires binary data, found " + BsonTypes.name(operand.type()));
    }
    return Value.of(operand.binarySubtype());
  }

  static void register(OperatorRegistry registry) {
    registry.unary("$subtype", TypeOperators::subtype);
    registry.unary("$type", value -> Value.of(BsonTypes.name(value.type())));
    registry.unary("$isNumber", value -> Value.of(value.isNumber()));
  }
}
