// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import io.tapdb.document.search.vector.VectorField;
import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.IORunnable;
import org.apache.lucene.util.IOSupplier;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;

/**
 * Inserts the different vectors of a segment into a graph, in a random order.
 *
 * <p>A walk that ends in a {@link Crowding crowd} would link its vector to the wrong neighbours,
 * and so tear a cluster into parts. Whole levels are swept then, down to the lowest. A vector that
 * needed this becomes a landmark on a high level, where the next walk to its cluster finds it.
 */
final class GraphBuilder {
  static final int LANDMARK_LEVEL = 2;

  /** On average, the sweeps of each level compare at most so many vectors for a candidate. */
  private static final int SWEEP_BUDGET = 10;

  /** A vector has found its place if a node is within this share of the distance to the crowd. */
  private static final double AT_HOME = 0.42;

  /** At most one of so many vectors is a landmark. */
  private static final int VECTORS_PER_LANDMARK = 24;

  private final Space space;
  private final VectorField.Graph options;
  private final HeapGraph graph;
  private final UpdateableRandomVectorScorer scorer;
  private final Linker linker;
  private final Walk walk;
  private final SplittableRandom random;

  /** The comparisons that are left for the sweeps of each level. */
  private final long[] budgets = new long[LANDMARK_LEVEL + 1];

  private int current;

  GraphBuilder(
      HeapGraph graph,
      Space space,
      IOSupplier<UpdateableRandomVectorScorer> scorers,
      VectorField.Graph options)
      throws IOException {
    this.graph = graph;
    this.space = space;
    this.options = options;
    this.scorer = scorers.get();
    this.linker = new Linker(graph, scorers.get());
    this.walk = new Walk(graph, scorer, node -> node != current, vectors -> {});
    this.random = new SplittableRandom(graph.size());
  }

  /**
   * Adds the nodes that the graph lacks.
   *
   * @param frayed those of its nodes that need new neighbours
   */
  void complete(Copies copies, Bits frayed, IORunnable abortCheck) throws IOException {
    int[] nodes =
        IntStream.range(0, graph.size())
            .filter(node -> graph.has(0, node) ? frayed.get(node) : copies.nodeOf(node) == node)
            .toArray();
    Arrays.fill(budgets, (long) SWEEP_BUDGET * options.numEdgeCandidates() * nodes.length);
    for (int left = nodes.length; left > 0; left--) {
      abortCheck.run();
      int drawn = random.nextInt(left);
      insert(nodes[drawn]);
      nodes[drawn] = nodes[left - 1];
    }
    for (int node = 0; node < graph.size(); node++) {
      if (graph.has(0, node) && copies.after(node) != Copies.NONE) {
        abortCheck.run();
        linker.makeRoom(node);
      }
    }
  }

  private void insert(int node) throws IOException {
    int highest = (int) (random.nextExponential() / Math.log(options.maxEdges()));
    if (graph.levels() == 0) {
      graph.add(node, highest);
      return;
    }
    current = node;
    scorer.setScoringOrdinal(node);
    walk.descend();
    boolean isNew = !graph.has(0, node);
    if (!isNew) {
      walk.meet(node);
    }
    if (sweepWhileLost() < LANDMARK_LEVEL
        && graph.sizeOf(LANDMARK_LEVEL) < graph.sizeOf(0) / VECTORS_PER_LANDMARK) {
      highest = Math.max(highest, LANDMARK_LEVEL);
    }
    if (isNew) {
      graph.add(node, highest);
    }
    linker.connect(0, node, view());
    for (int level = 1; graph.has(level, node); level++) {
      int upper = level;
      walk.moveTo(upper, other -> graph.has(upper, other));
      linker.connect(upper, node, view());
    }
  }

  /** Returns the lowest level that it has swept, or a higher one than it ever sweeps. */
  private int sweepWhileLost() throws IOException {
    int lowest = LANDMARK_LEVEL + 1;
    for (int level = Math.min(LANDMARK_LEVEL, graph.levels() - 1);
        level >= 0 && isLost();
        level--) {
      if (graph.sizeOf(level) <= budgets[level]) {
        budgets[level] -= graph.sizeOf(level);
        walk.sweep(level, options.numEdgeCandidates());
        lowest = level;
      }
    }
    return lowest;
  }

  private boolean isLost() throws IOException {
    long[] view = view();
    if (view.length < Crowding.RANK) {
      return true;
    }
    Space.Point target = space.at(current);
    double crowd = target.distanceTo(Scored.node(view[Crowding.RANK - 1]));
    return target.distanceTo(Scored.node(view[0])) > AT_HOME * crowd + Crowding.RESOLUTION
        && Crowding.around(Crowding.RANK, view, space, target) != Crowding.NONE;
  }

  private long[] view() throws IOException {
    return walk.advance(options.numEdgeCandidates(), Integer.MAX_VALUE);
  }
}
