// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import java.io.IOException;
import org.apache.lucene.util.IntsRef;

/**
 * The levels of an HNSW graph. A node is the ordinal of a vector in its segment. Level 0 has all
 * nodes, and each further level a sample of the one below.
 */
interface Graph {
  /** The number of vectors, with their copies. */
  int size();

  int levels();

  /** A node of the highest level. */
  int entry() throws IOException;

  int sizeOf(int level) throws IOException;

  IntsRef nodesOn(int level) throws IOException;

  /** The neighbours of a node, valid until the next call. */
  IntsRef edges(int level, int node) throws IOException;
}
