// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.S2Point;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A search for the shapes nearest to a point. Distances are in metres from a GeoJSON point; from a
 * legacy pair they are in radians on the sphere, and in the units of the coordinates in the plane.
 * Immutable.
 */
public final class NearQuery {
  /** The radius of the earth with which MongoDB computes. */
  private static final double EARTH_METRES = 6_378_100;

  private final Position origin;
  private final S2Point onSphere;
  private final boolean inMetres;
  private final double min;
  private final double max;

  /** The nearest of several shapes. */
  public record Nearest(Value shape, double distance) {
    /** The row with both as its metadata. */
    public Doc attachTo(Doc row) {
      return Metadata.GEO_NEAR_POINT.attach(
          Metadata.GEO_NEAR_DISTANCE.attach(row, Value.of(distance)), shape);
    }
  }

  private NearQuery(Position origin, boolean spherical, boolean inMetres, double min, double max) {
    this.origin = origin;
    this.onSphere = spherical ? origin.checkOnSphere().onSphere() : null;
    this.inMetres = inMetres;
    this.min = min;
    this.max = max;
  }

  /**
   * A search around a GeoJSON point or a legacy pair.
   *
   * @param spherical whether a legacy pair is on the sphere
   * @param min the least distance of a result
   * @param max the greatest distance of a result
   */
  public static NearQuery around(Value point, boolean spherical, double min, double max) {
    if (!point.isDocument() && !point.isArray()) {
      throw GeoJson.invalid("geo near query argument is not an object: " + point);
    }
    if (Position.isPair(point)) {
      return new NearQuery(Position.parse(point, false), spherical, false, min, max);
    }
    Value type = point.doc().get("type");
    if (!type.isMissing() && !type.sameBytes(Value.of("Point"))) {
      throw GeoJson.invalid("invalid point in geo near query: its type is " + type);
    }
    return new NearQuery(GeoJson.point(point.doc()), true, true, min, max);
  }

  Position origin() {
    return origin;
  }

  boolean isSpherical() {
    return onSphere != null;
  }

  boolean isInMetres() {
    return inMetres;
  }

  /** The nearest valid shape among the values, or null if there is none or it is out of range. */
  public Nearest nearest(List<Value> shapes, WorkMeter meter) {
    Nearest best = null;
    for (Value shape : shapes) {
      Geometry geometry = Geometry.storedOrNull(shape, meter);
      double distance = geometry == null ? Double.NaN : distance(geometry, meter);
      if (!Double.isNaN(distance) && (best == null || distance < best.distance())) {
        best = new Nearest(shape, distance);
      }
    }
    return best != null && best.distance() >= min && best.distance() <= max ? best : null;
  }

  private double distance(Geometry shape, WorkMeter meter) {
    if (isSpherical()) {
      return shape.isOnSphere() ? shape.angleTo(onSphere, meter) * scale() : Double.NaN;
    }
    return shape.position() == null ? Double.NaN : origin.distanceInPlane(shape.position());
  }

  private double scale() {
    return inMetres ? EARTH_METRES : 1;
  }

  /**
   * The least distance that a result in a cell can have.
   *
   * @return NaN if the whole cell is out of range
   */
  public double bound(Grid.Cell cell) {
    double nearest = cell.nearest(this);
    boolean outside =
        nearest > max
            || (isSpherical() && Double.isInfinite(nearest))
            || (min > 0 && cell.farthest(this) < min);
    return outside ? Double.NaN : nearest;
  }

  /** The least distance to a region, given the angle from any point to the region. */
  double atLeast(ToDoubleFunction<S2Point> angleTo) {
    return Angles.atLeast(angleTo.applyAsDouble(onSphere)) * scale();
  }

  /** The greatest distance to a region: its farthest point is the nearest to the opposite point. */
  double atMost(ToDoubleFunction<S2Point> angleTo) {
    double fromOpposite = Angles.atLeast(angleTo.applyAsDouble(S2Point.neg(onSphere)));
    return Angles.atMost(Math.PI - fromOpposite) * scale();
  }
}
