// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What plans do with filters and documents that are many times the usual size. */
class PlanLimitsTest {
  private final TestEngine engine = new TestEngine();

  private static String list(int count, IntFunction<String> each) {
    return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(", ", "[", "]"));
  }

  private void fill(int count, String filler) {
    engine.insert(
        IntStream.range(0, count)
            .mapToObj(
                i -> "{_id: %d, a: %d, b: %d, t: %d, x: '%s'}".formatted(i, i % 2, i, i, filler))
            .toArray(String[]::new));
  }

  private static FindRequest byTime(String filter) {
    return TestEngine.query(filter).withSort(Json.parse("{t: 1}"));
  }

  @Test
  void aLongListBesideALongOrIsTestedOnceAndNotInEachBranch() {
    fill(10, "");
    engine.createIndex("{key: {b: 1}}");
    String filter =
        "{t: {$in: %s}, $or: %s}"
            .formatted(list(5000, i -> "" + 2 * i), list(1000, i -> "{b: " + i + ", x: ''}"));
    assertThat(Json.write(engine.explain(TestEngine.query(filter))).split("\"t\"", -1))
        .hasSizeLessThan(10);
    assertThat(engine.find(filter)).hasSize(5);
    String few =
        "{t: {$in: %s}, $or: %s}"
            .formatted(list(5000, i -> "" + 2 * i), list(150, i -> "{b: " + i + ", x: ''}"));
    assertThat(engine.find(TestEngine.query(few).withSort(Json.parse("{b: -1}"))))
        .hasSize(5)
        .first()
        .asString()
        .contains("8");
  }

  @Test
  void aLongOrOfValuesForOnePathIsOneScan() {
    fill(10, "");
    engine.insert("{_id: 10}", "{_id: 11, b: 'xy'}", "{_id: 12, b: [1, 3]}");
    engine.createIndex("{key: {b: 1}}");
    for (String odd : List.of("{b: null}", "{b: /y/}", "{b: [1, 3]}")) {
      String filter = evenOr(odd);
      assertThat(engine.plan(TestEngine.query(filter))).isEqualTo("FETCH < IXSCAN b_1");
      assertThat(engine.find(filter)).as(odd).hasSize(6);
    }
    for (String odd : List.of("{b: {$gt: 8}}", "{t: 1}", "{b: 1, t: 1}")) {
      assertThat(engine.find(evenOr(odd))).as(odd).hasSize(6);
    }
  }

  private static String evenOr(String last) {
    return "{$or: " + list(2001, i -> i < 2000 ? "{b: " + 2 * i + "}" : last) + "}";
  }

  @Test
  @Tag("full")
  void nestedBranchesShareOneAllowanceForCopies() {
    fill(10, "");
    engine.createIndex("{key: {b: 1}}");
    String inner = "{$or: " + list(300, i -> "{b: " + i + "}") + ", a: 1}";
    String filter =
        "{$and: %s, $or: %s}"
            .formatted(list(1500, i -> "{f" + i + ": null}"), list(60, i -> inner));
    assertThat(Json.write(engine.explain(TestEngine.query(filter))).split("f1499").length)
        .isBetween(60, 200);
    assertThat(engine.find(filter)).hasSize(5);
  }

  @Test
  void mergesOfMergesCountAllTheirScans() {
    fill(10, "");
    engine.createIndex("{key: {b: 1, a: 1, t: 1}}");
    FindRequest request =
        byTime(
            "{a: {$in: %s}, $or: %s}"
                .formatted(list(20, i -> "" + i), list(20, i -> "{b: " + i + "}")));
    assertThat(Json.write(engine.explain(request))).doesNotContain("SORT_MERGE");
    assertThat(engine.find(request)).isEqualTo(engine.find("{}"));
  }

  @Test
  void aMergeReadsLargeDocumentsAgainAndTestsThemIfTheyMayHaveChanged() {
    fill(8, "x".repeat(40_000));
    engine.insert(
        IntStream.range(100, 200)
            .mapToObj(i -> "{_id: %d, a: 0, b: 0, t: %d}".formatted(i, i))
            .toArray(String[]::new));
    engine.createIndex("{key: {b: 1, t: 1}}");
    FindRequest request =
        byTime("{a: {$lt: 2}, $or: " + list(8, i -> "{b: " + i + "}") + "}")
            .withWindow(0, 7)
            .withProjection(Json.parse("{_id: 1}"));
    assertThat(engine.plan(request)).contains("SORT_MERGE");
    QueryCursor cursor = engine.engine().reads().find(request, false, Operation.UNSTOPPABLE);
    cursor.fill(
        DocWriter.array(), new QueryCursor.Batch(1, Integer.MAX_VALUE), Operation.UNSTOPPABLE);
    cursor.detach();
    assertThat(cursor.heldBytes()).isLessThan(100_000);
    engine.delete("{_id: 3}", false);
    engine.update("{_id: 4}", "{$set: {a: 9}}", false, false);
    engine.update("{_id: 5}", "{$set: {t: -1}}", false, false);
    assertThat(String.join("", engine.drain(cursor)).replaceAll("\\D", ""))
        .isEqualTo("1267" + "100" + "101");
  }

  @Test
  void aSortStaysBehindAProjectionThatChangesItsKeys() {
    engine.insert("{_id: 1, a: [0, {b: 5}]}", "{_id: 2, a: [{b: 3}]}");
    String stages = "[{$project: {'a.b': 1}}, %s {$sort: {'a.b': 1}}, {$limit: 1}]";
    assertThat(engine.aggregate(stages.formatted(""), Value.MISSING))
        .isEqualTo(engine.aggregate(stages.formatted("{$replaceWith: '$$ROOT'},"), Value.MISSING));
  }

  /** Taking the conditions one by one would need billions of steps. */
  @Test
  void veryManyConditionsOnOneFieldBecomeItsBounds() {
    fill(10, "");
    engine.createIndex("{key: {b: 1}}");
    String filter = "{$and: " + list(50_000, i -> "{b: {$ne: " + 2 * i + "}}") + "}";
    assertThat(engine.find(filter)).isEqualTo(engine.find("{a: 1}"));
  }

  /** The meter checks once for each fixed amount of work, so the checks measure the planning. */
  @Test
  @Tag("release")
  void planningCostsInProportionIsChargedAndCanBeStopped() {
    fill(300, "");
    IntStream.range(0, 63).forEach(i -> engine.createIndex("{key: {b: 1, a: 1, f" + i + ": 1}}"));
    List<IntFunction<String>> filters =
        List.of(
            n ->
                "{b: {$in: "
                    + list(n, i -> "" + i)
                    + "}, a: {$nin: "
                    + list(n, i -> "-1" + i)
                    + "}}",
            n -> "{$or: " + list(n, i -> "{b: " + i + "}") + "}",
            n -> "{$or: " + list(n / 10, i -> "{b: " + i + ", a: 1}") + "}",
            n -> "{$expr: {$or: " + list(n, i -> "{$eq: ['$b', " + i + "]}") + "}}");
    for (IntFunction<String> filter : filters) {
      FindRequest large = TestEngine.query(filter.apply(100_000));
      long few = checks(TestEngine.query(filter.apply(10_000)), new CountingOperation());
      assertThat(checks(large, new CountingOperation())).isBetween(few, 15 * few);
      failsWith(146, "", () -> checks(large, new CountingOperation(1 << 20)));
      CountingOperation stopped = new CountingOperation();
      stopped.stop();
      failsWith(11601, "stopped", () -> checks(large, stopped));
    }
  }

  private long checks(FindRequest request, CountingOperation operation) {
    engine.engine().reads().count(request, operation);
    return operation.checks();
  }
}
