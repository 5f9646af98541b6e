// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.S2Point;
import com.google.common.geometry.S2Polygon;
import com.google.common.geometry.S2Polyline;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The parser of GeoJSON geometries. Used for one geometry. */
final class GeoJson {
  private static final String STRICT_WINDING = "urn:x-mongodb:crs:strictwinding:EPSG:4326";
  private static final Set<String> WGS_84 = Set.of("urn:ogc:def:crs:OGC:1.3:CRS84", "EPSG:4326");

  /** Of the angle between the ends of an edge. Below it S2 may find no direction, and throws. */
  private static final double MIN_SINE = 1e-30;

  private final List<S2Point> points = new ArrayList<>();
  private final List<S2Polyline> lines = new ArrayList<>();
  private final List<S2Polygon> polygons = new ArrayList<>();

  private final WorkMeter meter;
  private final Rings rings;

  private GeoJson(WorkMeter meter) {
    this.meter = meter;
    this.rings = new Rings(meter);
  }

  static TapdbException invalid(String reason) {
    return new TapdbException(ErrorCode.BAD_VALUE, reason);
  }

  /**
   * Validates a geometry.
   *
   * @param inQuery whether a polygon may ask for strict winding, and so exceed a hemisphere
   */
  static Geometry parse(Doc geometry, boolean inQuery, WorkMeter meter) {
    String type = type(geometry);
    if (type.equals("Point")) {
      return Geometry.of(point(geometry));
    }
    GeoJson parts = new GeoJson(meter);
    if (type.equals("GeometryCollection")) {
      parts.collection(geometry);
    } else if (type.equals("Polygon") && inQuery && hasStrictWinding(geometry)) {
      parts.polygons.add(parts.rings.leftOf(geometry.get("coordinates")));
    } else {
      parts.add(type, geometry);
    }
    return new Geometry(
        null, parts.points, parts.lines, parts.polygons, parts.rings.hasEndAtPole());
  }

  static Position point(Doc geometry) {
    checkPlainWinding(geometry);
    return position(geometry.get("coordinates"));
  }

  private static String type(Doc geometry) {
    Value type = geometry.get("type");
    if (!type.isString()) {
      throw invalid("unknown GeoJSON type: a geometry needs a string as its 'type'");
    }
    return type.string();
  }

  private void collection(Doc collection) {
    for (Value member : members(collection.get("geometries"), "GeometryCollection geometries")) {
      if (!member.isDocument()) {
        throw invalid("Element of GeometryCollection geometries is not an object");
      }
      add(type(member.doc()), member.doc());
    }
  }

  private void add(String type, Doc geometry) {
    checkPlainWinding(geometry);
    Value coordinates = geometry.get("coordinates");
    switch (type) {
      case "Point" -> points.add(position(coordinates).onSphere());
      case "LineString" -> lines.add(line(coordinates));
      case "Polygon" -> polygons.add(rings.polygon(coordinates));
      case "MultiPoint" ->
          members(coordinates, "MultiPoint coordinates")
              .forEach(
                  point -> {
                    meter.pass(point.length());
                    points.add(position(point).onSphere());
                  });
      case "MultiLineString" ->
          members(coordinates, "MultiLineString coordinates")
              .forEach(line -> lines.add(line(line)));
      case "MultiPolygon" ->
          members(coordinates, "MultiPolygon coordinates")
              .forEach(polygon -> polygons.add(rings.polygon(polygon)));
      case "GeometryCollection" -> throw invalid("GeometryCollections cannot be nested");
      default -> throw invalid("unknown GeoJSON type: " + type);
    }
  }

  /** The elements of an array that must have some. */
  static List<Value> members(Value array, String what) {
    if (!array.isArray()) {
      throw invalid(what + " must be an array, instead got type " + BsonTypes.name(array.type()));
    }
    List<Value> members = array.doc().values();
    if (members.isEmpty()) {
      throw invalid(what + " must have at least 1 element");
    }
    return members;
  }

  static Position position(Value coordinates) {
    return Position.parse(coordinates, true).checkOnSphere();
  }

  /** The vertices of a line or a ring; one that repeats the one before it is left out. */
  static List<S2Point> vertices(Value coordinates, WorkMeter meter) {
    List<S2Point> vertices = new ArrayList<>();
    for (Value pair : members(coordinates, "GeoJSON coordinates")) {
      meter.pass(pair.length());
      S2Point vertex = position(pair).onSphere();
      if (vertices.isEmpty() || vertex.crossProd(vertices.getLast()).norm() > MIN_SINE) {
        vertices.add(vertex);
      } else if (vertex.dotProd(vertices.getLast()) < 0) {
        throw invalid("no edge can join antipodal vertices; add a vertex before " + pair);
      }
    }
    return vertices;
  }

  private S2Polyline line(Value coordinates) {
    List<S2Point> vertices = vertices(coordinates, meter);
    if (vertices.size() < 2) {
      throw invalid("GeoJSON LineString must have at least 2 vertices");
    }
    return new S2Polyline(vertices);
  }

  private static void checkPlainWinding(Doc geometry) {
    if (hasStrictWinding(geometry)) {
      throw invalid("Strict winding order is only supported by a polygon in a query");
    }
  }

  /** Validates the coordinate reference system, if one is given. */
  private static boolean hasStrictWinding(Doc geometry) {
    Value crs = geometry.get("crs");
    if (crs.isMissing()) {
      return false;
    }
    if (!crs.isDocument() || !crs.doc().get("type").sameBytes(Value.of("name"))) {
      throw invalid("GeoJSON CRS must be an object with the field \"type\": \"name\"");
    }
    Value name = FieldPath.of("properties.name").valueIn(crs.doc());
    if (!name.isString()) {
      throw invalid("In CRS, \"properties.name\" must be a string");
    }
    if (!name.string().equals(STRICT_WINDING) && !WGS_84.contains(name.string())) {
      throw invalid("Unknown CRS name: " + name.string());
    }
    return name.string().equals(STRICT_WINDING);
  }
}
