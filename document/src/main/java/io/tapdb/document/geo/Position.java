// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.S2Point;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/** A coordinate pair: x and y in the plane, longitude and latitude in degrees on the sphere. */
public record Position(double x, double y) {
  /** Whether the value is written as a legacy pair rather than as GeoJSON. */
  static boolean isPair(Value value) {
    FieldCursor first = value.doc().fields();
    return value.isArray() || (first.next() && first.value().isNumber());
  }

  /**
   * Reads the first two values of an array or a document.
   *
   * @param more whether other values, such as an altitude, may follow
   */
  static Position parse(Value pair, boolean more) {
    if (!pair.isArray() && !pair.isDocument()) {
      throw GeoJson.invalid(
          "Point must be an array or object, instead got type " + BsonTypes.name(pair.type()));
    }
    FieldCursor field = pair.doc().fields();
    Position position = new Position(coordinate(field), coordinate(field));
    if (!more && field.next()) {
      throw GeoJson.invalid("Point must only contain two numeric elements");
    }
    return position;
  }

  private static double coordinate(FieldCursor field) {
    Value value = field.next() ? field.value() : Value.MISSING;
    if (!value.isNumber()) {
      throw GeoJson.invalid(
          "Point must only contain numeric elements, instead got type "
              + BsonTypes.name(value.type()));
    }
    double coordinate = Numbers.toDouble(value);
    if (!Double.isFinite(coordinate)) {
      throw GeoJson.invalid("Point coordinates must be finite numbers");
    }
    return coordinate;
  }

  boolean isOnSphere() {
    return Math.abs(x) <= 180 && Math.abs(y) <= 90;
  }

  /** This position, if it is a longitude and a latitude. */
  Position checkOnSphere() {
    if (!isOnSphere()) {
      throw GeoJson.invalid("longitude/latitude is out of bounds, lng: " + x + " lat: " + y);
    }
    return this;
  }

  /** The unit vector; by {@link StrictMath}, so that every member finds it in the same cell. */
  S2Point onSphere() {
    double longitude = Math.toRadians(x);
    double latitude = Math.toRadians(y);
    double parallel = StrictMath.cos(latitude);
    return new S2Point(
        StrictMath.cos(longitude) * parallel,
        StrictMath.sin(longitude) * parallel,
        StrictMath.sin(latitude));
  }

  double distanceInPlane(Position other) {
    return Math.hypot(x - other.x, y - other.y);
  }
}
