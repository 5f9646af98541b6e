// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;

/**
 * Chooses the edges of a graph. As in HNSW, a node gets no edge to a candidate that is nearer to
 * one of its neighbours. But a vector in the midst of all others would then be their only
 * neighbour, and an outlier nobody's. So each node keeps some edges in either direction.
 */
final class Linker {
  /** A full node is cut to so many edges below its capacity, so that this is seldom repeated. */
  private static final int SLACK = 5;

  /** An edge stays if its end has fewer others that lead there. */
  private static final int MIN_INCOMING = 4;

  private static final int MIN_OUTGOING = 12;

  /** Lucene scores so many vectors at once. */
  private static final int BATCH = 4;

  private final HeapGraph graph;
  private final UpdateableRandomVectorScorer scorer;
  private final int[] batch = new int[BATCH];
  private final float[] scores;

  Linker(HeapGraph graph, UpdateableRandomVectorScorer scorer) {
    this.graph = graph;
    this.scorer = scorer;
    this.scores = new float[graph.capacity(0) + 1];
  }

  /**
   * Links a node both ways with some of the {@link Scored} candidates, of which the best is first.
   */
  void connect(int level, int node, long[] candidates) throws IOException {
    for (int neighbor : choose(candidates, graph.capacity(level))) {
      link(level, node, neighbor);
      link(level, neighbor, node);
    }
  }

  private void link(int level, int from, int to) throws IOException {
    if (!graph.link(level, from, to)) {
      int[] neighbors = Arrays.copyOf(graph.unlink(level, from), graph.capacity(level) + 1);
      neighbors[neighbors.length - 1] = to;
      keepSome(level, from, neighbors);
    }
  }

  /** Leaves room for the edge to a node's copies. */
  void makeRoom(int node) throws IOException {
    if (graph.edges(0, node).length > graph.capacity(0) - GraphFile.SLOTS_OF_COPY) {
      keepSome(0, node, graph.unlink(0, node));
    }
  }

  private void keepSome(int level, int node, int[] neighbors) throws IOException {
    scorer.setScoringOrdinal(node);
    scorer.bulkScore(neighbors, scores, neighbors.length);
    long[] candidates = new long[neighbors.length];
    Arrays.setAll(candidates, i -> Scored.of(neighbors[i], scores[i]));
    Arrays.sort(candidates);
    int room = graph.capacity(level) - GraphFile.SLOTS_OF_COPY;
    for (int neighbor : choose(candidates, level == 0 ? graph.capacity(0) - SLACK : room)) {
      graph.link(level, node, neighbor);
    }
    for (int incoming = 0; level == 0 && incoming < MIN_INCOMING; incoming++) {
      for (int neighbor : neighbors) {
        if (graph.incoming(neighbor) == incoming && graph.edges(0, node).length < room) {
          graph.link(0, node, neighbor);
        }
      }
    }
  }

  private int[] choose(long[] candidates, int most) throws IOException {
    int[] chosen = new int[most];
    int[] spare = new int[MIN_OUTGOING];
    int count = 0;
    int spares = 0;
    for (int i = 0; i < candidates.length && count < most; i++) {
      if (!isBehind(candidates[i], chosen, count)) {
        chosen[count++] = Scored.node(candidates[i]);
      } else if (spares < spare.length) {
        spare[spares++] = Scored.node(candidates[i]);
      }
    }
    for (int i = 0; i < spares && count < Math.min(most, MIN_OUTGOING); i++) {
      chosen[count++] = spare[i];
    }
    return Arrays.copyOf(chosen, count);
  }

  private boolean isBehind(long candidate, int[] chosen, int count) throws IOException {
    scorer.setScoringOrdinal(Scored.node(candidate));
    for (int from = 0; from < count; from += BATCH) {
      int size = Math.min(BATCH, count - from);
      System.arraycopy(chosen, from, batch, 0, size);
      if (scorer.bulkScore(batch, scores, size) >= Scored.score(candidate)) {
        return true;
      }
    }
    return false;
  }
}
