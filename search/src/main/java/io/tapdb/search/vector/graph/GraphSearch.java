// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector.graph;

import io.tapdb.document.search.vector.Embedding;
import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.hnsw.RandomVectorScorer;
import org.jspecify.annotations.Nullable;

/**
 * One search of a stored graph. It looks at what its walk has in view, and does more only if that
 * gives a reason for doubt:
 *
 * <ul>
 *   <li>In a {@link Crowding crowd}, it sweeps the upper levels for a better place.
 *   <li>If the last in view is hardly farther than the results, or quantization has misjudged
 *       those, it widens the view.
 *   <li>If the doubt stays, it asks for a scan.
 * </ul>
 *
 * <p>Each step is bounded by a multiple of the first width of the view.
 */
public final class GraphSearch {
  /** Quantized scores are good enough if the view is so many times as deep as the results lie. */
  public static final int DEPTH_MARGIN = 4;

  /** A doubt is worth comparing so many vectors for each in view. */
  public static final int SCAN_BUDGET = 4096;

  /** The same for a loose crowd, which is all that queries of another kind than the data see. */
  private static final int LOOSE_BUDGET = 64;

  /** Data that vary in more directions than this around a query need a wider view. */
  private static final double EASY_DIMENSIONS = 24;

  /** Results within this share of the distance to the last in view are in no crowd. */
  private static final double CLEAR_LEAD = 0.25;

  private static final double WIDENING = 1.45;
  private static final int MAX_WIDENING = 9;

  /** Results count as final if a view so many times as wide has not changed them. */
  private static final int PATIENCE = 3;

  /** Meeting a node costs about as much as so many steps of a scan. */
  private static final int STEPS_PER_NODE = 3;

  /**
   * What is searched for.
   *
   * @param accepted the documents that may be found, or null for all
   * @param selected their number
   * @param heldOut a document whose edges are not followed, as if it were new; or a negative number
   */
  public record Request(
      Embedding target,
      @Nullable Bits accepted,
      int selected,
      int wanted,
      int inView,
      int heldOut) {}

  private final StoredGraph graph;
  private final Request request;
  private final Effort effort;
  private final Space space;
  private final Space.Point target;
  private final @Nullable RandomVectorScorer rescorer;
  private final Walk walk;

  private int width;

  /** {@link Scored} by the full vectors, the best first. */
  private long[] view = {};

  /** How many of the walk's own order it takes to have the results. */
  private int depth;

  private Crowding crowding = Crowding.NONE;
  private boolean swept;

  public GraphSearch(StoredGraph graph, Metric metric, Request request, Effort effort)
      throws IOException {
    this.graph = graph;
    this.request = request;
    this.effort = effort;
    this.space = new Space(graph.values(), metric);
    this.target = space.at(request.target());
    this.rescorer = graph.rescorer(request.target());
    this.walk = new Walk(graph, graph.scorer(request.target()), new Rules(), effort);
    this.width = request.inView();
  }

  private final class Rules implements Walk.Rules {
    @Override
    public boolean accepts(int node) throws IOException {
      return acceptedFrom(node) != Copies.NONE;
    }

    @Override
    public boolean follows(int node) {
      return request.heldOut() < 0 || space.values().ordToDoc(node) != request.heldOut();
    }
  }

  /** Finds the neighbourhood of the target; false if a scan has to. */
  public boolean approach() throws IOException {
    walk.descend();
    boolean found = look();
    int level = Math.min(GraphBuilder.LANDMARK_LEVEL, graph.levels() - 1);
    for (; found && level > 0 && crowding != Crowding.NONE; level--) {
      long budget = crowding == Crowding.TIGHT || level > 1 ? SCAN_BUDGET : LOOSE_BUDGET;
      if (graph.sizeOf(level) <= budget * width) {
        swept = true;
        walk.sweep(level, width);
        found = look();
      }
    }
    return found;
  }

  /** Widens the view while the results are in doubt; false if only a scan can tell. */
  public boolean settle() throws IOException {
    long changedAt = width;
    // a widening that has found a result calls for two more
    while ((changedAt > request.inView() && width < 2 * changedAt)
        || isInDoubt(width >= PATIENCE * changedAt)) {
      if (width >= (long) MAX_WIDENING * request.inView()) {
        return request.selected() > (long) SCAN_BUDGET * request.inView();
      }
      long last = view[request.wanted() - 1];
      width = (int) Math.ceil(WIDENING * width);
      if ((long) STEPS_PER_NODE * walk.nodesMet() > request.selected() || !look()) {
        return false;
      }
      changedAt = last == view[request.wanted() - 1] ? changedAt : width;
    }
    return true;
  }

  private boolean isInDoubt(boolean isSteady) throws IOException {
    if (crowding == Crowding.TIGHT || width < DEPTH_MARGIN * depth) {
      return true;
    }
    double margin = Math.pow((double) request.inView() / request.wanted(), 2 / EASY_DIMENSIONS);
    boolean isFlat = distanceAt(width) < margin * distanceAt(request.wanted());
    return isSteady
        ? isFlat && Crowding.around(width, view, space, target) == Crowding.TIGHT
        : isFlat || crowding == Crowding.LOOSE;
  }

  /** Walks on; false if that takes longer than a scan, or too few nodes are in reach. */
  private boolean look() throws IOException {
    view = walk.advance(width, request.selected());
    if (view.length < width || walk.nodesMet() > request.selected()) {
      return false;
    }
    if (rescorer != null) {
      rescore(rescorer);
    }
    boolean leads =
        distanceAt(request.wanted()) + Crowding.RESOLUTION < CLEAR_LEAD * distanceAt(width);
    crowding =
        leads
            ? Crowding.NONE
            : Crowding.around(Math.max(Crowding.RANK, request.wanted()), view, space, target);
    return true;
  }

  private void rescore(RandomVectorScorer full) throws IOException {
    for (int i = 0; i < view.length; i++) {
      effort.compared(1);
      view[i] = Scored.of(Scored.node(view[i]), full.score(Scored.node(view[i])));
    }
    long[] walked = view.clone();
    Arrays.sort(view);
    depth = width;
    while (walked[depth - 1] > view[request.wanted() - 1]) {
      depth--;
    }
  }

  private double distanceAt(int rank) throws IOException {
    return target.distanceTo(Scored.node(view[rank - 1]));
  }

  /** The wanted number of documents, the best first, after a step that has returned true. */
  public ScoreDoc[] results() throws IOException {
    ScoreDoc[] results = new ScoreDoc[request.wanted()];
    int count = 0;
    for (int i = 0; count < results.length; i++) {
      int vector = acceptedFrom(Scored.node(view[i]));
      while (vector != Copies.NONE && count < results.length) {
        results[count++] = new ScoreDoc(space.values().ordToDoc(vector), Scored.score(view[i]));
        vector = acceptedFrom(graph.copyAfter(vector));
      }
    }
    return results;
  }

  /** The first that may be found of a vector and its later copies. */
  private int acceptedFrom(int first) throws IOException {
    Bits accepted = request.accepted();
    int vector = first;
    while (accepted != null
        && vector != Copies.NONE
        && !accepted.get(space.values().ordToDoc(vector))) {
      vector = graph.copyAfter(vector);
      effort.compared(vector == Copies.NONE ? 0 : 1);
    }
    return vector;
  }

  /** Whether a doubt has made it do more than one walk. */
  public boolean wasWidened() {
    return swept || width > request.inView();
  }
}
