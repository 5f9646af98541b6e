// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import static io.tapdb.document.QueryFixture.doc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.geo.Globe;
import io.tapdb.document.geo.Locations;
import io.tapdb.document.geo.NearQuery;
import io.tapdb.document.geo.Position;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: a geospatial index changes no result. Method: random shapes around a place that is often a
 * pole or on the antimeridian, and random queries by index, by scan, and by plain formulas.
 */
class GeoIndexTest {
  private static final List<String> SPHERE_KEYS =
      List.of(
          "{g: '2dsphere'}",
          "{a: 1, g: '2dsphere'}",
          "{g: '2dsphere', a: -1}",
          "{h: '2dsphere', g: '2dsphere', a: 1}");
  private static final List<String> BESIDE =
      List.of("", "", ", a: 1", ", a: {$in: [0, 2]}", ", a: {$gt: 0, $lt: 2}", ", a: null");

  private static int matched;

  private static final class Scene {
    final Searches db = new Searches();
    final RandomGenerator random;
    final Position centre;
    final double size;

    Scene(RandomGenerator random) {
      this.random = random;
      this.centre = Globe.anywhere(random);
      this.size = Math.pow(10, random.nextDouble(-4, 0.2));
    }

    <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    Position somewhere() {
      return random.nextInt(8) == 0 ? centre : Globe.around(centre, size, random);
    }

    void insert(int id, String shapes) {
      String other =
          any(List.of("", ", a: 0", ", a: 1", ", a: 2", ", a: [0, 2]", ", a: 1, h: [1, 1]"));
      db.insert("{_id: " + id + ", g: " + shapes + other + "}");
    }

    void compareWithScan(String condition) {
      FindRequest request = TestEngine.query("{" + condition + any(BESIDE) + "}");
      List<Integer> scanned =
          Searches.ids(db.find(request.withHint(Value.of(doc("{$natural: 1}")))));
      assertThat(db.engine.plan(request)).contains("IXSCAN");
      assertThat(Searches.ids(db.find(request)))
          .as("%s", request.filter())
          .containsExactlyInAnyOrderElementsOf(scanned);
      matched += scanned.size();
    }

    String circle() {
      return "{$centerSphere: [%s, %s]}"
          .formatted(Globe.pair(somewhere()), random.nextDouble(size));
    }

    /** Checks a search against the distance of each document, which is NaN if it has no place. */
    void compareNear(String near, double reach, Map<Integer, Double> distances, double error) {
      double min = random.nextBoolean() ? 0 : random.nextDouble(reach / 2);
      double max = random.nextBoolean() ? 1e300 : random.nextDouble(2 * reach);
      String beside = any(BESIDE);
      List<Integer> expected =
          db.ids("{_id: {$gte: 0}" + beside + "}").stream()
              .filter(id -> distances.get(id) >= min && distances.get(id) <= max)
              .toList();
      String filter =
          "{g: {%s, $minDistance: %s, $maxDistance: %s}%s}".formatted(near, min, max, beside);
      List<Doc> found = db.find(filter, "{d: {$meta: 'geoNearDistance'}}", "{}");
      assertThat(Searches.ids(found)).as(filter).containsExactlyInAnyOrderElementsOf(expected);
      assertThat(found.stream().map(row -> row.get("d").float64()).toList()).isSorted();
      for (Doc row : found) {
        assertThat(row.get("d").float64())
            .isCloseTo(distances.get(row.get("_id").int32()), within(error));
      }
      matched += found.size();
    }
  }

  @Test
  @Tag("full")
  void shapesOnTheSphereAreFoundAsByAScan() {
    matched = 0;
    Seeds.forEach(
        16,
        random -> {
          Scene scene = new Scene(random);
          scene.db.index(scene.any(SPHERE_KEYS));
          Supplier<String> shape = () -> Globe.shape(scene.centre, scene.size, random);
          for (int id = 0; id < 50; id++) {
            scene.insert(
                id, id % 9 == 0 ? "[" + shape.get() + ", " + shape.get() + "]" : shape.get());
          }
          scene.insert(50, "null");
          for (int i = 0; i < 2; i++) {
            List<Position> ring = Globe.star(scene.somewhere(), Math.min(1, scene.size), random);
            String area = i == 0 ? Globe.polygon(ring) : Globe.bigPolygon(ring.reversed());
            scene.compareWithScan("g: {$geoWithin: {$geometry: " + area + "}}");
            scene.compareWithScan("g: {$geoIntersects: {$geometry: " + area + "}}");
            scene.compareWithScan("g: {$geoIntersects: {$geometry: " + shape.get() + "}}");
            scene.compareWithScan("g: {$geoWithin: " + scene.circle() + "}");
            String origin = Globe.point(scene.somewhere());
            scene.compareNear(
                "$near: " + origin, scene.size * Globe.EARTH_METRES, distances(scene, origin), 0);
          }
        });
    Seeds.assertCovered(matched, 1000);
  }

  /** By the geometry that its own test checks, but without any index. */
  private static Map<Integer, Double> distances(Scene scene, String origin) {
    NearQuery query = NearQuery.around(Value.of(doc(origin)), true, 0, Double.MAX_VALUE);
    Map<Integer, Double> distances = new HashMap<>();
    for (Doc row : scene.db.find(TestEngine.query("{}"))) {
      NearQuery.Nearest nearest =
          query.nearest(Locations.at(FieldPath.of("g"), row, WorkMeter.NONE), WorkMeter.NONE);
      distances.put(row.get("_id").int32(), nearest == null ? Double.NaN : nearest.distance());
    }
    return distances;
  }

  @Test
  void pointsComeInTheOrderOfPlainFormulas() {
    matched = 0;
    Seeds.forEach(
        24,
        random -> {
          Scene scene = new Scene(random);
          boolean plane = random.nextBoolean();
          if (plane) {
            String key = scene.any(List.of("{g: '2d'}", "{g: '2d', a: 1}"));
            scene.db.index(
                key, scene.any(List.of("bits: 1", "bits: 32", "bits: 26", "min: -777.7")));
          } else {
            scene.db.index(scene.any(SPHERE_KEYS));
          }
          List<List<Position>> places = new ArrayList<>();
          int most = random.nextInt(1, 3);
          for (int id = 0; id < 150; id++) {
            places.add(Stream.generate(scene::somewhere).limit(1 + id % most).toList());
            List<Position> own = places.getLast();
            scene.insert(id, own.size() == 1 ? Globe.pair(own.getFirst()) : Globe.pairs(own));
          }
          Position origin = random.nextInt(4) == 0 ? Globe.anywhere(random) : scene.somewhere();
          scene.compareNear(
              "$nearSphere: " + Globe.pair(origin),
              scene.size,
              nearest(places, place -> Globe.haversine(origin, place)),
              1e-7);
          scene.compareWithScan("g: {$geoWithin: " + scene.circle() + "}");
          if (plane) {
            compareInPlane(scene, places, origin);
          }
        });
    Seeds.assertCovered(matched, 1000);
  }

  private static void compareInPlane(Scene scene, List<List<Position>> places, Position origin) {
    double degrees = Math.toDegrees(scene.size);
    scene.compareNear(
        "$near: " + Globe.pair(origin),
        degrees,
        nearest(
            places,
            p -> Math.sqrt(Math.pow(p.x() - origin.x(), 2) + Math.pow(p.y() - origin.y(), 2))),
        1e-12);
    List<Position> corners = Stream.generate(scene::somewhere).limit(4).toList();
    scene.compareWithScan("g: {$geoWithin: {$box: " + Globe.pairs(corners.subList(0, 2)) + "}}");
    scene.compareWithScan("g: {$geoWithin: {$polygon: " + Globe.pairs(corners) + "}}");
    scene.compareWithScan(
        "g: {$geoWithin: {$center: [" + Globe.pair(origin) + ", " + degrees / 2 + "]}}");
  }

  private static Map<Integer, Double> nearest(
      List<List<Position>> places, ToDoubleFunction<Position> distance) {
    Map<Integer, Double> nearest = new HashMap<>();
    places.forEach(
        own -> nearest.put(nearest.size(), own.stream().mapToDouble(distance).min().orElseThrow()));
    return nearest;
  }

  @Test
  void shapesInArraysOfDocumentsAreFoundByElement() {
    Searches db = new Searches().index("{'stops.at': '2dsphere', 'stops.kind': 1}");
    db.insert(
        "{_id: 1, stops: [{at: [1, 1], kind: 'bus'}, {at: [50, 50], kind: 'tram'}]}",
        "{_id: 2, stops: [{at: [1, 1], kind: 'tram'}, {kind: 'bus'}]}");
    String here = "{$geoWithin: {$centerSphere: [[1, 1], 0.1]}}";
    String same = "{stops: {$elemMatch: {at: " + here + ", kind: 'tram'}}}";
    assertThat(db.plan(same)).contains("IXSCAN");
    assertThat(db.ids(same)).containsExactly(2);
    assertThat(db.ids("{'stops.at': " + here + ", 'stops.kind': 'tram'}"))
        .containsExactlyInAnyOrder(1, 2);
    assertThat(db.ids("{'stops.at': {$not: " + here + "}}")).isEmpty();
    assertThat(db.ids("{$or: [{'stops.at': " + here + "}, {_id: 2}]}"))
        .containsExactlyInAnyOrder(1, 2);
  }

  @Test
  void aRingMayBeginAndEndAtAPole() {
    String cap =
        "{type: 'Polygon', coordinates: [[[-180, 90], [-180, 70], [-60, 70], [60, 70],"
            + " [180, 70], [180, 90], [-180, 90]]]}";
    Searches db = new Searches().index("{g: '2dsphere'}");
    db.insert(
        "{_id: 1, g: " + cap + "}",
        "{_id: 2, g: [20, 86]}",
        "{_id: 3, g: [20, 50]}",
        "{_id: 4, g: {}}");
    assertThat(db.ids("{g: {$geoIntersects: {$geometry: " + cap + "}}}"))
        .containsExactlyInAnyOrder(1, 2);
    assertThat(db.ids("{g: {$nearSphere: [100, 88]}}")).containsExactly(1, 2, 3);
  }

  @Test
  void otherFieldsMayHoldParallelArrays() {
    Searches db = new Searches().index("{a: 1, g: '2dsphere', b: 1}");
    db.insert("{_id: 1, g: [1, 1], a: [1, 2], b: [3, 9]}", "{_id: 2, g: [1, 2], a: [2], b: []}");
    assertThat(db.ids("{g: {$nearSphere: [0, 0]}, a: 2, b: {$lt: 4, $gt: 8}}")).containsExactly(1);
    assertThat(db.ids("{g: {$nearSphere: [0, 0]}, a: 2}")).containsExactly(1, 2);
    assertThat(db.engine.problems()).isEmpty();
  }
}
