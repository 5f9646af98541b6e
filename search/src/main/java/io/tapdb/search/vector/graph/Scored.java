// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import org.apache.lucene.util.NumericUtils;

/** Packs a node and its score into a number that sorts the best first, and ties by their nodes. */
final class Scored {
  private Scored() {}

  static long of(int node, float score) {
    return ((long) ~NumericUtils.floatToSortableInt(score) << Integer.SIZE) | node;
  }

  static int node(long scored) {
    return (int) scored;
  }

  static float score(long scored) {
    return NumericUtils.sortableIntToFloat(~(int) (scored >> Integer.SIZE));
  }
}
