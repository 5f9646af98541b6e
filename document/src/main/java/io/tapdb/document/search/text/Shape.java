// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.function.Function;

/** A GeoJSON geometry, or a box or circle of a query, as its simple parts. */
public record Shape(List<Part> parts) {
  private static final int MAX_POSITIONS = 100_000;

  /** One simple part of a shape. */
  public sealed interface Part {}

  /** A place on earth, in degrees. */
  public record Spot(double longitude, double latitude) implements Part {}

  /** A line through at least two places. */
  public record Track(List<Spot> spots) implements Part {}

  /** A polygon: its outline, and then its holes. */
  public record Area(List<List<Spot>> rings) implements Part {}

  /** The places between two meridians and two parallels. */
  public record Box(Spot bottomLeft, Spot topRight) implements Part {}

  /** The places within some metres of a centre. */
  public record Disc(Spot center, double radius) implements Part {}

  /** The shape that a stored value is, or null if it is no valid GeoJSON. */
  public static Shape ofStored(Doc value) {
    try {
      return value.has("type") ? parse(new Spec(value, "")) : null;
    } catch (TapdbException noGeometry) {
      return null;
    }
  }

  /** Whether all its parts are of this class. */
  public boolean isAll(Class<? extends Part> kind) {
    return parts.stream().allMatch(kind::isInstance);
  }

  /** How many positions its lines and rings have, and one for each other part. */
  public int corners() {
    int corners = 0;
    for (Part part : parts) {
      if (part instanceof Area area) {
        corners += area.rings.stream().mapToInt(List::size).sum();
      } else {
        corners += part instanceof Track track ? track.spots.size() : 1;
      }
    }
    return corners;
  }

  static Shape parse(Spec spec) {
    spec.raw("crs");
    spec.raw("bbox");
    if (spec.document().length() / 32 > MAX_POSITIONS) {
      throw spec.invalid("has more than about " + MAX_POSITIONS + " positions");
    }
    if (spec.text("type").equals("GeometryCollection")) {
      spec.oneOrMore("geometries");
      List<Shape> members = spec.each("geometries", Shape::parse);
      return new Shape(members.stream().flatMap(member -> member.parts.stream()).toList());
    }
    Value all = spec.value("coordinates");
    return new Shape(
        switch (spec.text("type")) {
          case "Point" -> List.of(spot(spec, all));
          case "LineString" -> List.of(track(spec, all));
          case "Polygon" -> List.of(area(spec, all));
          case "MultiPoint" -> several(spec, all, 1, each -> spot(spec, each));
          case "MultiLineString" -> several(spec, all, 1, each -> track(spec, each));
          case "MultiPolygon" -> several(spec, all, 1, each -> area(spec, each));
          default -> throw spec.invalid("type", "is no type of GeoJSON");
        });
  }

  static Spot point(Spec spec) {
    spec.choice("type", "Point");
    return (Spot) parse(spec).parts.get(0);
  }

  static Shape box(Spec spec) {
    Box box = new Box(spec.read("bottomLeft", Shape::point), spec.read("topRight", Shape::point));
    if (box.bottomLeft.latitude > box.topRight.latitude) {
      throw spec.invalid("bottomLeft", "cannot lie north of topRight");
    }
    return new Shape(List.of(box));
  }

  static Shape circle(Spec spec) {
    if (spec.number("radius") < 0) {
      throw spec.invalid("radius", "cannot be negative");
    }
    return new Shape(List.of(new Disc(spec.read("center", Shape::point), spec.number("radius"))));
  }

  private static <T> List<T> several(Spec spec, Value array, int least, Function<Value, T> reader) {
    if (!array.isArray() || array.doc().size() < least) {
      throw spec.invalid("coordinates", "needs an array of " + least + " or more elements");
    }
    return array.doc().values(reader);
  }

  private static Spot spot(Spec spec, Value position) {
    List<Double> degrees =
        several(spec, position, 2, each -> each.isNumber() ? Numbers.toDouble(each) : Double.NaN);
    if (Math.abs(degrees.get(0)) <= 180 && Math.abs(degrees.get(1)) <= 90) {
      return new Spot(degrees.get(0) + 0.0, degrees.get(1) + 0.0);
    }
    throw spec.invalid(
        "coordinates", "needs a longitude from -180 to 180 and a latitude from -90 to 90");
  }

  private static Track track(Spec spec, Value positions) {
    return new Track(several(spec, positions, 2, each -> spot(spec, each)));
  }

  private static Area area(Spec spec, Value rings) {
    return new Area(several(spec, rings, 1, ring -> ring(spec, ring)));
  }

  private static List<Spot> ring(Spec spec, Value positions) {
    List<Spot> ring = several(spec, positions, 4, each -> spot(spec, each));
    if (!ring.getFirst().equals(ring.getLast())) {
      throw spec.invalid("coordinates", "has a ring that does not end where it begins");
    }
    return ring;
  }
}
