// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.Variables;
import java.util.function.Supplier;

/** An accumulator over the values of one expression. */
record ValueAccumulator(Expression expression, Supplier<ValueFold> folds) implements Accumulator {
  /** The state of the accumulator for one group. */
  interface ValueFold {
    /**
     * Adds a value, which may be missing.
     *
     * @return the growth in bytes of the memory held
     */
    long add(Value value);

    Value result();

    /** An empty array of such folds; null if there is none. */
    default FoldArray forGroups(WorkMeter meter) {
      return null;
    }
  }

  @Override
  public FoldArray forGroups(WorkMeter meter) {
    return folds.get().forGroups(meter);
  }

  @Override
  public Fold start() {
    return resume(folds.get());
  }

  /** Goes on with a fold. */
  Fold resume(ValueFold fold) {
    return new Fold() {
      @Override
      public long add(Doc row, Variables variables) {
        return fold.add(expression.evaluate(row, variables));
      }

      @Override
      public long add(Value value) {
        return fold.add(value);
      }

      @Override
      public Value result() {
        return fold.result();
      }
    };
  }

  @Override
  public void addDependencies(Dependencies needed) {
    expression.addDependencies(needed);
  }
}
