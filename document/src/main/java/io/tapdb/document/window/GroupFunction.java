// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Variables;
import java.util.function.BiFunction;

/** An accumulator of {@code $group} as windows use it. Immutable. */
public interface GroupFunction {
  State start();

  void addDependencies(Dependencies needed);

  /** Which rows of a window decide the result; null if all do. */
  Ranking ranking();

  /** The size of the largest window from whose state rows can be removed; 0 if they never can. */
  long removesUpTo();

  /**
   * An order of rows such that the result for a window is the result for its first few.
   *
   * @param key compared as unsigned bytes; null for a row that does not count
   * @param count how many rows decide
   */
  record Ranking(
      BiFunction<Doc, Variables, byte[]> key, long count, boolean descending, Ties ties) {}

  /** Which of the rows with equal keys comes first. */
  enum Ties {
    EARLIER,
    LATER,
    /** The earliest, and the others do not count. */
    ONLY_EARLIEST
  }

  /** The accumulated rows of one window. */
  interface State {
    /** Adds a row; returns the growth in bytes of the memory held. */
    long add(Doc row, Variables variables);

    /** Removes a row that has been added; see {@link #removesUpTo}. */
    void remove(Doc row, Variables variables);

    Value result();
  }
}
