// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.apache.lucene.util.ArrayUtil;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.IntsRef;
import org.apache.lucene.util.LongHeap;
import org.apache.lucene.util.hnsw.RandomVectorScorer;

/**
 * A beam search: it follows the edges of the best node that it has met, until none is better than
 * those in view. It forgets nothing, so it can go on with a wider view or from further nodes.
 */
final class Walk {
  /** At least the most edges of a node. */
  private static final int BATCH = 128;

  private static final int FIRST_CAPACITY = 1024;

  /** A node is in the list of those met, and in the frontier or the view; all have spare room. */
  private static final int NODE_BYTES = 3 * Long.BYTES;

  /** Which nodes a walk uses. */
  interface Rules {
    /** Whether a node may be in view. The walk passes through the others. */
    boolean accepts(int node) throws IOException;

    /** Whether the edges of a node are followed. */
    default boolean follows(int node) {
      return true;
    }
  }

  private final Graph graph;
  private final RandomVectorScorer scorer;
  private final Effort effort;
  private final Rules rules;
  private final FixedBitSet isMet;
  private final LongHeap frontier = new LongHeap(FIRST_CAPACITY);
  private final int[] batch = new int[BATCH];
  private final float[] scores = new float[BATCH];

  private long[] met = new long[FIRST_CAPACITY];
  private int metCount;

  /** The accepted nodes that have left the frontier, the best first. */
  private long[] view = new long[BATCH];

  private int viewCount;
  private int level;

  Walk(Graph graph, RandomVectorScorer scorer, Rules rules, Effort effort) {
    effort.holds(graph.size() / Byte.SIZE + (long) FIRST_CAPACITY * NODE_BYTES);
    this.graph = graph;
    this.scorer = scorer;
    this.rules = rules;
    this.effort = effort;
    this.isMet = new FixedBitSet(graph.size());
  }

  /** Begins anew, and goes down to level 0 along the best nodes. */
  void descend() throws IOException {
    while (metCount > 0) {
      isMet.clear(Scored.node(met[--metCount]));
    }
    meet(graph.entry());
    moveTo(graph.levels() - 1, node -> true);
    while (level > 0) {
      advance(1, Integer.MAX_VALUE, false);
      moveTo(level - 1, node -> true);
    }
  }

  /** Goes on at another level, from those of its nodes that have been met. */
  void moveTo(int next, IntPredicate isOnLevel) {
    level = next;
    viewCount = 0;
    frontier.clear();
    for (int i = 0; i < metCount; i++) {
      if (isOnLevel.test(Scored.node(met[i]))) {
        frontier.push(met[i]);
      }
    }
  }

  /**
   * Goes on until the view is the best in reach, or it has met more than so many nodes.
   *
   * @return the view as {@link Scored} nodes, the best first
   */
  long[] advance(int width, int mostNodes) throws IOException {
    advance(width, mostNodes, true);
    return Arrays.copyOf(view, Math.min(width, viewCount));
  }

  private void advance(int width, int mostNodes, boolean filters) throws IOException {
    while (frontier.size() > 0
        && Scored.score(frontier.top()) > threshold(width)
        && metCount <= mostNodes) {
      long best = frontier.pop();
      int node = Scored.node(best);
      if (!filters || rules.accepts(node)) {
        show(best);
      }
      if (rules.follows(node)) {
        meet(graph.edges(level, node), Float.NEGATIVE_INFINITY);
      }
    }
  }

  /** Compares all nodes of a level, and meets those that would come into a view of that width. */
  void sweep(int swept, int width) throws IOException {
    meet(graph.nodesOn(swept), threshold(width));
  }

  int nodesMet() {
    return metCount;
  }

  private float threshold(int width) {
    return viewCount < width ? Float.NEGATIVE_INFINITY : Scored.score(view[width - 1]);
  }

  private void show(long scored) {
    int place = -Arrays.binarySearch(view, 0, viewCount, scored) - 1;
    view = ArrayUtil.grow(view, viewCount + 1);
    System.arraycopy(view, place, view, place + 1, viewCount++ - place);
    view[place] = scored;
  }

  void meet(int node) throws IOException {
    meet(new IntsRef(new int[] {node}, 0, 1), Float.NEGATIVE_INFINITY);
  }

  private void meet(IntsRef nodes, float threshold) throws IOException {
    int end = nodes.offset + nodes.length;
    for (int next = nodes.offset; next < end; ) {
      int count = 0;
      for (; next < end && count < BATCH; next++) {
        batch[count] = nodes.ints[next];
        count += isMet.get(batch[count]) ? 0 : 1;
      }
      if (count > 0) {
        meetBatch(count, threshold);
      }
    }
  }

  private void meetBatch(int count, float threshold) throws IOException {
    effort.compared(count);
    scorer.bulkScore(batch, scores, count);
    if (metCount + count > met.length) {
      effort.holds((long) NODE_BYTES * met.length);
      met = Arrays.copyOf(met, 2 * met.length);
    }
    for (int i = 0; i < count; i++) {
      if (scores[i] > threshold) {
        isMet.set(batch[i]);
        met[metCount] = Scored.of(batch[i], scores[i]);
        frontier.push(met[metCount++]);
      }
    }
  }
}
