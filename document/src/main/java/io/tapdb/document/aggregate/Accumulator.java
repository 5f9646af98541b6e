// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.Variables;

/** A parsed accumulator of {@code $group}: creates a {@link Fold} for each group. Immutable. */
interface Accumulator {
  Fold start();

  /** The same for a group whose key is known before its rows. */
  default Fold start(Value key, Variables variables) {
    return start();
  }

  /** The expression whose values are all that its folds read of a row; null if there is none. */
  default Expression expression() {
    return null;
  }

  /**
   * Its folds for all groups of a table, given the {@link #expression}; null if they are objects.
   */
  default FoldArray forGroups(WorkMeter meter) {
    return null;
  }

  /** Adds the paths that it reads from each row. */
  void addDependencies(Dependencies needed);

  /** The state of one accumulator for one group. */
  interface Fold {
    /**
     * Adds a row.
     *
     * @return the growth in bytes of the memory held
     */
    long add(Doc row, Variables variables);

    /** Adds a row by the value of the {@link #expression}; returns the growth. */
    default long add(Value value) {
      throw new IllegalStateException("this accumulator needs documents");
    }

    /** Removes a row that has been added; only percentiles can. */
    default void remove(Doc row, Variables variables) {
      throw new IllegalStateException("this accumulator cannot remove a row");
    }

    /** The result; called once, after the last row. */
    Value result();
  }
}
