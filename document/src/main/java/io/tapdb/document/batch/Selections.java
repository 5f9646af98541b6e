// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import java.util.Arrays;
import java.util.function.IntPredicate;

/** Sets of rows of a batch, as their numbers in ascending order. */
public final class Selections {
  private Selections() {}

  public static int[] none() {
    return new int[0];
  }

  public static int[] all(int size) {
    return between(0, size);
  }

  /** The rows from one to before another. */
  public static int[] between(int from, int to) {
    int[] rows = new int[to - from];
    for (int i = 0; i < rows.length; i++) {
      rows[i] = from + i;
    }
    return rows;
  }

  /** The rows that pass a test. */
  public static int[] where(int size, IntPredicate test) {
    boolean[] marks = new boolean[size];
    for (int row = 0; row < size; row++) {
      marks[row] = test.test(row);
    }
    return marked(marks, true);
  }

  /** The rows that have that mark. */
  public static int[] marked(boolean[] marks, boolean mark) {
    int[] rows = new int[marks.length];
    int count = 0;
    for (int row = 0; row < marks.length; row++) {
      // without a branch, which the processor could not predict
      rows[count] = row;
      count += marks[row] == mark ? 1 : 0;
    }
    return count == rows.length ? rows : Arrays.copyOf(rows, count);
  }

  /** All other rows. */
  public static int[] without(int[] rows, int size) {
    boolean[] marks = new boolean[size];
    for (int row : rows) {
      marks[row] = true;
    }
    return marked(marks, false);
  }

  /** The rows at some places of a selection. */
  public static int[] within(int[] rows, int[] places) {
    int[] chosen = new int[places.length];
    for (int i = 0; i < places.length; i++) {
      chosen[i] = rows[places[i]];
    }
    return chosen;
  }
}
