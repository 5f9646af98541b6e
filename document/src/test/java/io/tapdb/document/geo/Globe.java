// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Places and shapes for tests, with formulas that owe nothing to the code under test. */
public final class Globe {
  public static final double EARTH_METRES = 6_378_100;

  private static final Position[] AWKWARD = {
    new Position(0, 0),
    new Position(180, 0),
    new Position(-180, 12),
    new Position(0, 90),
    new Position(77, -90),
    new Position(45, 35.264389682754654),
    new Position(13.4, 52.5)
  };

  private Globe() {}

  /** Often a pole, a point of the antimeridian, or a corner of the largest cells. */
  public static Position anywhere(RandomGenerator random) {
    return random.nextBoolean()
        ? AWKWARD[random.nextInt(AWKWARD.length)]
        : new Position(
            random.nextDouble(-180, 180), Math.toDegrees(Math.asin(random.nextDouble(-1, 1))));
  }

  /** A point at most this angle in radians away. */
  public static Position around(Position centre, double angle, RandomGenerator random) {
    return from(centre, random.nextDouble(2 * Math.PI), random.nextDouble(angle));
  }

  /** The point that is an angle away in a direction, both in radians. */
  public static Position from(Position centre, double direction, double angle) {
    double latitude = Math.toRadians(centre.y());
    double north = Math.sin(angle) * Math.cos(direction);
    double east = Math.sin(angle) * Math.sin(direction);
    double outward = Math.cos(angle) * Math.cos(latitude) - north * Math.sin(latitude);
    double up = Math.cos(angle) * Math.sin(latitude) + north * Math.cos(latitude);
    double longitude = centre.x() + Math.toDegrees(Math.atan2(east, outward));
    return new Position(
        Math.IEEEremainder(longitude, 360),
        Math.toDegrees(Math.atan2(up, Math.hypot(east, outward))));
  }

  /** The angle between two points in radians, by the haversine formula. */
  public static double haversine(Position a, Position b) {
    double north = Math.sin(Math.toRadians(b.y() - a.y()) / 2);
    double east = Math.sin(Math.toRadians(b.x() - a.x()) / 2);
    double parallels = Math.cos(Math.toRadians(a.y())) * Math.cos(Math.toRadians(b.y()));
    return 2 * Math.asin(Math.min(1, Math.sqrt(north * north + parallels * east * east)));
  }

  /** A counterclockwise ring whose vertices are between half the angle and all of it away. */
  public static List<Position> star(Position centre, double angle, RandomGenerator random) {
    int corners = random.nextInt(6, 14);
    return IntStream.range(0, corners)
        .mapToObj(
            i -> from(centre, -2 * Math.PI * i / corners, random.nextDouble(angle / 2, angle)))
        .toList();
  }

  /** Whether a ring encloses a point of its hemisphere: its directions then make a full turn. */
  public static boolean windsAround(List<Position> ring, Position point) {
    double turn = 0;
    for (int i = 0; i < ring.size(); i++) {
      double step = bearing(point, ring.get((i + 1) % ring.size())) - bearing(point, ring.get(i));
      turn += Math.IEEEremainder(step, 2 * Math.PI);
    }
    return Math.abs(turn) > Math.PI;
  }

  private static double bearing(Position from, Position to) {
    double east = Math.toRadians(to.x() - from.x());
    double here = Math.toRadians(from.y());
    double there = Math.toRadians(to.y());
    return Math.atan2(
        Math.sin(east) * Math.cos(there),
        Math.cos(here) * Math.sin(there) - Math.sin(here) * Math.cos(there) * Math.cos(east));
  }

  public static String pair(Position position) {
    return "[" + position.x() + ", " + position.y() + "]";
  }

  public static String pairs(List<Position> positions) {
    return positions.stream().map(Globe::pair).collect(Collectors.joining(", ", "[", "]"));
  }

  /** The coordinates of a ring, with the first vertex again at the end. */
  public static String ring(List<Position> vertices) {
    return pairs(Stream.concat(vertices.stream(), Stream.of(vertices.getFirst())).toList());
  }

  public static String geoJson(String type, String coordinates) {
    return "{type: '" + type + "', coordinates: " + coordinates + "}";
  }

  public static String point(Position position) {
    return geoJson("Point", pair(position));
  }

  public static String polygon(List<Position> ring) {
    return geoJson("Polygon", "[" + ring(ring) + "]");
  }

  /** A polygon that is the area to the left of its ring. */
  public static String bigPolygon(List<Position> ring) {
    return "{type: 'Polygon', coordinates: ["
        + ring(ring)
        + "], crs: {type: 'name', properties: {name: 'urn:x-mongodb:crs:strictwinding:EPSG:4326'}}}";
  }

  /** GeoJSON of any type, near a centre. */
  public static String shape(Position centre, double angle, RandomGenerator random) {
    Position here = around(centre, angle, random);
    double size = angle * random.nextDouble(0.01, 0.5);
    List<Position> ring = star(here, size, random);
    String line = geoJson("LineString", pairs(ring.subList(0, 3)));
    return switch (random.nextInt(9)) {
      case 0 -> line;
      case 1 -> polygon(ring);
      case 2 ->
          geoJson("Polygon", "[" + ring(ring) + ", " + ring(star(here, size / 4, random)) + "]");
      case 3 -> geoJson("MultiPoint", pairs(ring));
      case 4 -> "{type: 'GeometryCollection', geometries: [" + point(centre) + ", " + line + "]}";
      default -> point(here);
    };
  }
}
