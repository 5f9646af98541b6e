// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Value;
import java.util.function.UnaryOperator;

/** {@code $mergeObjects}: merges documents; of fields with the same name the last wins. */
final class ObjectOperators {
  /** The fields of a larger operand are charged before they are merged, at so much each. */
  private static final int LARGE_BYTES = 64 * 1024;

  private static final long FIELD_BYTES = 96;

  private ObjectOperators() {}

  static void register(OperatorRegistry registry) {
    registry.variadic(
        "$mergeObjects",
        (operands, variables) -> {
          MergedObject merged = new MergedObject(UnaryOperator.identity());
          for (Value operand : Statistics.spread(operands, variables)) {
            long before = merged.heldBytes();
            variables.countBytes(operand.length());
            boolean large = operand.isDocument() && operand.length() > LARGE_BYTES;
            long expected = large ? FIELD_BYTES * operand.doc().size() : 0;
            variables.hold(expected);
            merged.add(operand);
            variables.hold(merged.heldBytes() - before - expected);
          }
          return Value.of(merged.build());
        });
  }
}
