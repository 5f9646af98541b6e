// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.search.text.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.LatLonDocValuesField;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.document.LatLonShape;
import org.apache.lucene.geo.Circle;
import org.apache.lucene.geo.LatLonGeometry;
import org.apache.lucene.geo.Line;
import org.apache.lucene.geo.Point;
import org.apache.lucene.geo.Polygon;
import org.apache.lucene.geo.Rectangle;

/** Turns shapes into Lucene's geometries, and into the fields that index them. */
public final class Geometries {
  private Geometries() {}

  public static LatLonGeometry[] of(Shape shape) {
    return shape.parts().stream().map(Geometries::ofPart).toArray(LatLonGeometry[]::new);
  }

  private static LatLonGeometry ofPart(Shape.Part part) {
    return switch (part) {
      case Shape.Spot spot -> new Point(spot.latitude(), spot.longitude());
      case Shape.Track track -> new Line(latitudes(track.spots()), longitudes(track.spots()));
      case Shape.Area area -> {
        Polygon[] holes =
            area.rings().stream().skip(1).map(Geometries::ring).toArray(Polygon[]::new);
        yield ring(area.rings().getFirst(), holes);
      }
      case Shape.Box box ->
          new Rectangle(
              box.bottomLeft().latitude(),
              box.topRight().latitude(),
              box.bottomLeft().longitude(),
              box.topRight().longitude());
      case Shape.Disc disc ->
          new Circle(disc.center().latitude(), disc.center().longitude(), disc.radius());
    };
  }

  private static Polygon ring(List<Shape.Spot> spots, Polygon... holes) {
    return new Polygon(latitudes(spots), longitudes(spots), holes);
  }

  private static double[] latitudes(List<Shape.Spot> spots) {
    return spots.stream().mapToDouble(Shape.Spot::latitude).toArray();
  }

  private static double[] longitudes(List<Shape.Spot> spots) {
    return spots.stream().mapToDouble(Shape.Spot::longitude).toArray();
  }

  /** The fields for {@code geoWithin} and {@code near}, which know only points. */
  static List<Field> points(String name, Shape shape) {
    List<Field> fields = new ArrayList<>();
    for (Shape.Part part : shape.parts()) {
      if (part instanceof Shape.Spot spot) {
        fields.add(new LatLonPoint(name, spot.latitude(), spot.longitude()));
        fields.add(new LatLonDocValuesField(name, spot.latitude(), spot.longitude()));
      }
    }
    return fields;
  }

  /** The fields for {@code geoShape}; none if a polygon cannot be cut into triangles. */
  static List<Field> triangles(String name, Shape shape) {
    try {
      return Stream.of(of(shape)).flatMap(part -> Stream.of(trianglesOf(name, part))).toList();
    } catch (IllegalArgumentException malformed) {
      return List.of();
    }
  }

  private static Field[] trianglesOf(String name, LatLonGeometry part) {
    return switch (part) {
      case Point point -> LatLonShape.createIndexableFields(name, point.getLat(), point.getLon());
      case Line line -> LatLonShape.createIndexableFields(name, line);
      default -> LatLonShape.createIndexableFields(name, (Polygon) part);
    };
  }
}
