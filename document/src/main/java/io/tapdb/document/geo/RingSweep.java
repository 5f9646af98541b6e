// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.S2EdgeUtil;
import com.google.common.geometry.S2Loop;
import com.google.common.geometry.S2Point;
import com.google.common.geometry.S2Predicates;
import io.tapdb.document.WorkMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds a place where rings cross or touch, in time n log n. S2 compares all edges in a cell of its
 * index, and long edges that run side by side share their cells.
 *
 * <p>A half circle turns about an axis. The edges that it cuts are kept in order, and only
 * neighbours in that order are compared (Shamos and Hoey). Every decision is one of S2's exact
 * predicates, by which no three points are in line, so the answer is S2's.
 */
final class RingSweep {
  /** Both are a little shorter than the points of the sphere, so that no vertex equals them. */
  private static final S2Point AXIS = new S2Point(0.0123, 0.0457, 0.9985);

  private static final S2Point START = new S2Point(-0.9985, 0.0311, 0.0173);

  /** The cosine of the angle between two points. */
  private static final double NEARLY_OPPOSITE = -1 + 1e-12;

  private final WorkMeter meter;
  private final TreeSet<Edge> cut = new TreeSet<>(this::compare);
  private long entered;
  private Contact found;

  /**
   * Two edges that cross, or else begin at the same point. Each is given by the index of its ring
   * and its index in that.
   */
  record Contact(boolean isCrossing, int ring, int edge, int otherRing, int otherEdge) {}

  /** A vertex with the edge that leads from it to the next one. */
  private static final class Edge {
    private final int ring;
    private final int index;
    private final S2Point vertex;
    private final boolean isInFirstHalf;

    /** Whether the sweep reaches the vertex before the other end. */
    private final boolean isForward;

    /** The ends in the order of the sweep. */
    private final S2Point first;

    private final S2Point last;
    private Edge previous;

    /** How many edges the sweep had met with this one; 0 while it does not cut it. */
    private long entry;

    Edge(int ring, int index, S2Point vertex, S2Point next) {
      this.ring = ring;
      this.index = index;
      this.vertex = vertex;
      this.isInFirstHalf = S2Predicates.sign(AXIS, START, vertex) > 0;
      this.isForward = S2Predicates.sign(AXIS, vertex, next) > 0;
      this.first = isForward ? vertex : next;
      this.last = isForward ? next : vertex;
    }
  }

  private RingSweep(WorkMeter meter) {
    this.meter = meter;
  }

  /** Whether no edge leads to the opposite point of the sphere; its course would be undefined. */
  static boolean canTake(S2Loop ring) {
    return IntStream.range(0, ring.numVertices())
        .allMatch(i -> ring.vertex(i).dotProd(ring.vertex(i + 1)) > NEARLY_OPPOSITE);
  }

  /**
   * A contact in or between rings; null if there is none.
   *
   * @param rings those that it {@link #canTake}, without an edge of length zero
   */
  static Contact find(List<S2Loop> rings, WorkMeter meter) {
    return new RingSweep(meter).sweep(edges(rings));
  }

  private static List<Edge> edges(List<S2Loop> rings) {
    List<Edge> edges = new ArrayList<>();
    for (int ring = 0; ring < rings.size(); ring++) {
      S2Loop loop = rings.get(ring);
      int count = loop.numVertices();
      int offset = edges.size();
      for (int i = 0; i < count; i++) {
        edges.add(new Edge(ring, i, loop.vertex(i), loop.vertex(i + 1)));
      }
      for (int i = 0; i < count; i++) {
        edges.get(offset + (i + 1) % count).previous = edges.get(offset + i);
      }
    }
    return edges;
  }

  private Contact sweep(List<Edge> edges) {
    edges.sort(this::compareVertices);
    for (int i = 1; i < edges.size(); i++) {
      if (edges.get(i - 1).vertex.equalsPoint(edges.get(i).vertex)) {
        return contact(false, edges.get(i - 1), edges.get(i));
      }
    }
    turn(edges);
    if (!cut.isEmpty()) {
      // these edges reach over the start, so the first turn began without them
      turn(edges);
    }
    return found;
  }

  private void turn(List<Edge> edges) {
    for (Edge edge : edges) {
      if (edge.previous.isForward) {
        leave(edge.previous);
      }
      if (!edge.isForward) {
        leave(edge);
      }
      if (!edge.previous.isForward) {
        enter(edge.previous);
      }
      if (edge.isForward) {
        enter(edge);
      }
    }
  }

  private void enter(Edge edge) {
    if (found == null) {
      edge.entry = ++entered;
      cut.add(edge);
      check(cut.lower(edge), edge);
      check(edge, cut.higher(edge));
    }
  }

  private void leave(Edge edge) {
    if (found == null && edge.entry != 0) {
      check(cut.lower(edge), cut.higher(edge));
      cut.remove(edge);
      edge.entry = 0;
    }
  }

  private void check(Edge one, Edge other) {
    if (one != null
        && other != null
        && S2EdgeUtil.robustCrossing(one.first, one.last, other.first, other.last) > 0) {
      found = contact(true, one, other);
    }
  }

  private static Contact contact(boolean isCrossing, Edge one, Edge other) {
    return one.ring > other.ring || (one.ring == other.ring && one.index > other.index)
        ? contact(isCrossing, other, one)
        : new Contact(isCrossing, one.ring, one.index, other.ring, other.index);
  }

  private int compareVertices(Edge one, Edge other) {
    meter.pass(0);
    return one.isInFirstHalf == other.isInFirstHalf
        ? S2Predicates.sign(AXIS, other.vertex, one.vertex)
        : Boolean.compare(other.isInFirstHalf, one.isInFirstHalf);
  }

  /** Orders edges by the side of the earlier one on which the later one begins. */
  private int compare(Edge one, Edge other) {
    if (one.entry <= other.entry) {
      return one.entry == other.entry ? 0 : -compare(other, one);
    }
    meter.pass(0);
    S2Point beside = one.first.equalsPoint(other.first) ? one.last : one.first;
    return S2Predicates.sign(other.first, other.last, beside);
  }
}
