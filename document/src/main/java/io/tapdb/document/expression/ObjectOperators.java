// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Value;
import java.util.function.UnaryOperator;

/** {@code $mergeObjects}: merges documents; of fields with the same name the last wins. */
final class ObjectOperators {
  private ObjectOperators() {}

  static void register(OperatorRegistry registry) {
    registry.variadic(
        "$mergeObjects",
        (operands, variables) -> {
          MergedObject merged = new MergedObject(UnaryOperator.identity());
          for (Value operand : operands) {
            long before = merged.heldBytes();
            variables.countBytes(operand.length());
            merged.add(operand);
            variables.hold(merged.heldBytes() - before);
          }
          return Value.of(merged.build());
        });
  }
}
