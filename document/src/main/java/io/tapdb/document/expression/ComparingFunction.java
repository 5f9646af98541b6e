// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/** An operator that compares values, and so depends on the collation of its query. */
interface ComparingFunction extends ValueFunction {
  /** Gives a lambda this type where a {@link ValueFunction} is expected. */
  static ValueFunction of(ComparingFunction function) {
    return function;
  }

  Value apply(Value[] operands, Variables variables, Collation collation);

  @Override
  default Value apply(Value[] operands, Variables variables) {
    return apply(operands, variables, Collation.SIMPLE);
  }

  @Override
  default ValueFunction with(Collation collation) {
    return collation.isSimple()
        ? this
        : (operands, variables) -> apply(operands, variables, collation);
  }
}
