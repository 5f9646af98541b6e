// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;

/** The condition of {@code $geoWithin} or {@code $geoIntersects} on one value. Immutable. */
public abstract sealed class GeoRegion permits PlaneRegion, SphereCircle, SphereRegion {
  /**
   * Validates the argument of an operator.
   *
   * @param within whether a shape must lie inside the region, or only touch it
   */
  public static GeoRegion parse(Value argument, boolean within, WorkMeter meter) {
    if (!argument.isDocument()) {
      throw GeoJson.invalid("geometry must be an object");
    }
    GeoRegion region = null;
    FieldCursor field = argument.doc().fields();
    while (field.next()) {
      // each document is returned once in any case
      if (!field.nameIs("$uniqueDocs")) {
        if (region != null) {
          throw GeoJson.invalid("a geo query doesn't accept multiple shapes");
        }
        region = shape(field.name(), field.value(), within, meter);
      }
    }
    if (region == null) {
      throw GeoJson.invalid("geo query doesn't have any geometry");
    }
    if (!within && !(region instanceof SphereRegion)) {
      throw GeoJson.invalid("$geoIntersects takes only a $geometry");
    }
    return region;
  }

  private static GeoRegion shape(String specifier, Value shape, boolean within, WorkMeter meter) {
    if (!shape.isDocument() && !shape.isArray()) {
      throw GeoJson.invalid("unknown geo specifier: " + specifier + ": " + shape);
    }
    List<Value> parts = shape.doc().values();
    return switch (specifier) {
      case "$geometry" -> new SphereRegion(shape, within, meter);
      case "$box" -> PlaneRegion.box(parts);
      case "$polygon" -> PlaneRegion.polygon(parts);
      case "$center" -> PlaneRegion.circle(centre(parts), radius(parts));
      case "$centerSphere" -> new SphereCircle(centre(parts).checkOnSphere(), radius(parts));
      default -> throw GeoJson.invalid("unknown geo specifier: " + specifier);
    };
  }

  private static Position centre(List<Value> circle) {
    if (circle.size() != 2) {
      throw GeoJson.invalid("a circle is an array of its centre and its radius");
    }
    return Position.parse(circle.getFirst(), false);
  }

  private static double radius(List<Value> circle) {
    double radius = circle.getLast().isNumber() ? Numbers.toDouble(circle.getLast()) : Double.NaN;
    if (!(radius >= 0)) {
      throw GeoJson.invalid("radius must be a non-negative number: " + circle.getLast());
    }
    return radius;
  }

  /** Whether the value is a valid shape that meets the condition. */
  public final boolean matches(Value value, WorkMeter meter) {
    Geometry shape = Geometry.storedOrNull(value, meter);
    return shape != null && matches(shape, meter);
  }

  abstract boolean matches(Geometry shape, WorkMeter meter);

  /** Whether the value is a valid shape that meets the condition by the rules before 0.7.0. */
  public final boolean matchesInAllReleases(Value value, WorkMeter meter) {
    Geometry shape = Geometry.storedOrNull(value, meter);
    return shape != null && matchesInAllReleases(shape, meter);
  }

  boolean matchesInAllReleases(Geometry shape, WorkMeter meter) {
    return !shape.needsNewFormat() && matches(shape, meter);
  }

  /** Whether releases before 0.7.0 cannot parse it. */
  public boolean needsNewFormat() {
    return false;
  }

  /** Ranges in which every matching shape has a key; null if the grid cannot tell. */
  public abstract List<KeySpan> cover(Grid grid);
}
