// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorBuilder;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/** The typed loop of an operator, for the rows whose operands it can read in their bits. */
interface Kernel {
  /**
   * Computes what the operator's function would.
   *
   * @param left marks the rows that it leaves to that function
   */
  void apply(ValueVector[] operands, VectorBuilder results, boolean[] left);

  /** A function with a kernel, which no collation affects. */
  record Typed(ValueFunction function, Kernel kernel) implements ValueFunction {
    @Override
    public Value apply(Value[] operands, Variables variables) {
      return function.apply(operands, variables);
    }

    @Override
    public ValueFunction with(Collation collation) {
      return collation.isSimple() ? this : new Typed(function.with(collation), kernel);
    }
  }
}
