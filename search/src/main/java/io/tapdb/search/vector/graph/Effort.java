// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

/** Where a walk through a graph reports its cost. Both methods may throw to end it. */
public interface Effort {
  /** Counts comparisons of vectors, or work of that size. */
  void compared(int vectors);

  /** Charges heap that is held until the search ends. */
  default void holds(long bytes) {}
}
