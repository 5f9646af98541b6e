// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.function.Predicate;

/** {@code $box}, {@code $center} and {@code $polygon}: the points in an area. */
final class PlaneRegion extends GeoRegion {
  private final Predicate<Position> contains;
  private final Predicate<Position> containsForIndex;
  private final Predicate<Box> mayTouch;

  private PlaneRegion(
      Predicate<Position> contains, Predicate<Position> containsForIndex, Predicate<Box> mayTouch) {
    this.contains = contains;
    this.containsForIndex = containsForIndex;
    this.mayTouch = mayTouch;
  }

  static PlaneRegion box(List<Value> corners) {
    if (corners.size() != 2) {
      throw GeoJson.invalid("a $box is an array of two opposite corners");
    }
    Box box = Box.around(positions(corners));
    return new PlaneRegion(box::contains, box::contains, box::intersects);
  }

  static PlaneRegion circle(Position centre, double radius) {
    return new PlaneRegion(
        point -> isWithin(centre, point, radius),
        point -> centre.distanceInPlane(point) <= radius,
        box -> box.nearest(centre) <= radius);
  }

  /** Along an axis the radius is added, so that 20.3 lies within 0.3 of 20 despite rounding. */
  private static boolean isWithin(Position centre, Position point, double radius) {
    if (centre.x() == point.x()) {
      return Math.min(centre.y(), point.y()) + radius >= Math.max(centre.y(), point.y());
    }
    if (centre.y() == point.y()) {
      return Math.min(centre.x(), point.x()) + radius >= Math.max(centre.x(), point.x());
    }
    return centre.distanceInPlane(point) <= radius;
  }

  static PlaneRegion polygon(List<Value> corners) {
    if (corners.size() < 3) {
      throw GeoJson.invalid("Polygon must have at least 3 points, instead got " + corners.size());
    }
    List<Position> ring = positions(corners);
    PlanePolygon polygon = new PlanePolygon(ring);
    Box bounds = Box.around(ring);
    return new PlaneRegion(
        point -> bounds.contains(point) && polygon.contains(point),
        point -> bounds.contains(point) && polygon.containsOrTouches(point),
        bounds::intersects);
  }

  private static List<Position> positions(List<Value> pairs) {
    return pairs.stream().map(pair -> Position.parse(pair, false)).toList();
  }

  @Override
  boolean matches(Geometry shape, WorkMeter meter) {
    return shape.position() != null && contains.test(shape.position());
  }

  @Override
  boolean matchesInAllReleases(Geometry shape, WorkMeter meter) {
    return shape.position() != null && containsForIndex.test(shape.position());
  }

  @Override
  public List<KeySpan> cover(Grid grid) {
    return grid instanceof PlaneGrid plane ? plane.cover(mayTouch) : null;
  }
}
