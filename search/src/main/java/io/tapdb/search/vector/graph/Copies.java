// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.util.IORunnable;

/** The equal vectors of a segment, as chains. Only the first of a chain is a node of the graph. */
final class Copies {
  static final int NONE = -1;

  private final int[] first;
  private final int[] next;

  /** Finds them. Another vector with the same hash divides a chain, which only costs a node. */
  Copies(Space space, IORunnable abortCheck) throws IOException {
    long[] byHash = new long[space.values().size()];
    for (int vector = 0; vector < byHash.length; vector++) {
      abortCheck.run();
      byHash[vector] = ((long) space.hash(vector) << Integer.SIZE) | vector;
    }
    Arrays.sort(byHash);
    first = new int[byHash.length];
    next = new int[byHash.length];
    for (int i = 0; i < byHash.length; i++) {
      int vector = (int) byHash[i];
      first[vector] = vector;
      next[vector] = NONE;
      if (i > 0 && (byHash[i - 1] >> Integer.SIZE) == (byHash[i] >> Integer.SIZE)) {
        int before = (int) byHash[i - 1];
        if (space.areEqual(before, vector)) {
          first[vector] = first[before];
          next[before] = vector;
        }
      }
    }
  }

  int nodeOf(int vector) {
    return first[vector];
  }

  /** The next equal vector, or {@link #NONE}. */
  int after(int vector) {
    return next[vector];
  }
}
