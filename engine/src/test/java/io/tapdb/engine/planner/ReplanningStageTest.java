// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.Reads;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a plan costs that was chosen for other values, or by its first results. */
class ReplanningStageTest {
  private static final Value NATURAL = Value.of(Json.parse("{$natural: 1}"));

  private final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    engine.insert(
        IntStream.range(0, 3000)
            .mapToObj(
                i ->
                    "{_id: %d, shop: %d, state: %d, a: %d, b: %d, x: %d}"
                        .formatted(i, i % 500 == 1 ? 1 : 0, i % 100 == 0 ? 1 : 0, i, i, i % 20))
            .map(Json::parse)
            .toList());
    Stream.of("shop", "state", "a", "b")
        .forEach(key -> engine.createIndex("{key: {" + key + ": 1}}"));
  }

  private ExaminedWork run(FindRequest request) {
    ExaminedWork work = new ExaminedWork();
    List<String> expected = engine.find(request.withHint(NATURAL));
    List<String> found = work.find(engine, request);
    assertThat(request.sort().isEmpty() ? found.stream().sorted().toList() : found)
        .isEqualTo(request.sort().isEmpty() ? expected.stream().sorted().toList() : expected);
    return work;
  }

  private ExaminedWork run(String filter) {
    return run(TestEngine.query(filter));
  }

  /** Runs a query until its shape trusts its plan. */
  private void learn(FindRequest request) {
    IntStream.range(0, ReplanPolicy.LEARNING_RUNS).forEach(run -> engine.find(request));
  }

  private void learn(String filter) {
    learn(TestEngine.query(filter));
  }

  @Test
  void anIndexThatTakesOverCountsAsUsed() {
    learn("{shop: 1, state: 0}");
    CollectionEntry collection = engine.engine().databases().catalog().find(TestEngine.COLL);
    IndexEntry state = collection.indexesOn(Json.parse("{state: 1}")).getFirst();
    assertThat(engine.engine().reads().uses().isUsed(collection, state)).isFalse();
    run("{shop: 0, state: 1}");
    assertThat(engine.engine().reads().uses().isUsed(collection, state)).isTrue();
  }

  @Test
  void aDistinctChangesToAPlanThatJumps() {
    engine.createIndex("{key: {x: 1, a: 1}}");
    Reads reads = engine.engine().reads();
    for (int run = 0; run < ReplanPolicy.LEARNING_RUNS; run++) {
      reads.distinct(TestEngine.query("{a: {$lt: 2}}"), "x", Operation.UNSTOPPABLE);
    }
    ExaminedWork work = new ExaminedWork();
    assertThat(reads.distinct(TestEngine.query("{a: {$lt: 3000}}"), "x", work).doc().size())
        .isEqualTo(20);
    assertThat(work.keys + work.documents).isLessThan(100);
  }

  @Test
  void queriesOfSkewedValuesInTurnEachGetTheirIndex() {
    for (int turn = 0; turn < 7; turn++) {
      ExaminedWork large = run("{shop: 0, state: 1}");
      assertThat(large.plan).isEqualTo("IXSCAN {\"state\": 1}");
      assertThat(large.documents).isEqualTo(30);
      assertThat(large.tried).isLessThan(800);
      ExaminedWork small = run("{shop: 1, state: 0}");
      assertThat(small.plan).isEqualTo("IXSCAN {\"shop\": 1}");
      assertThat(small.documents).isEqualTo(6);
      assertThat(small.tried).isLessThan(800);
    }
    assertThat(run("{shop: 0, state: 1}").tried).isZero();
    assertThat(run("{shop: 1, state: 0}").tried).isZero();
  }

  @Test
  void aPlanThatTurnsBadAfterSomeBatchesIsReplacedAndNoRowComesTwice() {
    learn("{a: {$lt: 5}, b: {$lt: 3000}}");
    ExaminedWork work = run("{a: {$lt: 3000}, b: {$lt: 170}}");
    assertThat(work.plan).isEqualTo("IXSCAN {\"b\": 1}");
    assertThat(work.documents).isLessThan(400);
  }

  @Test
  void aPlanIsKeptWhenItsRivalWouldReadTheReturnedDocumentsAgain() {
    learn("{a: {$lt: 5}, b: {$lt: 3000}}");
    ExaminedWork work = run("{a: {$lt: 3000}, b: {$lt: 1700}}");
    assertThat(work.keys + work.documents).isLessThanOrEqualTo(6000);
  }

  @Test
  void aCachedPlanThatRepeatsDocumentsGivesWayToAScanAlsoBesideAWideRange() {
    engine.createIndex("{key: {tags: 1}}");
    engine.update("{}", "{$set: {tags: ['a', 'b']}}", true, false);
    run("{a: {$lt: 2990}, tags: {$nin: ['a', 'b']}}");
    ExaminedWork work = run("{a: {$lt: 2990}, tags: {$nin: ['c', 'd']}}");
    assertThat(work.keys + work.documents).isLessThanOrEqualTo(6000);
  }

  @Test
  void anIndexForTheOrderGivesWayWhenALaterLimitIsNotReached() {
    engine.createIndex("{key: {x: 1}}");
    String stages =
        "[{$match: {x: {$lt: 4}}}, {$project: {a: 1, b: 1}},"
            + " {$match: {$expr: {$eq: [{$ifNull: ['$x', '$b']}, 2981]}}}, {$sort: {a: 1}}, {$limit: 2}]";
    ExaminedWork work = new ExaminedWork();
    assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).hasSize(1);
    assertThat(work.keys + work.documents).isLessThan(2000);
  }

  @Test
  void anIndexOfArraysThatIsReadBeyondALaterLimitGivesWayAtTheCostOfAScan() {
    engine.createIndex("{key: {x: 1, '$**': 1}, wildcardProjection: {a: 1, b: 1}}");
    String stages = "[{$project: {x: 1}}, {$match: {a: 1}}, {$sort: {x: 1}}, {$limit: 20}]";
    for (int id = 3000; id < 3600; id += 200) {
      ExaminedWork work = new ExaminedWork();
      assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).isEmpty();
      assertThat(work.keys + work.documents).as("of %d", id).isLessThanOrEqualTo(2L * id);
      engine.insert(
          IntStream.range(id, id + 200)
              .mapToObj(i -> Json.parse("{_id: " + i + ", a: 1, b: 1}"))
              .toList());
    }
  }

  @Test
  void theNullsAtTheStartOfACoveringIndexDoNotMakeAScanWin() {
    engine.insert(
        IntStream.range(3000, 3110).mapToObj(i -> Json.parse("{_id: " + i + "}")).toList());
    String stages = "[{$match: {a: {$ne: 4}}}, {$group: {_id: '$a', n: {$sum: 1}}}]";
    ExaminedWork work = new ExaminedWork();
    assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).hasSize(3000);
    assertThat(work.documents).isLessThanOrEqualTo(110);
  }

  @Test
  void anIndexWhoseLaterKeysRepeatItsDocumentsDoesNotWinByItsFirstOnes() {
    TestEngine other = new TestEngine();
    other.insert(
        IntStream.range(0, 3000)
            .mapToObj(
                i ->
                    "{_id: %d, x: %d, s: {a: %d, b: 1}}"
                        .formatted(i, i % 10 < 3 ? 1 : 0, i < 20 ? 2 : 1))
            .map(Json::parse)
            .toList());
    other.createIndex("{key: {x: 1, 's.$**': 1}}");
    ExaminedWork work = new ExaminedWork();
    assertThat(work.find(other, TestEngine.query("{x: {$not: {$gte: 1}}}"))).hasSize(2100);
    assertThat(work.keys + work.documents).isLessThanOrEqualTo(3000);

    other.createIndex("{key: {x: 1}}");
    work = new ExaminedWork();
    assertThat(work.find(other, TestEngine.query("{x: 0, 's.a': {$not: {$gt: 1}}}"))).hasSize(2086);
    assertThat(work.keys).isLessThanOrEqualTo(2101);
  }

  @Test
  void aUnionWhoseLaterBranchRepeatsTheFirstDoesNotWinByThatOne() {
    ExaminedWork work = run("{$or: [{a: {$gte: 1820}}, {a: {$gte: 1800}, x: 7}]}");
    assertThat(work.keys + work.documents).isLessThanOrEqualTo(2400);
  }

  @Test
  void aUnionThatCountsOneBranchByItsKeysBeatsOneScanOfBoth() {
    String stages = "[{$match: {$or: [{a: {$lt: 300}, x: 99}, {a: {$gte: 1000}}]}}, {$count: 'n'}]";
    ExaminedWork work = new ExaminedWork();
    assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).hasSize(1);
    assertThat(work.documents).isLessThanOrEqualTo(300);
  }

  @Test
  void aQueryWithoutALimitIsNotJudgedByItsFirstBatch() {
    ExaminedWork work = run("{a: {$lt: 3000}, b: {$lt: 1200}}");

    assertThat(work.keys + work.documents).isLessThanOrEqualTo(2401);
  }

  @Test
  void aPipelineWithALaterLimitIsJudgedByItsFirstBatch() {
    engine.createIndex("{key: {b: -1}}");
    engine.dropIndex("b_1");
    engine.insert(IntStream.range(3000, 9000).mapToObj(i -> Json.parse("{a: " + i + "}")).toList());
    String stages =
        "[{$match: {a: {$not: {$gte: 200, $lt: 3000}}, b: {$gte: 0}}}, {$unwind: '$x'}, {$limit: 5}]";
    ExaminedWork work = new ExaminedWork();

    assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).hasSize(5);
    assertThat(work.documents).isLessThan(110);
  }

  @Test
  void aSortForAGroupIsJudgedByAllOfItsWork() {
    String stages =
        "[{$match: {$or: [{a: {$gte: 100}}, {b: {$lt: 3}}]}}, {$sort: {a: 1}},"
            + " {$group: {_id: null, all: {$push: '$a'}}}]";
    ExaminedWork work = new ExaminedWork();

    assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).hasSize(1);
    assertThat(work.documents).isLessThanOrEqualTo(3);
  }

  @Test
  void aSortedUnionWithoutALimitIsJudgedByAllOfItsWork() {
    engine.createIndex("{key: {x: 1, a: 1}}");
    ExaminedWork work =
        run(
            TestEngine.query("{$or: [{a: {$gte: 0}}, {x: {$lt: 5}}]}")
                .withSort(Json.parse("{a: -1}"))
                .withProjection(Json.parse("{_id: 0, a: 1}")));

    assertThat(work.documents).isZero();
  }

  @Test
  void aUnionThatSparesMostDocumentsBeatsOneScanThatBeginsBetter() {
    engine.createIndex("{key: {x: 1}}");
    for (int values : List.of(10, 12, 1, 10)) {
      String stages =
          "[{$match: {$or: [{x: 0, shop: {$mod: [9, 5]}}, {x: {$gte: 0, $lt: %d}}]}}, {$count: 'n'}]"
              .formatted(values);
      ExaminedWork work = new ExaminedWork();

      assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING)))
          .containsExactly("{\"n\": " + 150 * values + "}");
      assertThat(work.documents).as("of %d", values).isLessThanOrEqualTo(150);
    }
  }

  @Test
  void anIndexThatIsReadBeyondALaterLimitGivesWayToAsManyKeysWithFewDocuments() {
    for (int limit : List.of(20, 25, 30, 35)) {
      String stages =
          ("[{$match: {b: {$mod: [30, 0]}}}, {$project: {a: 1, shop: 1}}, {$match: {x: 1}},"
                  + " {$sort: {a: 1}}, {$limit: %d}]")
              .formatted(limit);
      ExaminedWork work = new ExaminedWork();

      assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).isEmpty();
      assertThat(work.documents).as("with %d", limit).isLessThanOrEqualTo(100);
    }
  }

  @Test
  void aPlanThatTookOverForALaterLimitGivesWayAgainIfItIsReadBeyond() {
    for (int first : List.of(0, 2975)) {
      List<Integer> values =
          IntStream.range(0, 60).mapToObj(i -> i == 0 ? first : 2860 - i).toList();
      String stages =
          ("[{$match: {a: {$in: %s}}}, {$project: {b: 1}}, {$match: {$expr: {$lt: [{$ifNull: ['$x', '$b']}, 2860]}}},"
                  + " {$sort: {_id: -1}}, {$limit: 1}]")
              .formatted(values);
      ExaminedWork work = new ExaminedWork();

      assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).hasSize(1);
      assertThat(work.documents).as("with %d", first).isLessThan(100);
    }
  }

  @Test
  void aCachedSkipScanGivesWayToAnIndexThatSoonReachesALaterLimit() {
    engine.createIndex("{key: {x: 1, b: -1}}");
    engine.dropIndex("b_1");
    for (int step : List.of(150, 30)) {
      List<Integer> values = IntStream.range(0, 3000 / step).mapToObj(i -> i * step).toList();
      String stages =
          "[{$match: {b: {$in: %s}}}, {$unwind: '$shop'}, {$sort: {_id: -1}}, {$limit: 10}, {$count: 'n'}]"
              .formatted(values);
      ExaminedWork work = new ExaminedWork();
      assertThat(work.aggregate(engine, TestEngine.pipeline(stages, Value.MISSING))).hasSize(1);
      assertThat(work.keys).as("every %d", step).isLessThan(step == 30 ? 350 : 500);
    }
  }

  @Test
  void ofTwoIndexesThatBeginAlikeTheOneWithOneKeyForEachDocumentIsTaken() {
    engine.dropIndex("shop_1");
    engine.createIndex("{key: {shop: 1, '$**': 1}, wildcardProjection: {a: 1, b: 1, x: 1}}");
    engine.createIndex("{key: {shop: 1, x: 1}}");
    ExaminedWork work = new ExaminedWork();
    work.find(engine, TestEngine.query("{shop: {$lt: 1}}").withSort(Json.parse("{shop: 1}")));
    assertThat(work.keys).isLessThanOrEqualTo(3000);
  }

  @Test
  void theRivalKeepsTheOrderAndThePlaceOfASkip() {
    Function<String, FindRequest> page =
        end ->
            TestEngine.query("{b: {$lt: " + end + "}}")
                .withSort(Json.parse("{a: 1}"))
                .withWindow(5, 20);
    learn(page.apply("3000"));
    assertThat(run(page.apply("3000")).sorts).isFalse();
    ExaminedWork work = run(page.apply("12"));
    assertThat(work.sorts).isTrue();
    assertThat(work.documents).isEqualTo(12);
  }

  @Test
  void aPlanThatReadsAllDocumentsGivesWayToOneThatSortsKeys() {
    engine.createIndex("{key: {shop: 1, x: 1}}");
    Function<Integer, FindRequest> page =
        shop ->
            TestEngine.query("{shop: " + shop + "}")
                .withSort(Json.parse("{x: 1, _id: 1}"))
                .withWindow(0, 10);
    engine.createIndex("{key: {shop: 1, x: 1, _id: -1}}");
    learn(page.apply(7));
    assertThat(run(page.apply(0)).documents).isEqualTo(10);
  }

  @Test
  void aSortThatOutgrowsItsMemoryGivesWayToAnIndex() {
    FindRequest.Options littleMemory = new FindRequest.Options(false, false, true, 1 << 10);
    FindRequest request =
        FindRequest.of(TestEngine.COLL, Json.parse("{state: 1}"), littleMemory)
            .withSort(Json.parse("{a: -1}"));
    for (int turn = 0; turn < 2; turn++) {
      assertThat(engine.find(request)).hasSize(30).first().asString().contains("2900");
    }
  }

  private static List<Doc> batch(QueryCursor cursor, int size, Operation operation) {
    DocWriter batch = DocWriter.array();
    cursor.fill(batch, new QueryCursor.Batch(size, 1 << 24), operation);
    cursor.detach();
    return batch.buildArray().doc().documents();
  }

  private QueryCursor open(FindRequest request) {
    return engine.engine().reads().find(request, false, Operation.UNSTOPPABLE);
  }

  @Test
  void aCursorOutlivesTheIndexOfARival() {
    learn("{a: {$lt: 5}, b: {$lt: 3000}}");
    try (QueryCursor cursor = open(TestEngine.query("{a: {$lt: 3000}, b: {$lt: 170}}"))) {
      assertThat(batch(cursor, 50, Operation.UNSTOPPABLE)).hasSize(50);
      engine.dropIndex("b_1");
      assertThat(batch(cursor, 1000, Operation.UNSTOPPABLE)).hasSize(120);
    }
  }

  @Test
  void aRivalThatTakesOverKeepsTheOrderAcrossAFlush() {
    Function<String, FindRequest> page =
        end ->
            TestEngine.query("{b: {$lt: " + end + "}}")
                .withSort(Json.parse("{a: 1}"))
                .withProjection(Json.parse("{a: 1}"))
                .withWindow(0, 240);
    learn(page.apply("3000"));
    Operation writing =
        new Operation() {
          private boolean written;

          @Override
          public void checkForInterrupt() {}

          @Override
          public void tried(long work) {
            if (!written) {
              written = true;
              engine.insert("{_id: -1, a: -1, b: 199}");
              engine.flushAll();
            }
          }
        };
    try (QueryCursor cursor = open(page.apply("200"))) {
      List<Doc> found = batch(cursor, 1000, writing);
      assertThat(found.stream().map(each -> each.get("a").int32()).toList())
          .isSorted()
          .hasSize(200);
    }
  }

  @Test
  void aFlushDoesNotEndTheWatchOverASortedQuery() {
    Function<String, FindRequest> page =
        end ->
            TestEngine.query("{b: {$lt: " + end + "}}")
                .withSort(Json.parse("{a: 1}"))
                .withWindow(0, 400);
    learn(page.apply("3000"));
    engine.insert("{_id: -1}");
    ExaminedWork work = new ExaminedWork();
    Operation flushing =
        new Operation() {
          @Override
          public void checkForInterrupt() {
            engine.flushAll();
          }

          @Override
          public void examined(long keys, long documents) {
            work.examined(keys, documents);
          }
        };
    try (QueryCursor cursor = open(page.apply("300"))) {
      assertThat(batch(cursor, 1000, flushing)).hasSize(300);
    }
    assertThat(work.keys).isEqualTo(300);
  }

  @Test
  void noMeasurementComesTwiceFromAMergeThatTurnsToASort() {
    engine.drop();
    engine.create("{timeseries: {timeField: 't', metaField: 'm'}}");
    engine.insert(
        IntStream.range(0, 1000)
            .mapToObj(i -> new DocWriter().put("_id", i).putDate("t", i).put("m", i).build())
            .toList());
    engine.createIndex("{key: {t: 1, v: 1}}");
    Function<String, FindRequest> page =
        end ->
            TestEngine.query("{m: {$lt: " + end + "}}")
                .withSort(Json.parse("{t: 1}"))
                .withWindow(0, 90);
    learn(page.apply("1000"));
    FindRequest few = page.apply("60");
    FindRequest.Options littleMemory = new FindRequest.Options(false, false, true, 1 << 16);
    FindRequest request =
        FindRequest.of(TestEngine.COLL, few.filter(), littleMemory)
            .withSort(few.sort())
            .withWindow(0, 90);
    try (QueryCursor cursor = open(request)) {
      assertThat(batch(cursor, 1000, Operation.UNSTOPPABLE)).hasSize(60);
    }
  }

  @Test
  void aPlanThatWastesNothingIsNeverTriedAgain() {
    engine.createIndex("{key: {shop: 1, state: 1}}");
    learn("{shop: 1, state: 0}");
    assertThat(run("{shop: 0, state: 0}").tried).isZero();
  }

  @Test
  void aPlanThatKeepsWinningIsLeftAloneUntilItCostsFarMore() {
    String usual = "{a: {$lt: 200}, b: {$gte: 0}, x: 1}";
    run(usual);
    assertThat(run(usual).tried).isPositive();
    IntStream.range(0, 8).forEach(turn -> run(usual));
    assertThat(run(usual).tried).isZero();
    assertThat(run("{a: {$lt: 3000}, b: {$gte: 2990}, x: 1}").documents).isEqualTo(10);
  }
}
