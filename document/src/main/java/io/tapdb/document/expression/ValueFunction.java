// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/** An operator that is a function of the values of all its operands, as most are. */
interface ValueFunction {
  /**
   * Computes the value.
   *
   * @param operands the evaluated operands, {@link Value#MISSING} for missing ones; null for a
   *     named argument that was omitted
   * @param variables for loops that must be interruptible
   */
  Value apply(Value[] operands, Variables variables);

  /** The function in a query with this collation. */
  default ValueFunction with(Collation collation) {
    return this;
  }

  /** Its loop over vectors, or null. */
  default Kernel kernel() {
    return null;
  }
}
