// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.util.IntsRef;
import org.apache.lucene.util.IntsRefBuilder;

/** A graph while it is built. Not thread-safe. */
final class HeapGraph implements Graph {
  private final int maxEdges;

  /** For each node and each of its levels: the number of edges, then room for all. */
  private final int[][] rows;

  /** How many edges of level 0 lead to each node. */
  private final int[] incoming;

  private final List<IntsRefBuilder> levels = new ArrayList<>();
  private final IntsRef edges = new IntsRef();

  HeapGraph(int size, int maxEdges) {
    this.maxEdges = maxEdges;
    this.rows = new int[size][];
    this.incoming = new int[size];
  }

  /** The most edges of a node. */
  int capacity(int level) {
    return level == 0 ? 2 * maxEdges : maxEdges;
  }

  private int start(int level) {
    return level == 0 ? 0 : maxEdges + level * (maxEdges + 1);
  }

  boolean has(int level, int node) {
    return rows[node] != null && rows[node].length > start(level);
  }

  /** Adds a new node to the levels up to that one. */
  void add(int node, int highest) {
    rows[node] = new int[start(highest + 1)];
    for (int level = 0; level <= highest; level++) {
      if (level == levels.size()) {
        levels.add(new IntsRefBuilder());
      }
      levels.get(level).append(node);
    }
  }

  /** Adds an edge unless it is there; false if there is no room. */
  boolean link(int level, int from, int to) {
    int[] row = rows[from];
    int start = start(level);
    for (int i = 1; i <= row[start]; i++) {
      if (row[start + i] == to) {
        return true;
      }
    }
    if (row[start] == capacity(level)) {
      return false;
    }
    row[start]++;
    row[start + row[start]] = to;
    incoming[to] += level == 0 ? 1 : 0;
    return true;
  }

  /** Removes the edges from a node, and returns where they led. */
  int[] unlink(int level, int node) {
    int[] neighbors = IntsRef.deepCopyOf(edges(level, node)).ints;
    rows[node][start(level)] = 0;
    for (int neighbor : neighbors) {
      incoming[neighbor] -= level == 0 ? 1 : 0;
    }
    return neighbors;
  }

  int incoming(int node) {
    return incoming[node];
  }

  @Override
  public int size() {
    return rows.length;
  }

  @Override
  public int levels() {
    return levels.size();
  }

  @Override
  public int entry() {
    return levels.getLast().intAt(0);
  }

  @Override
  public int sizeOf(int level) {
    return level < levels.size() ? levels.get(level).length() : 0;
  }

  @Override
  public IntsRef nodesOn(int level) {
    return levels.get(level).get();
  }

  @Override
  public IntsRef edges(int level, int node) {
    edges.ints = rows[node];
    edges.offset = start(level) + 1;
    edges.length = rows[node][start(level)];
    return edges;
  }
}
