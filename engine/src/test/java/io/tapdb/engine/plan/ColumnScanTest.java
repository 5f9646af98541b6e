// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.engine.store.StoreSettings;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a scan uses columns, and what that saves. The cache of the engine has ranges of 64 ids. */
class ColumnScanTest {
  private static final int DOCUMENTS = 1000;
  private static final String SUMS =
      "[{$match: {n: {$lt: 500}}}, {$group: {_id: '$s', sum: {$sum: '$n'}}}]";

  private final TestEngine engine =
      new TestEngine(new StoreSettings(1 << 24, 1 << 26, 1 << 24, 1 << 20, 1000), Runnable::run);
  private FindRequest.Options options = TestEngine.query("{}").options().withColumns(true);

  @BeforeEach
  void load() {
    engine.insert(
        IntStream.range(0, DOCUMENTS)
            .mapToObj(
                id -> "{_id: %d, n: %d, s: 's%d', items: [{v: %d}]}".formatted(id, id, id % 7, id))
            .toArray(String[]::new));
    engine.flushAll();
  }

  /** The step of the scan in the explanation of a run. */
  private Doc scan(String stages) {
    AggregateRequest request =
        new AggregateRequest(
            TestEngine.COLL,
            Json.parse("{p: " + stages + "}").get("p"),
            Value.MISSING,
            Doc.EMPTY,
            options);
    Doc all =
        engine.engine().reads().explain(request, Verbosity.EXECUTION_STATS, Operation.UNSTOPPABLE);
    Doc cursor =
        all.has("stages")
            ? all.get("stages").doc().documents().getFirst().get("$cursor").doc()
            : all;
    Doc step = FieldPath.of("executionStats.executionStages").valueIn(cursor).doc();
    while (step.has("inputStage")) {
      step = step.get("inputStage").doc();
    }
    return step;
  }

  private Doc columns(String stages) {
    return scan(stages).get("columns").doc();
  }

  private Doc thirdRun(String stages) {
    scan(stages);
    scan(stages);
    return columns(stages);
  }

  private static int number(Doc in, String name) {
    return in.get(name).int32();
  }

  @Test
  void secondScanBuildsColumnsAndThirdReadsNoDocument() {
    Doc first = scan(SUMS);
    assertThat(first.get("columns").doc().get("reason").string()).contains("no long scan");
    assertThat(number(columns(SUMS), "rangesBuilt")).isEqualTo(16);

    Doc third = scan(SUMS);

    assertThat(third.get("columns").toString())
        .isEqualTo(
            Json.parse(
                    "{used: true, batchStages: ['$group'], ranges: 16, rangesBuilt: 0, docsNotInColumns: 0, docsFetched: 0, threads: 1}")
                .toString());
    assertThat(List.of(number(third, "docsExamined"), number(third, "nReturned")))
        .containsExactly(DOCUMENTS, 500);
    assertThat(engine.cache().statistics().get("columnBytes")).isEqualTo(2 * 16 * 4096);
  }

  @Test
  void firstRunMakesNoColumnsOfFieldsThatOthersHaveRead() {
    scan("[{$group: {_id: '$n'}}]");
    scan("[{$group: {_id: '$s'}}]");
    scan("[{$group: {_id: '$s', top: {$max: '$n'}}}]");

    assertThat(columns(SUMS).get("reason").string()).contains("no long scan");
    assertThat(engine.cache().statistics().get("columnsBuilt")).isZero();
  }

  @Test
  void runWithOtherConstantsIsARepetition() {
    scan(SUMS);

    assertThat(number(columns(SUMS.replace("500", "900")), "rangesBuilt")).isEqualTo(16);
  }

  @Test
  void firstRunReadsTheColumnsThatOthersHaveMade() {
    thirdRun(SUMS);

    Doc columns = columns("[{$group: {_id: '$s'}}]");

    assertThat(List.of(number(columns, "ranges"), number(columns, "docsNotInColumns")))
        .containsExactly(16, 0);
  }

  @Test
  void onlyChangedRecordsAreReadUntilTheirRangeIsRebuilt() {
    thirdRun(SUMS);
    engine.update("{_id: {$in: [3, 4, 5, 700]}}", "{$inc: {n: 1}}", true, false);
    assertThat(number(columns(SUMS), "docsNotInColumns")).isEqualTo(4);
    engine.flushAll();
    assertThat(number(columns(SUMS), "docsNotInColumns")).isEqualTo(4);

    IntStream.range(0, 200).forEach(run -> scan(SUMS));

    assertThat(number(columns(SUMS), "docsNotInColumns")).isZero();
  }

  @Test
  void sortWithALimitFetchesFewDocuments() {
    assertThat(number(thirdRun("[{$sort: {n: 1}}, {$limit: 3}]"), "docsFetched")).isEqualTo(3);
    assertThat(number(thirdRun("[{$sort: {n: -1}}, {$limit: 3}]"), "docsFetched"))
        .isEqualTo(3 * 16);
  }

  @Test
  void batchesPassThroughStages() {
    Doc columns =
        thirdRun(
            "[{$unwind: '$items'}, {$set: {twice: {$multiply: ['$items.v', 2]}}}, {$match: {twice: {$gt: 9}}}, {$count: 'n'}]");

    assertThat(columns.get("batchStages").doc().values(Value::string))
        .containsExactly("$unwind", "$addFields", "$match", "$group");
    assertThat(number(columns, "docsFetched")).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      [{$project: {n: 1}}] | needs all rows
      [{$group: {_id: null, all: {$push: "$$ROOT"}}}] | needs all rows
      [{$match: {$sampleRate: 0.5}}] | chance
      [{$match: {n: {$gt: 5}}}, {$limit: 3}] | short
      """)
  void explainSaysWhyNot(String stages, String reason) {
    assertThat(thirdRun(stages).get("reason").string()).contains(reason);
    assertThat(engine.cache().statistics().get("columnsBuilt")).isZero();
  }

  @Test
  void switchedOffItKeepsNoColumns() {
    options = options.withColumns(false);

    assertThat(thirdRun(SUMS).get("reason").string()).contains("columnCache");
    assertThat(engine.cache().statistics().get("columnBytes")).isZero();
  }

  @Test
  void columnsGoWithTheirCollection() {
    thirdRun(SUMS);
    engine.drop();
    engine.flushAll();

    assertThat(engine.cache().statistics().get("columnBytes")).isZero();
  }

  @Test
  void expressionWithManyOperandsIsLeftToTheRows() {
    String operands = String.join(", ", Collections.nCopies(70_000, "'$absent'"));

    assertThat(thirdRun("[{$group: {_id: {$add: [" + operands + "]}}}]").get("reason").string())
        .contains("for their size");
  }

  @Test
  void deletedStretchIsPassedOver() {
    engine.delete("{_id: {$gte: 100, $lt: 900}}", true);
    engine.flushAll();

    assertThat(number(thirdRun(SUMS), "ranges")).isEqualTo(5);
    assertThat(number(scan(SUMS), "docsExamined")).isEqualTo(200);
  }
}
