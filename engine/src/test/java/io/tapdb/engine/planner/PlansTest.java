// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.Verbosity;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which plan a query gets, and how little it reads. */
class PlansTest {
  private final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    engine.insert(IntStream.range(0, 1000).mapToObj(PlansTest::document).toList());
  }

  private static Doc document(int i) {
    return Json.parse(
        """
        {_id: %d, a: %d, b: %d, t: %d, tags: [%d, 20], d: {e: %d},
         items: [{k: %d, v: %d}, {k: 9, v: 9}]}
        """
            .formatted(i, i % 10, i % 7, i, i % 11, i, i % 5, i % 8));
  }

  private static FindRequest query(String filter) {
    return TestEngine.query(filter);
  }

  private static FindRequest top(int count, String filter, String sort) {
    return query(filter).withSort(Json.parse(sort)).withWindow(0, count);
  }

  private static long stat(Doc explained, String name) {
    return Numbers.toLong(explained.get("executionStats").doc().get(name));
  }

  private long keys(FindRequest request) {
    return stat(engine.explain(request), "totalKeysExamined");
  }

  private Doc explain(String pipeline) {
    return engine
        .engine()
        .reads()
        .explain(
            TestEngine.pipeline(pipeline, Value.MISSING),
            Verbosity.EXECUTION_STATS,
            Operation.UNSTOPPABLE);
  }

  private void assertPlans(String rows) {
    for (String[] row : table(rows)) {
      assertThat(engine.plan(query(row[0]))).as(row[0]).isEqualTo(row[1]);
    }
  }

  @Test
  void aPartialIndexIsUsedWhereTheFilterImpliesItsOwn() {
    engine.createIndex("{key: {a: 1}, partialFilterExpression: {t: {$gt: 500}}}");
    engine.createIndex(
        "{key: {b: 1}, partialFilterExpression: {b: {$exists: true}, $or: [{a: 1}, {a: 2}]}}");
    assertPlans(
        """
        {a: 5, t: {$gte: 600}} | FETCH < IXSCAN a_1
        {a: 5, t: {$in: [501, 777]}} | FETCH < IXSCAN a_1
        {a: 5, $or: [{t: 501}, {t: 777}]} | FETCH < IXSCAN a_1
        {a: 5, t: {$gte: 500}} | COLLSCAN
        {a: 5} | COLLSCAN
        {b: 1, a: {$in: [1, 2]}} | FETCH < IXSCAN b_1
        {b: null, a: 1} | COLLSCAN
        {b: 1, a: {$in: [1, 3]}} | COLLSCAN
        """);
    assertThat(engine.explain(query("{a: 5, t: 505}")).toString()).contains("\"isPartial\": true");
  }

  @Test
  void aHashedFieldServesEqualityOnly() {
    engine.createIndex("{key: {a: 'hashed', t: 1}}");
    assertPlans(
        """
        {a: 5} | FETCH < IXSCAN a_hashed_t_1
        {a: {$in: [1, null]}} | FETCH < IXSCAN a_hashed_t_1
        {a: {$gt: 5}} | COLLSCAN
        """);
    assertThat(keys(top(3, "{a: 5}", "{t: -1}"))).isEqualTo(3);
    assertThat(engine.plan(top(3, "{}", "{a: 1}"))).contains("SORT");
  }

  @Test
  void aWildcardIndexServesOnePathAtATime() {
    engine.createIndex("{key: {'$**': 1}, name: 'w'}");
    assertPlans(
        """
        {"d.e": {$gt: 990}} | FETCH < IXSCAN w
        {none: {$exists: true}} | FETCH < IXSCAN w
        {items: {$elemMatch: {k: 1}}} | FETCH < IXSCAN w
        {a: null} | COLLSCAN
        {a: {$ne: 1}} | COLLSCAN
        {d: {e: 1}} | COLLSCAN
        {"tags.0": 1} | FETCH < IXSCAN w
        {"tags.0": null} | COLLSCAN
        """);
    assertThat(keys(query("{a: 5, t: 15}"))).isEqualTo(1);
    assertThat(keys(top(3, "{t: {$gte: 0}}", "{t: -1}"))).isEqualTo(3);
    assertThat(engine.explain(query("{t: 5}")).toString())
        .contains("\"keyPattern\": {\"$_path\": 1, \"t\": 1}");
    failsWith(291, "hint", () -> engine.find(query("{a: null}").withHint(Value.of("w"))));
  }

  @Test
  void theFieldsBeforeAWildcardCanBeUsedAlone() {
    engine.insert("{_id: -1, a: 5}");
    engine.createIndex("{key: {a: 1, 'd.$**': 1}, name: 'w'}");
    assertThat(keys(query("{a: 5, 'd.e': 15}"))).isEqualTo(1);
    assertThat(engine.plan(query("{a: 5}"))).isEqualTo("FETCH < IXSCAN w");
    assertThat(engine.find("{a: 5}")).hasSize(101);
  }

  @Test
  void conditionsBesideAnOrArePushedIntoItsBranches() {
    engine.createIndex("{key: {a: 1, t: 1}}");
    engine.createIndex("{key: {a: 1, 'd.e': 1}}");
    FindRequest request = query("{a: 5, $or: [{t: 15}, {'d.e': {$gt: 980}}]}");
    assertThat(engine.plan(request)).isEqualTo("FETCH < OR");
    assertThat(keys(request)).isEqualTo(3);
  }

  @Test
  void sortedScansAreMerged() {
    engine.createIndex("{key: {a: 1, t: 1}}");
    engine.createIndex("{key: {tags: 1, t: -1}}");
    FindRequest listed = top(5, "{a: {$in: [1, 2, 3]}}", "{t: -1}");
    assertThat(engine.plan(listed)).isEqualTo("LIMIT < FETCH < SORT_MERGE");
    assertThat(keys(listed)).isEqualTo(7);
    assertThat(stat(engine.explain(listed), "totalDocsExamined")).isEqualTo(5);
    FindRequest either = top(5, "{$or: [{a: 1}, {tags: 20}]}", "{t: 1}");
    assertThat(engine.plan(either)).isEqualTo("LIMIT < FETCH < SORT_MERGE");
    assertThat(keys(either)).isLessThan(10);
  }

  @Test
  void aMergeDoesNotReturnWhatHasStoppedMatchingBetweenBatches() {
    engine.createIndex("{key: {a: 1, t: 1}}");
    QueryCursor cursor =
        engine
            .engine()
            .reads()
            .find(top(0, "{a: {$in: [1, 2]}}", "{t: 1}"), false, Operation.UNSTOPPABLE);
    cursor.fill(DocWriter.array(), new QueryCursor.Batch(1, 1 << 20), Operation.UNSTOPPABLE);
    cursor.detach();
    engine.update("{_id: 2}", "{$set: {a: 77}}", false, false);
    assertThat(engine.drain(cursor)).hasSize(198).noneMatch(each -> each.contains("\"a\": 77"));
  }

  @Test
  void aMergeTestsAWaitingKeyAgainWhoseDocumentHasChanged() {
    engine.createIndex("{key: {a: 1, t: 1}}");
    FindRequest request = top(0, "{a: {$in: [1, 2]}, t: {$type: 'int'}}", "{t: 1}");
    QueryCursor cursor = engine.engine().reads().find(request, false, Operation.UNSTOPPABLE);
    cursor.fill(DocWriter.array(), new QueryCursor.Batch(1, 1 << 20), Operation.UNSTOPPABLE);
    cursor.detach();
    engine.update("{_id: 2}", "{$set: {t: 2.0}}", false, false);
    assertThat(engine.drain(cursor)).hasSize(198);
  }

  @Test
  void oneElemMatchBoundsSeveralFieldsOfItsArray() {
    engine.createIndex("{key: {'items.k': 1, 'items.v': 1}}");
    assertThat(keys(query("{items: {$elemMatch: {k: 1, v: 1}}}"))).isEqualTo(25);
    assertThat(engine.find("{'items.k': 1, 'items.v': 9}")).hasSize(200);
  }

  @Test
  void skippedDocumentsAreReadOnlyToTestThem() {
    engine.createIndex("{key: {t: 1}}");
    FindRequest page = query("{t: {$gte: 100}}").withSort(Json.parse("{t: 1}")).withWindow(500, 2);
    assertThat(engine.find(page.withProjection(Json.parse("{a: 1}"))))
        .containsExactly("{\"_id\": 600, \"a\": 0}", "{\"_id\": 601, \"a\": 1}");
    assertThat(stat(engine.explain(page), "totalDocsExamined")).isEqualTo(2);
    FindRequest tested = query("{a: 1}").withSort(Json.parse("{t: 1}")).withWindow(50, 1);
    assertThat(engine.find(tested)).singleElement().asString().startsWith("{\"_id\": 501,");
  }

  @Test
  void distinctAndGroupJumpFromValueToValue() {
    engine.createIndex("{key: {a: 1, t: 1}}");
    engine.createIndex("{key: {tags: 1}}");
    for (String path : List.of("a", "tags")) {
      Doc explained =
          engine
              .engine()
              .reads()
              .explainDistinct(query("{}"), path, Verbosity.EXECUTION_STATS, Operation.UNSTOPPABLE);
      assertThat(explained.toString()).contains("DISTINCT_SCAN");
      assertThat(stat(explained, "totalKeysExamined")).isLessThan(40);
    }
    String latest = "[{$sort: {a: 1, t: 1}}, {$group: {_id: '$a', t: {$last: '$t'}}}]";
    assertThat(explain(latest).toString())
        .contains("DISTINCT_SCAN", "\"totalKeysExamined\": 12", "\"totalDocsExamined\": 0");
    assertThat(engine.aggregate(latest, Value.MISSING))
        .hasSize(10)
        .contains("{\"_id\": 3, \"t\": 993}");
    assertThat(explain("[{$group: {_id: '$a', n: {$sum: 1}}}]").toString())
        .doesNotContain("DISTINCT_SCAN");
  }

  @Test
  void aCountReadsKeysOnly() {
    engine.createIndex("{key: {a: 1, 'd.e': 1}}");
    engine.createIndex("{key: {tags: 1}}");
    for (String[] row :
        table(
            """
            {} | RECORD_STORE_FAST_COUNT
            {a: {$gt: 5}} | COUNT_SCAN
            {tags: 20} | COUNT_SCAN
            {a: {$gt: 5}, "d.e": {$mod: [2, 0]}} | IXSCAN
            {$or: [{a: 1}, {tags: 2}]} | OR
            """)) {
      Doc explained =
          engine
              .engine()
              .reads()
              .explain(query(row[0]), true, Verbosity.EXECUTION_STATS, Operation.UNSTOPPABLE);
      assertThat(explained.toString()).as(row[0]).contains("\"" + row[1] + "\"");
      assertThat(stat(explained, "totalDocsExamined")).as(row[0]).isZero();
    }
  }

  @Test
  void aComparisonInAnExpressionUsesAnIndex() {
    engine.createIndex("{key: {t: 1}}");
    engine.createIndex("{key: {tags: 1}}");
    assertPlans(
        """
        {$expr: {$and: [{$gt: ["$a", "$b"]}, {$gte: [5, "$t"]}]}} | FETCH < IXSCAN t_1
        {$expr: {$in: ["$_id", [1, 2]]}} | IDHACK _id_
        {$expr: {$gt: ["$tags", 1]}} | COLLSCAN
        {$expr: {$eq: ["$t", "$a"]}} | COLLSCAN
        """);
  }

  @Test
  void aTrialStopsAPlanThatFindsNothing() {
    engine.createIndex("{key: {a: 1}}");
    engine.createIndex("{key: {t: 1}}");
    Doc explained =
        engine
            .engine()
            .reads()
            .explain(
                query("{a: {$gte: 0}, t: {$lt: 3}, x: 1}"),
                false,
                Verbosity.ALL_PLANS_EXECUTION,
                Operation.UNSTOPPABLE);
    Doc trials = explained.get("executionStats").doc().get("allPlansExecution").doc();
    assertThat(trials.size()).isEqualTo(2);
    assertThat(trials.get("0").doc().get("totalKeysExamined").int32()).isEqualTo(3);
    assertThat(trials.get("1").doc().get("totalKeysExamined").int32()).isBetween(16, 20);
    assertThat(explained.toString()).contains("\"[0, inf.0]\"", "\"[-inf.0, 3)\"");
  }

  @Test
  void aHugeOrIsPlannedAndAnswered() {
    engine.createIndex("{key: {t: 1}}");
    String branches =
        IntStream.range(0, 20_000)
            .mapToObj(i -> "{t: " + i * 2 + "}")
            .collect(Collectors.joining(", "));
    assertThat(engine.find(top(3, "{b: 0, $or: [" + branches + "]}", "{t: -1}")))
        .hasSize(3)
        .first()
        .asString()
        .contains("994");
    String beside =
        IntStream.range(0, 20_000).mapToObj(i -> "f" + i + ": 1").collect(Collectors.joining(", "));
    assertThat(engine.find("{" + beside + ", $or: [" + branches + "]}")).isEmpty();
  }

  @Test
  void notablescanRefusesOnlyFilteredScans() {
    FindRequest.Options noScan = new FindRequest.Options(true, false, false, 1 << 20);
    assertThat(engine.find(FindRequest.of(TestEngine.COLL, Doc.EMPTY, noScan))).hasSize(1000);
    FindRequest filtered = FindRequest.of(TestEngine.COLL, Json.parse("{a: 1}"), noScan);
    failsWith(291, "scan", () -> engine.find(filtered));
    failsWith(
        291,
        "natural",
        () -> engine.find(filtered.withHint(Value.of(Json.parse("{$natural: 1}")))));
  }
}
