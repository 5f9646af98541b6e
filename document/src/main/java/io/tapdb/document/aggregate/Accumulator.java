// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Variables;

/** A parsed accumulator of {@code $group}: creates a {@link Fold} for each group. Immutable. */
interface Accumulator {
  Fold start();

  /** The same for a group whose key is known before its rows. */
  default Fold start(Value key, Variables variables) {
    return start();
  }

  /** Whether its folds have {@link Fold#addColumn}. */
  default boolean readsColumn() {
    return false;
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

    /** Adds a range of rows without their documents; returns the growth as {@link #add} does. */
    default long addColumn(SeriesBatches.Batch batch, int from, int to) {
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
