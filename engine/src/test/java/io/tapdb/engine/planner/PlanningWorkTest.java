// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What it costs to choose, and that no good plan is left out of the choice. */
class PlanningWorkTest {
  private final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    engine.insert(
        IntStream.range(0, 3000)
            .mapToObj(
                i -> {
                  DocWriter each = new DocWriter().put("_id", i).put("user", i % 300).put("at", i);
                  IntStream.range(0, 12).forEach(flag -> each.put("f" + flag, i % 50 != flag));
                  return each.build();
                })
            .toList());
  }

  private void index(String key) {
    engine.createIndex("{key: " + key + "}");
  }

  private static String list(int count, IntFunction<String> each) {
    return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(", "));
  }

  private ExaminedWork run(String stages) {
    ExaminedWork work = new ExaminedWork();
    assertThat(work.aggregate(engine, TestEngine.pipeline("[" + stages + "]", Value.MISSING)))
        .isNotEmpty();
    return work;
  }

  /** Each run has the values of its number. */
  private void settles(IntFunction<String> stages) {
    IntStream.range(1, 10).forEach(number -> run(stages.apply(number)));
    for (int number = 10; number < 13; number++) {
      ExaminedWork work = run(stages.apply(number));
      assertThat(work.tried).isLessThanOrEqualTo((work.keys + work.documents) / 10 + 10);
    }
  }

  @Test
  void indexesThatCannotBeSkippedThroughCostTheNewestTenNothing() {
    index("{user: 1, f0: 1}");
    index("{at: 1, f0: 1}");
    String newest = "{$match: {f0: true}}, {$sort: {_id: -1}}, {$limit: 10}";
    assertThat(run(newest).tried).isPositive();
    assertThat(run(newest).tried).isZero();
  }

  @Test
  void anIndexIsCountedAgainWhenItsCollectionHasDoubled() {
    index("{user: 1, at: 1}");
    assertThat(run("{$match: {at: 7}}").plan).isEqualTo("COLLSCAN");
    engine.insert(
        IntStream.range(0, 7000).mapToObj(i -> new DocWriter().put("user", 0).build()).toList());
    assertThat(run("{$match: {at: 7}}").documents).isEqualTo(1);
  }

  @Test
  void aJoinWithTwelveRivalIndexesSettles() {
    IntStream.range(0, 12).forEach(flag -> index("{user: 1, f" + flag + ": 1}"));
    String flags = list(12, flag -> "f" + flag + ": true");
    settles(
        number ->
            ("{$match: {_id: {$gte: %d, $lt: %d}}}, {$lookup: {from: 'c', localField: '_id',"
                    + " foreignField: 'user', pipeline: [{$match: {%s}}], as: 'j'}}")
                .formatted(5 * number, 5 * number + 5, flags));
  }

  @Test
  void aJoinWhoseLookupsNeedDifferentPlansSettles() {
    engine.update("{_id: {$gte: 1500}}", "{$set: {user: 1}}", true, false);
    index("{user: 1}");
    index("{at: 1}");
    settles(
        number ->
            "{$match: {_id: {$lt: 4}}}, {$lookup: {from: 'c', let: {id: '$_id'}, as: 'j', pipeline:"
                + " [{$match: {$expr: {$eq: ['$user', '$$id']}}}, {$sort: {at: -1}}, {$limit: 1}]}}");
  }

  @Test
  void exportsOfTheLargestUserDoNotMakeWasteUsualForOthers() {
    index("{user: 1}");
    index("{at: 1}");
    String rare = "{$match: {user: {$gte: %d, $lt: %d}, at: {$lt: %d}, f0: false}}";
    settles(number -> rare.formatted(0, 2, 3000));
    IntStream.range(0, 9).forEach(export -> run(rare.formatted(0, 250, 3000)));
    ExaminedWork next = run(rare.formatted(0, 35, 1));
    assertThat(next.keys + next.documents + next.tried).isLessThan(300);
  }

  @Test
  void theBranchesOfALongOrKeepTheirIndexes() {
    index("{user: 1}");
    index("{at: 1}");
    IntFunction<String> any =
        number ->
            "{$match: {$or: [%s]}}"
                .formatted(list(100, i -> "{user: %d, at: {$lt: %d}}".formatted(i, i + number)));
    settles(any);
    assertThat(run(any.apply(1)).documents).isLessThanOrEqualTo(1000);
  }

  private static FindRequest pairs(int first) {
    IntFunction<String> pair =
        i -> "{at: " + (first + 7 * i) + ", user: " + (first + 7 * i) % 300 + "}";
    return TestEngine.query("{$or: [" + list(200, pair) + "]}");
  }

  /** One scan of all the values of {@code at} has no more keys, but tests each on every pair. */
  @Test
  void aLongOrOfPairsIsNotTestedOnEachKey() {
    index("{at: 1, user: 1}");
    assertThat(engine.plan(pairs(0))).startsWith("FETCH < OR");
  }

  @Test
  void aCachedPlanGivesWayWhenItsLargeFilterMeetsKeys() {
    index("{at: 1, user: 1}");
    assertThat(engine.plan(pairs(5000))).startsWith("FETCH < IXSCAN");
    IntStream.range(0, ReplanPolicy.LEARNING_RUNS).forEach(run -> engine.find(pairs(5000)));
    ExaminedWork changing = new ExaminedWork();
    assertThat(changing.find(engine, pairs(0))).hasSize(200);
    assertThat(changing.tried).isGreaterThanOrEqualTo(200);
    ExaminedWork next = new ExaminedWork();
    assertThat(next.find(engine, pairs(1))).hasSize(200);
    assertThat(next.tried).isLessThan(50);
  }

  @Test
  void aBranchKeepsAnIndexThatLooksLessPromising() {
    index("{f0: 1}");
    index("{at: 1}");
    index("{user: 1}");
    settles("{$match: {$or: [{f0: true, at: {$lt: %d}}, {user: 20}]}}"::formatted);
  }

  @Test
  void aDeepPageSettles() {
    index("{at: 1}");
    index("{f0: 1}");
    index("{f1: 1}");
    settles(
        number ->
            "{$match: {f0: true, f1: true}}, {$sort: {at: -1}}, {$skip: %d}, {$limit: 20}"
                .formatted(2000 + number));
  }

  @Test
  void aPipelineThatReadsBeyondItsLaterLimitSettles() {
    index("{at: 1}");
    index("{user: 1}");
    settles(
        number ->
            "{$match: {user: {$lt: 60}}}, {$sort: {at: 1}}, {$set: {x: {$mod: ['$at', 1000]}}},"
                + " {$match: {x: 0}}, {$limit: 5}");
  }

  @Test
  void theCachedScanOfATimeSeriesGivesWayToAFewKeys() {
    engine.drop();
    engine.create("{timeseries: {timeField: 't', metaField: 'm'}}");
    engine.insert(
        IntStream.range(0, 3000)
            .mapToObj(i -> new DocWriter().putDate("t", i).put("m", 1).put("v", i).build())
            .toList());
    index("{v: 1}");
    String sum = "{$match: {m: 1, v: {$lt: %d}}}, {$group: {_id: '$m', n: {$sum: '$v'}}}";
    settles(number -> sum.formatted(3000));
    assertThat(run(sum.formatted(3000)).plan).doesNotContain("\"v\"");
    assertThat(run(sum.formatted(5)).keys).isEqualTo(5);
  }

  @Test
  void aTrustedPlanThatUsuallyWastesMuchGivesWayToAProbe() {
    index("{user: 1}");
    index("{at: 1}");
    String rare = "{$match: {user: {$lt: 200}, at: {$lt: %d}, f0: false}}";
    settles(number -> rare.formatted(3000));
    assertThat(run(rare.formatted(3)).documents).isLessThanOrEqualTo(3);
  }

  @Test
  void theLastOfManyIndexesOfABranchIsTried() {
    IntStream.range(0, 12).forEach(flag -> index("{f" + flag + ": 1}"));
    index("{user: 1}");
    index("{at: 1}");
    String flags = list(12, flag -> "f" + flag + ": true");
    assertThat(run("{$match: {$or: [{" + flags + ", user: 20}, {at: 7}]}}").keys).isEqualTo(11);
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 40})
  void theLastOfManyOrIsTried(int before) {
    index("{user: 1}");
    index("{at: 1}");
    String optional =
        list(before, i -> "{$or: [{x%d: {$exists: false}}, {x%d: {$gt: 5}}]}".formatted(i, i));
    assertThat(run("{$match: {$and: [" + optional + ", {$or: [{user: 20}, {at: 7}]}]}}").keys)
        .isEqualTo(11);
  }
}
