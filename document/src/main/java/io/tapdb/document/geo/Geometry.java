// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.S2Cell;
import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2EdgeQuery;
import com.google.common.geometry.S2EdgeUtil;
import com.google.common.geometry.S2Loop;
import com.google.common.geometry.S2Point;
import com.google.common.geometry.S2Polygon;
import com.google.common.geometry.S2Polyline;
import com.google.common.geometry.S2Region;
import com.google.common.geometry.S2ShapeIndex;
import com.google.common.geometry.S2ShapeIndexRegion;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A validated shape: a single position, or any points, lines and polygons on the sphere. Edges are
 * the shortest ways between their vertices. Immutable and thread-safe.
 */
public final class Geometry {
  private static final RecentShapes RECENT = new RecentShapes(4 << 20);

  private static final int WORK_PER_POINT = 256;
  private static final int WORK_PER_SHAPE = 4096;

  private final Position position;
  private final List<S2Point> points;
  private final List<S2Polyline> lines;
  private final List<S2Polygon> polygons;
  private final boolean newFormat;

  /** Of a call that looks at each vertex. */
  private final long work;

  /** Built when it is first needed; races build equal ones. */
  private volatile S2ShapeIndex index;

  Geometry(
      Position position,
      List<S2Point> points,
      List<S2Polyline> lines,
      List<S2Polygon> polygons,
      boolean newFormat) {
    this.position = position;
    this.points = points;
    this.lines = lines;
    this.polygons = polygons;
    this.newFormat = newFormat;
    long all = (long) WORK_PER_POINT * points.size();
    for (S2Polyline line : lines) {
      all += work(line);
    }
    for (S2Polygon polygon : polygons) {
      all += work(polygon);
    }
    this.work = all;
  }

  private static long work(S2Polyline line) {
    return (long) WORK_PER_POINT * line.numVertices();
  }

  private static long work(S2Polygon polygon) {
    return (long) WORK_PER_POINT * polygon.getNumVertices();
  }

  static Geometry of(Position position) {
    List<S2Point> points = position.isOnSphere() ? List.of(position.onSphere()) : List.of();
    return new Geometry(position, points, List.of(), List.of(), false);
  }

  /**
   * Reads GeoJSON or a legacy pair from a document.
   *
   * @throws TapdbException with the reason if the value is neither
   */
  static Geometry stored(Value value, WorkMeter meter) {
    if (!value.isDocument() && !value.isArray()) {
      throw GeoJson.invalid("geo element must be an array or object: " + value);
    }
    return Position.isPair(value)
        ? of(Position.parse(value, true))
        : RECENT.parse(value.doc(), meter);
  }

  /** Refuses valid GeoJSON that begins with a number, and so would be read as a pair. */
  public static void checkUnambiguous(Value value, WorkMeter meter) {
    if (!value.isDocument() || !Position.isPair(value) || !value.doc().has("type")) {
      return;
    }
    try {
      var unused = RECENT.parse(value.doc(), meter);
    } catch (TapdbException onlyPair) {
      meter.checkNow();
      return;
    }
    throw GeoJson.invalid(
        "an index with 2dsphereIndexVersion 4 takes no GeoJSON that begins with a number;"
            + " make 'type' its first field");
  }

  /** Like {@link #stored}, but null if the value is not a valid shape. */
  static Geometry storedOrNull(Value value, WorkMeter meter) {
    try {
      return value.isDocument() || value.isArray() ? stored(value, meter) : null;
    } catch (TapdbException invalid) {
      // unless the request has been stopped
      meter.checkNow();
      return null;
    }
  }

  /** The coordinates if this is a single point, otherwise null. */
  Position position() {
    return position;
  }

  /** False for a legacy pair that is not a longitude and a latitude. */
  boolean isOnSphere() {
    return position == null || !points.isEmpty();
  }

  /**
   * Whether releases before 0.7.0 refuse it: a ring begins at a pole and ends with an edge there.
   */
  boolean needsNewFormat() {
    return newFormat;
  }

  boolean hasArea() {
    return !polygons.isEmpty();
  }

  /** The cell of a single point. */
  S2CellId leaf() {
    return S2CellId.fromPoint(points.getFirst());
  }

  /** The shape for tests against cells, which err only towards touching; not thread-safe. */
  S2Region region(WorkMeter meter) {
    return new S2ShapeIndexRegion(index(meter));
  }

  private S2ShapeIndex index(WorkMeter meter) {
    S2ShapeIndex built = index;
    if (built == null) {
      built = meter.call(work, this::buildIndex);
      index = built;
    }
    return built;
  }

  /** A polygon's own index will not do, as it has each hole as an area. */
  private S2ShapeIndex buildIndex() {
    S2ShapeIndex built = new S2ShapeIndex();
    if (!points.isEmpty()) {
      built.add(S2Point.Shape.fromList(points));
    }
    lines.forEach(built::add);
    for (S2Polygon polygon : polygons) {
      built.add(polygon.shape());
    }
    return complete(built);
  }

  /** S2 builds an index when it is first read. */
  private static S2ShapeIndex complete(S2ShapeIndex index) {
    var unused = index.iterator();
    return index;
  }

  /** Whether the point's smallest cell, about a centimetre wide, touches this shape. */
  private boolean touches(S2Point point, WorkMeter meter) {
    S2CellId leaf = S2CellId.fromPoint(point);
    return position == null ? region(meter).mayIntersect(new S2Cell(leaf)) : leaf.equals(leaf());
  }

  /** Whether both have a point in common. */
  boolean intersects(Geometry other, WorkMeter meter) {
    Predicate<S2Polygon> polygonMeets =
        theirs ->
            any(polygons, ours -> test(ours, theirs, () -> theirs.intersects(ours), meter), meter);
    return any(other.points, point -> touches(point, meter), meter)
        || any(points, point -> other.touches(point, meter), meter)
        || (!lines.isEmpty()
            && (any(other.lines, line -> isCrossedBy(line, meter), meter)
                || any(lines, line -> other.overlaps(line, meter), meter)))
        || any(other.polygons, polygonMeets, meter)
        || any(other.lines, line -> overlaps(line, meter), meter);
  }

  /** With their indexes, the work follows from the smaller polygon and from the pairs of rings. */
  private static boolean test(
      S2Polygon one, S2Polygon other, Supplier<Boolean> relation, WorkMeter meter) {
    prepare(one, meter);
    prepare(other, meter);
    long pairs = (long) one.numLoops() * other.numLoops();
    return meter.call(Math.min(work(one), work(other)) + WORK_PER_POINT * pairs, relation);
  }

  /** Whether the clipping of a line by a polygon leaves nothing. */
  private static boolean leavesNothing(
      S2Polygon polygon,
      S2Polyline line,
      Function<S2Polyline, List<S2Polyline>> clip,
      WorkMeter meter) {
    prepare(polygon, meter);
    return meter.call(work(line), () -> clip.apply(line)).isEmpty();
  }

  /** Builds the index of a large polygon, which any test would do on its way. */
  private static void prepare(S2Polygon polygon, WorkMeter meter) {
    if (meter.isLong(work(polygon)) && !polygon.index().isFresh()) {
      meter.call(work(polygon), () -> complete(polygon.index()));
    }
  }

  /** Tests the parts one by one, since a call of S2 cannot be interrupted. */
  private static <T> boolean any(List<T> parts, Predicate<T> test, WorkMeter meter) {
    for (T part : parts) {
      meter.count(part instanceof S2Point ? WORK_PER_POINT : WORK_PER_SHAPE);
      if (test.test(part)) {
        return true;
      }
    }
    return false;
  }

  /** Asks the index, since comparing all pairs of edges takes minutes for long lines. */
  private boolean isCrossedBy(S2Polyline line, WorkMeter meter) {
    S2EdgeQuery edges = new S2EdgeQuery(index(meter));
    for (int i = 1; i < line.numVertices(); i++) {
      meter.step();
      for (S2EdgeQuery.Edges crossed :
          edges.getCrossings(line.vertex(i - 1), line.vertex(i)).values()) {
        if (!crossed.isEmpty()) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean overlaps(S2Polyline line, WorkMeter meter) {
    return any(
        polygons,
        polygon -> !leavesNothing(polygon, line, polygon::intersectWithPolyline, meter),
        meter);
  }

  /** Whether each part of the other shape lies in one part of this one. */
  boolean contains(Geometry other, WorkMeter meter) {
    Predicate<S2Polyline> lineLeaves =
        line ->
            !any(
                polygons,
                polygon -> leavesNothing(polygon, line, polygon::subtractFromPolyline, meter),
                meter);
    Predicate<S2Polygon> polygonLeaves =
        inner ->
            !any(polygons, outer -> test(outer, inner, () -> outer.contains(inner), meter), meter);
    return !any(other.points, point -> !touches(point, meter), meter)
        && !any(other.lines, lineLeaves, meter)
        && !any(other.polygons, polygonLeaves, meter);
  }

  /** The angle in radians to the nearest point of this shape. */
  double angleTo(S2Point origin, WorkMeter meter) {
    meter.count(work);
    return meter.call(work, () -> angleTo(origin));
  }

  private double angleTo(S2Point origin) {
    double min = Double.POSITIVE_INFINITY;
    for (S2Point point : points) {
      min = Math.min(min, origin.angle(point));
    }
    if (position != null) {
      return min;
    }
    if (polygons.stream().anyMatch(polygon -> polygon.contains(origin))) {
      return 0;
    }
    for (List<S2Point> chain : chains()) {
      for (int i = 1; i < chain.size(); i++) {
        S2Point nearest = S2EdgeUtil.getClosestPoint(origin, chain.get(i - 1), chain.get(i));
        min = Math.min(min, origin.angle(nearest));
      }
    }
    return min;
  }

  /** Whether no point of this shape is further from the centre than this angle in radians. */
  boolean isWithin(S2Point centre, double radius, WorkMeter meter) {
    return meter.call(work, () -> isWithin(centre, radius));
  }

  private boolean isWithin(S2Point centre, double radius) {
    if (position != null) {
      return centre.angle(points.getFirst()) <= radius;
    }
    if (radius >= Math.PI / 2) {
      return Math.PI - angleTo(S2Point.neg(centre)) <= radius;
    }
    // a circle smaller than a hemisphere contains every edge whose ends it contains
    return Stream.concat(points.stream(), chains().stream().flatMap(List::stream))
        .allMatch(vertex -> centre.angle(vertex) <= radius);
  }

  /** The vertices of each line, and of each ring with its first vertex again at the end. */
  private List<List<S2Point>> chains() {
    List<List<S2Point>> chains = new ArrayList<>();
    lines.forEach(line -> chains.add(line.vertices()));
    for (S2Polygon polygon : polygons) {
      for (S2Loop loop : polygon.getLoops()) {
        chains.add(IntStream.rangeClosed(0, loop.numVertices()).mapToObj(loop::vertex).toList());
      }
    }
    return chains;
  }
}
