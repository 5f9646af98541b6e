// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.Variables;
import java.util.function.IntFunction;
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
  }

  @Override
  public boolean readsColumn() {
    Value constant = expression.constant();
    return constant == null ? expression.topField() != null : constant.isNumber();
  }

  @Override
  public Fold start() {
    ValueFold fold = folds.get();
    return new Fold() {
      @Override
      public long add(Doc row, Variables variables) {
        return fold.add(expression.evaluate(row, variables));
      }

      @Override
      public long addColumn(SeriesBatches.Batch batch, int from, int to) {
        Value constant = expression.constant();
        IntFunction<Value> values =
            constant == null ? batch.values(expression.topField()) : row -> constant;
        long grown = 0;
        for (int row = from; row < to; row++) {
          grown += fold.add(values.apply(row));
        }
        return grown;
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
