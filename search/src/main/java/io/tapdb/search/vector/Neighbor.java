// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import java.util.Comparator;

/**
 * One of Lucene's documents, with the score of its vector.
 *
 * @param document its number in the whole index
 */
record Neighbor(int document, long recordId, float score) {
  static final Comparator<Neighbor> BEST_FIRST =
      Comparator.comparingDouble(Neighbor::score).reversed().thenComparingLong(Neighbor::recordId);

  /** About what one takes on the heap, with its places in Lucene's queue and results. */
  static final int BYTES = 80;
}
