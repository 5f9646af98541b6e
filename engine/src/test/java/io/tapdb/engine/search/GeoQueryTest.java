// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.engine.search.Searches.assertRows;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.geo.Globe;
import io.tapdb.document.geo.Position;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Geospatial indexes, operators and the stage, by examples. */
class GeoQueryTest {
  private static final String ORIGIN = "{type: 'Point', coordinates: [0, 0]}";
  private static final String NEAR = "{g: {$near: {$geometry: " + ORIGIN + "}}}";

  private final Searches db = new Searches();

  /** Document n is n degrees east on the equator. */
  private void fill(int... ids) {
    for (int id : ids) {
      db.insert("{_id: %d, g: [%d, 0], odd: %d}".formatted(id, id, id % 2));
    }
  }

  @Test
  void distancesAreInTheUnitOfTheQuery() {
    fill(3, 1, 4, 2);
    db.index("{g: '2dsphere'}").index("{g: '2d'}");
    for (String range :
        List.of(
            "$near: {$geometry: " + ORIGIN + ", $minDistance: 150000, $maxDistance: 400000}",
            "$nearSphere: {$geometry: " + ORIGIN + ", $minDistance: 150000}, $maxDistance: 400000",
            "$nearSphere: [0, 0], $minDistance: 0.03, $maxDistance: 0.06",
            "$maxDistance: 3, $near: {x: 0, y: 0}, $minDistance: 2",
            "$near: [0, 0, 3], $minDistance: 2")) {
      assertThat(db.ids("{g: {" + range + "}}")).as(range).containsExactly(2, 3);
    }
    assertThat(db.plan(NEAR)).isEqualTo("GEO_NEAR_2DSPHERE g_2dsphere");
    assertThat(db.plan("{g: {$near: [0, 0]}}")).isEqualTo("GEO_NEAR_2D g_2d");
    assertThat(db.ids("{g: {$near: [9, 0]}, _id: {$in: [1, 2, 4]}}")).containsExactly(4, 2, 1);
    assertThat(Searches.ids(db.find(NEAR, "{}", "{_id: -1}"))).containsExactly(4, 3, 2, 1);
  }

  @Test
  void aLimitEndsTheSearchEarly() {
    RandomGenerator random = Seeds.random();
    db.index("{g: '2dsphere', odd: 1}");
    db.engine.insert(
        IntStream.range(0, 3000)
            .mapToObj(
                i ->
                    doc(
                        "{g: %s, odd: %d}"
                            .formatted(
                                Globe.pair(Globe.around(new Position(0, 0), 0.01, random)), i % 2)))
            .toList());
    FindRequest nearest = TestEngine.query(NEAR).withWindow(0, 5);
    assertThat(db.examined(nearest, "nReturned")).isEqualTo(5);
    assertThat(db.examined(nearest, "totalDocsExamined")).isLessThan(100);
    assertThat(db.examined(nearest, "totalKeysExamined")).isLessThan(400);
    FindRequest circle =
        TestEngine.query("{g: {$geoWithin: {$centerSphere: [[0.3, 0], 0.001]}}, odd: 1}");
    assertThat(db.engine.plan(circle)).isEqualTo("FETCH < IXSCAN g_2dsphere_odd_1");
    assertThat(db.examined(circle, "totalDocsExamined")).isBetween(1, 40);
  }

  /** 2000 documents in rows of 50, with the fields that this gives to each number. */
  private void fillGrid(IntFunction<String> fields) {
    db.insert(
        IntStream.range(0, 2000)
            .mapToObj(
                i ->
                    "{_id: %d, g: [%s, %s], %s}"
                        .formatted(
                            i, 1 + i % 50 * 0.1, 1 + Math.floor(i / 50.0) * 0.1, fields.apply(i)))
            .toArray(String[]::new));
  }

  @Test
  void aRangeOfFewValuesBeforeThePlaceIsNotReadWhole() {
    fillGrid(i -> "a: " + i % 7);
    db.index("{g: '2dsphere'}");
    String near = "{a: {$gt: 1}, g: {$nearSphere: [3.011, 3.037]}}";
    FindRequest five = TestEngine.query(near).withWindow(0, 5);
    List<Integer> expected = Searches.ids(db.find(five));
    db.index("{a: 1, g: '2dsphere'}");
    FindRequest hinted = five.withHint(Value.of(doc("{a: 1, g: '2dsphere'}")));
    assertThat(Searches.ids(db.find(hinted))).isEqualTo(expected);
    assertThat(db.examined(hinted, "totalDocsExamined")).isLessThan(50);
    assertThat(db.examined(hinted, "totalKeysExamined")).isLessThan(500);
    assertThat(db.examined(hinted.withWindow(0, 0), "totalKeysExamined")).isLessThan(4000);
  }

  @Test
  void keysThatALaterFieldRejectsAreReadOnceUnlessItHasArrays() {
    fillGrid(i -> "a: " + i);
    db.index("{g: '2d', a: 1}");
    FindRequest last = TestEngine.query("{a: 1999, g: {$near: [1, 1]}}");
    assertThat(Searches.ids(db.find(last))).containsExactly(1999);
    assertThat(db.examined(last, "totalKeysExamined")).isLessThan(4000);
    db.insert("{_id: -1, g: [2, 2], a: [0, 1999]}");
    assertThat(Searches.ids(db.find(last))).containsExactly(-1, 1999);
  }

  @Test
  void writesFindTheNearestToo() {
    fill(3, 1, 4, 2);
    db.index("{g: '2dsphere'}");
    db.engine.update(NEAR, "{$set: {g: [5, 0]}}", false, false);
    db.engine.delete(NEAR, false);
    assertThat(db.ids(NEAR)).containsExactly(3, 4, 1);
    db.engine.update(
        "{g: {$nearSphere: [0, 0], $maxDistance: 0.08}}", "{$inc: {'g.0': 10}}", true, false);
    assertThat(db.ids(NEAR)).containsExactly(1, 3, 4);
    assertThat(db.engine.engine().reads().count(TestEngine.query(NEAR), Operation.UNSTOPPABLE))
        .isEqualTo(3);
  }

  @Test
  void aCursorKeepsTheOrderWhileDocumentsChange() {
    fill(1, 2, 3, 4, 5, 6, 7);
    db.index("{g: '2dsphere'}");
    try (QueryCursor cursor =
        db.engine.engine().reads().find(TestEngine.query(NEAR), false, Operation.UNSTOPPABLE)) {
      assertThat(Searches.ids(Searches.batch(cursor, 2))).containsExactly(1, 2);
      db.engine.delete("{_id: 3}", false);
      db.engine.update("{_id: 4}", "{$set: {g: [6.5, 0]}}", false, false);
      db.engine.update("{_id: 5}", "{$set: {g: [0.5, 0]}}", false, false);
      db.engine.flushAll();
      assertThat(Searches.ids(Searches.batch(cursor, 9))).containsExactly(6, 4, 7);
    }
  }

  @Test
  void aTransactionSearchesItsOwnWrites() {
    fill(2, 4);
    db.index("{g: '2dsphere'}").index("{s: 'text'}");
    Transaction open = db.engine.begin(SessionId.of(new UUID(1, 1)), 1);
    db.engine.in(open).insert("{_id: 3, g: [3, 0], s: 'tea'}");
    db.engine.delete(NEAR, false);
    db.engine.in(null).insert("{_id: 1, g: [1, 0], s: 'tea'}");
    String tea = "{$text: {$search: 'tea'}}";
    assertThat(Searches.ids(db.find(TestEngine.query(NEAR, ReadAt.in(open)))))
        .containsExactly(3, 4);
    assertThat(Searches.ids(db.find(TestEngine.query(tea, ReadAt.in(open))))).containsExactly(3);
    assertThat(db.ids(NEAR)).containsExactly(1, 2, 4);
    db.engine.commit(open);
    assertThat(db.ids(NEAR)).containsExactly(1, 3, 4);
    assertThat(db.ids(tea)).containsExactlyInAnyOrder(1, 3);
  }

  @Test
  void theStageWritesDistanceAndLocation() {
    fill(4, 2, 3);
    db.insert("{_id: 9, g: [[9, 0], [0, 1]], odd: 1}").index("{g: '2d'}");
    assertRows(
        db.aggregate(
            """
            [{$geoNear: {near: [0, 0], distanceField: 'd.far', includeLocs: 'd.at', maxDistance: 5,
                         distanceMultiplier: 10, query: {odd: 1}}},
             {$project: {d: 1, raw: {$meta: 'geoNearDistance'}, at: {$meta: 'geoNearPoint'}}}]
            """),
        "{_id: 9, d: {far: 10.0, at: [0, 1]}, raw: 1.0, at: [0, 1]}",
        "{_id: 3, d: {far: 30.0, at: [3, 0]}, raw: 3.0, at: [3, 0]}");
    assertThat(
            Searches.ids(
                db.aggregate(
                    "[{$geoNear: {near: [0, 0], distanceField: 'odd', minDistance: 2}},"
                        + " {$match: {odd: {$gt: 2}}}, {$limit: 1}]")))
        .containsExactly(3);
  }

  @Test
  void aLookupSearchesAroundEachRow() {
    fill(1, 2, 4, 9);
    db.index("{g: '2dsphere'}");
    assertRows(
        db.aggregate(
            """
            [{$lookup: {from: 'c', as: 'n', let: {p: '$g', most: 400000}, pipeline: [
               {$geoNear: {near: {type: 'Point', coordinates: '$$p'}, distanceField: 'd',
                           minDistance: 1, maxDistance: '$$most'}}]}},
             {$lookup: {from: 'c', as: 'm', localField: 'odd', foreignField: 'odd', pipeline: [
               {$geoNear: {near: [90, 0], spherical: true, distanceField: 'd'}}, {$limit: 1}]}},
             {$project: {n: '$n._id', m: '$m._id'}}]
            """),
        "{_id: 1, n: [2, 4], m: [9]}",
        "{_id: 2, n: [1, 4], m: [4]}",
        "{_id: 4, n: [2, 1], m: [4]}",
        "{_id: 9, n: [], m: [9]}");
    String lookup =
        "[{$lookup: {from: 'c', as: 'n', let: {p: '$odd'}, pipeline: [{$geoNear: {near: '$$p',"
            + " distanceField: 'd'}}]}}]";
    failsWith(5860401, "a number", () -> db.aggregate(lookup));
  }

  @Test
  void noHashTableTakesOverACostlySearchOfAJoin() {
    fill(IntStream.range(0, 80).toArray());
    db.index("{g: '2dsphere'}");
    List<Doc> rows =
        db.aggregate(
            """
            [{$limit: 8}, {$lookup: {from: 'c', as: 'm', localField: 'odd', foreignField: 'odd',
               pipeline: [{$geoNear: {near: [90, 0], spherical: true, distanceField: 'd'}}]}},
             {$match: {m: {$size: 40}, 'm.0._id': {$gte: 78}}}]
            """);
    assertThat(rows).hasSize(8);
  }

  @Test
  void nearIsRefusedWhereItCannotSort() {
    fill(1);
    failsWith(291, "no index", () -> db.ids(NEAR));
    failsWith(
        27, "no index", () -> db.aggregate("[{$geoNear: {near: [0, 0], distanceField: 'd'}}]"));
    db.index("{g: '2dsphere'}").index("{h: '2dsphere'}");
    for (String[] row :
        table(
            """
            {g: {$near: [0, 0]}} | 291
            {x: {$nearSphere: [0, 0]}} | 291
            {$or: [{g: {$nearSphere: [0, 0]}}, {_id: 1}]} | 2
            {$nor: [{g: {$nearSphere: [0, 0]}}]} | 2
            {g: {$not: {$nearSphere: [0, 0]}}} | 2
            {a: {$elemMatch: {g: {$nearSphere: [0, 0]}}}} | 2
            {g: {$nearSphere: [0, 0]}, h: {$nearSphere: [0, 0]}} | 2
            {g: {$nearSphere: [0, 0]}, $text: {$search: 'a'}} | 2
            {g: {$nearSphere: [0, 0], $gt: 1}} | 34413
            {g: {$near: {$geometry: {type: 'Point', coordinates: [0, 0]}}, $eq: 1}} | 34413
            {g: {$near: {$geometry: {type: 'Point', coordinates: [0, 0]}}, $nearSphere: [0, 0]}} | 2
            {g: {$nearSphere: [0, 0], $maxDistance: -1}} | 16896
            {g: {$nearSphere: [0, 0], $minDistance: 'x'}} | 16893
            {g: {$near: {$geometry: {type: 'Point', coordinates: [0, 0]}, $minDistance: 'x'}}} | 2
            {g: {$nearSphere: [0, 100]}} | 2
            {g: {$near: {$geometry: {type: 'LineString', coordinates: [[0, 0], [1, 1]]}}}} | 2
            {g: {$maxDistance: 1}} | 2
            """)) {
      failsWith(Integer.parseInt(row[1]), row[0], () -> db.ids(row[0]));
    }
    String stage = "{$geoNear: {near: " + ORIGIN + ", distanceField: 'd'%s}}";
    for (String[] row :
        table(
            """
            [{$match: {g: {$nearSphere: [0, 0]}}}] | 5626500
            [STAGE] | 27
            [{$limit: 1}, STAGE] | 40603
            [{$match: {a: 1}}, STAGE] | 40603
            [{$facet: {a: [{$match: {}}, STAGE]}}] | 40600
            [{$facet: {a: [STAGE]}}] | 40600
            [{$geoNear: {distanceField: 'd'}}] | 5860400
            [{$geoNear: {near: '$g', distanceField: 'd'}}] | 5860402
            [{$geoNear: {near: [0, 0], distanceField: 'd', limit: 1}}] | 50858
            [{$geoNear: {near: [0, 0], distanceField: 'd', maxDistance: 'far'}}] | 14
            [{$geoNear: {near: [0, 0], distanceField: 'd', key: 'g'}}] | 291
            """)) {
      String pipeline = row[0].replace("STAGE", stage.formatted(""));
      failsWith(Integer.parseInt(row[1]), pipeline, () -> db.aggregate(pipeline));
    }
    assertThat(db.aggregate("[" + stage.formatted(", key: 'g'") + "]")).hasSize(1);
    assertThat(db.aggregate("[{$match: {}}, " + stage.formatted(", key: 'g'") + "]")).hasSize(1);
    failsWith(2, "a scan", () -> db.find(TestEngine.query(NEAR).withSort(doc("{$natural: 1}"))));
  }

  @Test
  void indexesRefuseWhatIsNoPlace() {
    db.index("{g: '2dsphere'}").index("{p: '2d'}", "min: 0", "max: 10", "bits: 8");
    db.insert("{g: null}", "{g: []}", "{p: 'here'}", "{p: [10, 0]}", "{g: {lng: 1, lat: 2}}");
    for (String[] row :
        table(
            """
            {g: 'here'} | 16755
            {g: [{}]} | 16755
            {g: [0, 91]} | 16755
            {g: ['1', '2']} | 16755
            {g: {type: 'Point', coordinates: []}} | 16755
            {g: {type: 'Polygon', coordinates: [[[0, 0], [1, 1], [1, 0], [0, 1], [0, 0]]]}} | 16755
            {p: [11, 0]} | 13027
            {p: {home: [11, 0]}} | 13027
            {p: [1]} | 13068
            {p: [1, 'a']} | 13026
            {p: {home: [1, 1], floor: 2}} | 16804
            {p: {type: 'Point', coordinates: [1, 1]}} | 16804
            """)) {
      failsWith(Integer.parseInt(row[1]), row[0], () -> db.insert(row[0]));
    }
    db.insert("{_id: 7, bad: [200, 0]}");
    assertThat(failsWith(16755, "a build", () -> db.index("{bad: '2dsphere'}")))
        .contains("_id 7", "200");
    db.index("{u: '2dsphere'}", "unique: true").insert("{u: [1, 2]}", "{u: [1, 3]}");
    failsWith(
        11000, "the same place", () -> db.insert("{u: {type: 'Point', coordinates: [1, 2]}}"));
    assertThat(db.engine.problems()).isEmpty();
  }

  @Test
  void anIndexServesOnlyQueriesForWhichItHasAllDocuments() {
    db.index("{a: 1, g: '2dsphere'}").index("{a: 1, s: 'text'}").insert("{_id: 1, a: 1}");
    assertThat(db.ids("{a: 1}")).containsExactly(1);
    assertThat(db.find("{}", "{}", "{a: 1}")).hasSize(1);
    db.insert("{_id: 2, a: 1, g: [[1, 1], [2, 2]], s: 'two words'}", "{_id: 3, g: [1, 1], s: 'x'}");
    for (String index : List.of("a_1_g_2dsphere", "a_1_s_text")) {
      assertThat(Searches.ids(db.find(TestEngine.query("{a: 1}").withHint(Value.of(index)))))
          .as("unless it is hinted")
          .containsExactly(2);
    }
  }

  @Test
  void partialIndexesServeTheQueriesThatImplyTheirFilter() {
    fill(1, 2, 3, 40);
    String west = "g: {$geoWithin: {$box: [[0, -1], [5, 1]]}}";
    db.index("{g: '2dsphere'}", "partialFilterExpression: {odd: 1}")
        .index("{odd: 1}", "partialFilterExpression: {" + west + "}");
    failsWith(291, "not implied", () -> db.ids(NEAR));
    assertThat(db.ids("{g: {$nearSphere: [9, 0]}, odd: 1}")).containsExactly(3, 1);
    assertThat(db.plan("{odd: 0, " + west + "}")).contains("odd_1");
    assertThat(db.ids("{odd: 0, " + west + "}")).containsExactly(2);
    assertThat(db.ids("{odd: 0}")).containsExactly(2, 40);
  }

  @Test
  void aPartialIndexHoldsTheDocumentsThatItHeldInEarlierReleases() {
    String north = "{g: {$geoIntersects: {$geometry: {type: 'Point', coordinates: [30, 85]}}}}";
    String city = "{s: {$in: [{$regularExpression: {pattern: '^izmir', options: 'i'}}, 1]}}";
    db.index("{a: 1}", "partialFilterExpression: " + north)
        .index("{b: 1}", "partialFilterExpression: " + city);
    db.insert(
        "{_id: 1, s: 'İzmir', g: {type: 'Polygon', coordinates:"
            + " [[[-180, 90], [0, 70], [60, 70], [180, 90], [-180, 90]]]}}");
    assertThat(db.find(TestEngine.query("{}").withHint(Value.of("a_1")))).isEmpty();
    assertThat(db.find(TestEngine.query("{}").withHint(Value.of("b_1")))).hasSize(1);
    assertThat(db.ids(north)).containsExactly(1);
    assertThat(db.ids(city)).isEmpty();
  }

  @Test
  void otherFieldsFollowTheCollationOfTheIndex() {
    db.engine.create("{collation: {locale: 'en', strength: 2}}");
    db.index("{a: 1, g: '2dsphere'}")
        .index("{h: '2dsphere', a: 1}", "collation: {locale: 'simple'}");
    db.insert(
        "{_id: 1, a: 'Cafe', g: [1, 1], h: [1, 1]}", "{_id: 2, a: 'Bar', g: [1, 1], h: [1, 1]}");
    assertThat(db.ids("{a: 'CAFE', g: {$nearSphere: [0, 0]}}")).containsExactly(1);
    assertThat(db.ids("{a: 'CAFE', h: {$nearSphere: [0, 0]}}")).containsExactly(1);
    failsWith(67, "2d", () -> db.index("{p: '2d'}"));
    failsWith(67, "text", () -> db.index("{s: 'text'}"));
  }

  /** MongoDB 8.3 finds the first value at [0, 0], and the second at [50, 60]. */
  @Test
  void versionFourRefusesOnlyWhatItWouldFindElsewhere() {
    String ambiguous = "{x: 50, y: 60, type: 'Point', coordinates: [0, 0]}";
    db.index("{g: '2dsphere'}", "'2dsphereIndexVersion': 4").index("{g: '2dsphere'}");

    failsWith(16755, "a write", () -> db.insert("{g: " + ambiguous + "}"));
    db.insert(
        "{_id: 1, g: {x: 50, y: 60, type: 'shop'}}",
        "{_id: 2, g: " + ORIGIN + ", h: " + ambiguous + "}");
    failsWith(16755, "a build", () -> db.index("{h: '2dsphere'}", "'2dsphereIndexVersion': 4"));
    db.index("{h: '2dsphere'}");

    assertThat(db.ids(NEAR)).containsExactly(2, 1);
    assertThat(db.spec("g_2dsphere").get("2dsphereIndexVersion").int32()).isEqualTo(4);
  }

  @Test
  void specificationsAreCompletedAndChecked() {
    db.index("{a: 1, g: '2dsphere'}").index("{p: '2d', a: -1}", "bits: 20");
    assertRows(
        List.of(db.spec("a_1_g_2dsphere"), db.spec("p_2d_a_-1")),
        "{v: 2, key: {a: 1, g: '2dsphere'}, name: 'a_1_g_2dsphere', '2dsphereIndexVersion': 3}",
        "{v: 2, key: {p: '2d', a: -1}, name: 'p_2d_a_-1', bits: 20}");
    for (String[] row :
        table(
            """
            {key: {a: 1, q: '2d'}} | 67
            {key: {q: '2d', r: '2d'}} | 67
            {key: {q: '2d', r: '2dsphere'}} | 67
            {key: {q: '2d'}, bits: 33} | 72
            {key: {q: '2d'}, min: 5, max: 5} | 72
            {key: {q: '2d'}, min: '0'} | 14
            {key: {q: '2dsphere'}, '2dsphereIndexVersion': 5} | 67
            {key: {p: '2d', a: -1}, bits: 21} | 85
            """)) {
      failsWith(Integer.parseInt(row[1]), row[0], () -> db.engine.createIndex(row[0]));
    }
  }
}
