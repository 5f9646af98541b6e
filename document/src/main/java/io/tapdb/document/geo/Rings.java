// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.S2Error;
import com.google.common.geometry.S2Loop;
import com.google.common.geometry.S2Point;
import com.google.common.geometry.S2Polygon;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/** Validates the rings of GeoJSON polygons, and makes polygons of them. */
final class Rings {
  private Rings() {}

  /** The area inside the first ring and outside the others; a ring encloses its smaller side. */
  static S2Polygon polygon(Value coordinates) {
    List<S2Loop> loops = new ArrayList<>();
    for (Value ring : GeoJson.members(coordinates, "Polygon coordinates")) {
      S2Loop loop = loop(ring);
      loop.normalize();
      if (!loops.isEmpty() && !loops.getFirst().contains(loop)) {
        throw GeoJson.invalid(
            "Secondary loops not contained by first exterior loop - secondary loops must be holes;"
                + " ring "
                + loops.size()
                + " is not");
      }
      loops.add(loop);
    }
    S2Polygon polygon = new S2Polygon(loops);
    if (polygon.numLoops() > 1) {
      checkHoles(polygon);
    }
    return polygon;
  }

  private static void checkHoles(S2Polygon polygon) {
    S2Error error = new S2Error();
    if (polygon.findValidationError(error)) {
      throw GeoJson.invalid("Polygon isn't valid: " + error.text());
    }
    for (int i = 1; i < polygon.numLoops(); i++) {
      if (polygon.loop(i).depth() != 1) {
        throw GeoJson.invalid("Polygon interior loops cannot be nested");
      }
    }
  }

  /** The area to the left of a single ring, however large it is. */
  static S2Polygon leftOf(Value coordinates) {
    List<Value> rings = GeoJson.members(coordinates, "Polygon coordinates");
    if (rings.size() > 1) {
      throw GeoJson.invalid("Only one simple loop is allowed in a big polygon");
    }
    return new S2Polygon(loop(rings.getFirst()));
  }

  private static S2Loop loop(Value ring) {
    List<S2Point> vertices = GeoJson.vertices(ring);
    if (!vertices.getFirst().equalsPoint(vertices.getLast())) {
      throw GeoJson.invalid("Loop is not closed, first vertex does not equal last vertex");
    }
    vertices.removeLast();
    if (vertices.size() < 3) {
      throw GeoJson.invalid("Loop must have at least 3 different vertices");
    }
    S2Loop loop = new S2Loop(vertices);
    S2Error error = new S2Error();
    if (loop.findValidationError(error)) {
      throw GeoJson.invalid("Loop is not valid: " + error.text());
    }
    return loop;
  }
}
