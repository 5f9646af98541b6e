// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.store.StoreSettings;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans that read more than a trial does, or than is monitored, and when they give way. */
class LongQueriesTest {
  private final TestEngine engine = new TestEngine(StoreSettings.ofHeap(1 << 30), Runnable::run);

  private void fill(int documents) {
    engine.createIndex("{key: {at: 1}}");
    for (int from = 0; from < documents; from += 1000) {
      engine.insert(
          IntStream.range(from, from + 1000).mapToObj(LongQueriesTest::document).toList());
    }
  }

  private static Doc document(int i) {
    return new DocWriter()
        .put("_id", i)
        .put("at", i)
        .put("copy", i)
        .put("x", i % 10)
        .put("y", i % 7 / 6)
        .build();
  }

  private ExaminedWork run(String filter, int results) {
    return run(TestEngine.query(filter), results);
  }

  private ExaminedWork run(FindRequest request, int results) {
    ExaminedWork work = new ExaminedWork();
    assertThat(work.find(engine, request)).hasSize(results);
    return work;
  }

  private static FindRequest firstByAt(String filter, int limit) {
    return TestEngine.query(filter).withSort(Json.parse("{at: 1}")).withWindow(0, limit);
  }

  private static String before(int at) {
    return "{at: {$not: {$gte: " + at + "}}}";
  }

  @Test
  void aScanThatHasOftenWonStillGivesWayToAFewKeys() {
    fill(2000);
    for (int turn = 0; turn < 12; turn++) {
      assertThat(run(before(1900), 1900).plan).isEqualTo("COLLSCAN");
    }
    assertThat(run(before(1900), 1900).tried).isLessThanOrEqualTo(1000);
    assertThat(run(before(2), 2).documents).isLessThanOrEqualTo(2);
  }

  @Test
  void aCachedScanGivesWayToAnIndexThatReadsAThird() {
    fill(2000);
    for (int turn = 0; turn < ReplanPolicy.LEARNING_RUNS; turn++) {
      assertThat(run(before(1800), 1800).plan).isEqualTo("COLLSCAN");
    }
    assertThat(run(before(1800), 1800).tried).isBetween(1L, 200L);
    assertThat(run(before(660), 660).documents).isEqualTo(660);
  }

  @Test
  @Tag("full")
  void aDistinctThatWasGuessedWronglyGivesWay() {
    fill(90_000);
    engine.createIndex("{key: {copy: 1, at: 1}}");
    ExaminedWork work = new ExaminedWork();
    FindRequest recent = TestEngine.query("{at: {$gte: 73000}}");
    assertThat(engine.engine().reads().distinct(recent, "copy", work).doc().size())
        .isEqualTo(17_000);
    assertThat(work.keys + work.documents).isEqualTo(34_000);
  }

  @Test
  @Tag("full")
  void aGuessNeedsNoSortEvenIfOneWouldCostLessInAll() {
    fill(40_000);
    engine.createIndex("{key: {copy: 1}}");
    assertThat(run(firstByAt("{copy: {$lt: 20000}}", 0), 20_000).sorts).isFalse();
  }

  @Test
  void documentsThatATrialOnlyCountsAreNoWork() {
    fill(2000);
    engine.createIndex("{key: {copy: 1}}");
    assertThat(run("{at: {$lt: 200}, copy: {$lt: 300}}", 200).tried).isLessThan(600);
  }

  @Test
  @Tag("full")
  void anIndexForTheOrderIsReadUntilItHasCostAsMuchAsASort() {
    fill(60_000);
    engine.createIndex("{key: {y: 1}}");
    FindRequest late = firstByAt("{y: 0, copy: {$gte: 20000}}", 1);
    assertThat(run(late, 1).keys).isEqualTo(20_001);
    assertThat(run(firstByAt("{y: 1, copy: {$gte: 59000}}", 1), 1).keys).isEqualTo(60_000 / 7);
    assertThat(run(late, 1).keys).as("with a cached sort").isEqualTo(20_001);
  }

  @Test
  @Tag("full")
  void aLongPlanGivesWayBeforeItHasSpentTwiceAsMuchAsARival() {
    fill(60_000);
    engine.createIndex("{key: {x: 1}}");
    assertThat(run(firstByAt("{x: {$lt: 4}, copy: {$lt: 20}}", 10), 8).keys).isEqualTo(24_000);
    engine.createIndex("{key: {y: 1}}");
    assertThat(run(firstByAt("{x: {$lt: 3}, copy: {$lt: 20}}", 10), 6).keys).isEqualTo(18_000);
  }

  @Test
  @Tag("full")
  void aLongSortThatKeepsWinningInTheEndIsLeftAlone() {
    fill(60_000);
    engine.createIndex("{key: {x: 1}}");
    FindRequest request = firstByAt("{x: {$lt: 3}, copy: -1}", 10);
    IntStream.range(0, 9).forEach(turn -> run(request, 0));
    assertThat(run(request, 0).tried).isLessThan(36_000 / 10);
  }

  @Test
  @Tag("full")
  void theBranchesOfALosingPlanAreNotComparedAtLength() {
    fill(60_000);
    engine.createIndex("{key: {x: 1}}");
    engine.createIndex("{key: {y: 1}}");
    engine.createIndex("{key: {copy: 1}}");
    String filter = "{copy: 7, $or: [{y: 0, x: {$lt: 9}}, {at: -1}]}";
    assertThat(run(filter, 1).tried).isLessThan(70_000);
  }

  @Test
  @Tag("full")
  void aBranchGetsTheBetterOfTwoLongIndexes() {
    fill(60_000);
    engine.createIndex("{key: {x: 1}}");
    engine.createIndex("{key: {y: 1}}");
    String some = "{$or: [{y: 0, x: {$lt: 3}, copy: {$mod: [10, 0]}}, {at: -1}]}";
    assertThat(run(some, 5143).keys).isEqualTo(18_000);
    assertThat(run("{$or: [{y: 0, x: {$lt: 3}, copy: -1}, {at: -1}]}", 0).keys).isEqualTo(18_000);
  }

  @Test
  @Tag("full")
  void aBranchThatChangesItsIndexReturnsNoRowTwice() {
    fill(60_000);
    engine.createIndex("{key: {x: 1}}");
    engine.createIndex("{key: {y: 1}}");
    String late = "{y: 0, x: {$lt: 3}, copy: {$gte: 8000, $lt: 9000, $mod: [10, 2]}}";
    ExaminedWork work = run("{$or: [{at: 5}, " + late + "]}", 87);
    assertThat(work.keys).isLessThan(30_000);
  }

  @Test
  @Tag("full")
  void explainShowsThePlanThatEndsALongQuery() {
    fill(220_000);
    engine.createIndex("{key: {x: 1}}");
    Doc explained = engine.explain(firstByAt("{x: {$lt: 3}, copy: {$lt: 20}}", 10));
    assertThat(Numbers.toLong(explained.get("executionStats").doc().get("totalKeysExamined")))
        .isEqualTo(66_000);
  }

  @Test
  @Tag("full")
  void anIndexDoesNotReplaceAScanIfItsBoundsAreWiderThanTheCondition() {
    fill(40_000);
    engine.createIndex("{key: {'items.qty': 1}}");
    engine.update("{at: {$gte: 5000}}", "{$set: {items: [{qty: 1}]}}", true, false);
    assertThat(run("{$expr: {$lte: ['$items.qty', 40]}}", 5000).keys).isZero();
  }

  @Test
  @Tag("full")
  void anIndexDoesNotReplaceAScanIfItHasManyKeysOfFewDocuments() {
    fill(40_000);
    engine.createIndex("{key: {tags: 1}}");
    engine.update("{at: {$lt: 20000}}", "{$set: {tags: [1, 2, 3, 4, 5]}}", true, false);
    assertThat(run("{tags: {$gt: 0}}", 20_000).keys).isZero();
  }

  @Test
  @Tag("full")
  void aLongPlanGivesWayByItsKeysAndDocumentsTogether() {
    fill(40_000);
    engine.createIndex("{key: {y: 1}}");
    engine.createIndex("{key: {at: 1, x: 1}}");
    for (int y : new int[] {2, 0}) {
      FindRequest none = TestEngine.query("{y: " + y + ", x: {$mod: [20, 19]}}");
      ExaminedWork work = new ExaminedWork();
      assertThat(work.find(engine, none.withSort(Json.parse("{at: 1}")).withWindow(0, 5)))
          .isEmpty();
      assertThat(work.documents).isZero();
    }
  }

  @Test
  @Tag("full")
  void aScanWinsAgainstAnIndexThatLeavesNothingOutThoughNothingMatches() {
    fill(40_000);
    assertThat(run("{at: {$ne: -1}, x: -1}", 0).keys).isZero();
    assertThat(run("{at: {$not: {$gte: 17000}}, x: -1}", 0).documents).isEqualTo(17_000);
  }

  @Test
  @Tag("full")
  void aScanThatALimitEndsTakesOverFromALongPlan() {
    fill(60_000);
    engine.dropIndex("*");
    engine.createIndex("{key: {at: -1}}");
    FindRequest first = TestEngine.query("{at: {$ne: -1}, copy: 17000}");
    ExaminedWork work = new ExaminedWork();
    assertThat(work.find(engine, first.withWindow(0, 1))).hasSize(1);
    assertThat(work.keys + work.documents).isEqualTo(17_001);
  }

  @Test
  @Tag("full")
  void aScanDoesNotWinByMatchesThatAreAllAtItsStart() {
    fill(220_000);
    assertThat(run(before(210_000), 210_000).plan).isEqualTo("COLLSCAN");
    assertThat(run(before(101_000), 101_000).documents).isEqualTo(101_000);
  }
}
