// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.Verbosity;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How much of the other collection each form of {@code $lookup} reads. */
class JoinsTest {
  private static final int ROWS = 300;

  private static final List<String> FORMS =
      List.of(
          "localField: 'ref', foreignField: 'key'",
          "localField: 'ref', foreignField: 'key', pipeline: [{$match: {kind: 1}}]",
          "let: {r: '$ref'}, pipeline: [{$match: {kind: 1, $expr: {$eq: ['$key', '$$r']}}}]",
          "let: {r: ['$ref']}, pipeline: [{$match: {$expr: {$and: [{$in: ['$key', '$$r']}]}}}]");

  private final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    engine.insert(
        IntStream.range(0, ROWS)
            .mapToObj(
                i ->
                    Json.parse(
                        "{_id: %d, kind: 1, key: 'k%d', ref: 'k%d'}".formatted(i, i, ROWS - 1 - i)))
            .toList());
  }

  private static String lookup(String form) {
    return "[{$lookup: {from: 'c', as: 'j', " + form + "}}]";
  }

  private Doc statistics(AggregateRequest request) {
    Doc explained =
        engine.engine().reads().explain(request, Verbosity.EXECUTION_STATS, Operation.UNSTOPPABLE);
    return explained.get("stages").doc().get("1").doc();
  }

  private Doc statistics(String pipeline) {
    return statistics(TestEngine.pipeline(pipeline, Value.MISSING));
  }

  private static void assertJoined(List<String> rows) {
    assertThat(rows).hasSize(ROWS);
    for (String text : rows) {
      Doc row = Json.parse(text);
      Doc joined = row.get("j").doc();
      assertThat(joined.size()).isEqualTo(1);
      assertThat(joined.get("0").doc().get("key").string()).isEqualTo(row.get("ref").string());
    }
  }

  @Test
  void everyFormUsesTheIndexOfTheForeignField() {
    engine.createIndex("{key: {key: 1}}");
    for (String form : FORMS) {
      assertThat(statistics(lookup(form)).toString())
          .contains("\"totalDocsExamined\": " + ROWS, "\"collectionScans\": 0", "[\"key_1\"]");
      assertJoined(engine.aggregate(lookup(form), Value.MISSING));
    }
  }

  @Test
  void withoutAnIndexTheCollectionIsHashedOnce() {
    for (String form : FORMS) {
      Doc read = statistics(lookup(form));
      assertThat(read.get("collectionScans").int32()).as(form).isEqualTo(2);
      assertThat(read.get("totalDocsExamined").int32()).as(form).isLessThanOrEqualTo(3 * ROWS);
      assertJoined(engine.aggregate(lookup(form), Value.MISSING));
    }
  }

  @Test
  void anIndexThatServesOnlyTheSortOrAConstantIsGivenUp() {
    engine.createIndex("{key: {kind: 1}}");
    for (String stage : List.of("{$match: {kind: 1}}", "{$sort: {_id: -1}}")) {
      String pipeline = lookup("localField: 'ref', foreignField: 'key', pipeline: [" + stage + "]");
      assertThat(statistics(pipeline).get("totalDocsExamined").int32())
          .as(stage)
          .isLessThan(5 * ROWS);
      assertJoined(engine.aggregate(pipeline, Value.MISSING));
    }
  }

  @Test
  void theFirstLookupThatASparseIndexCannotServeBuildsTheTable() {
    engine.createIndex("{key: {key: 1}, sparse: true}");
    engine.update("{_id: {$in: [5, 6, 7]}}", "{$unset: {ref: 1}}", true, false);

    assertThat(statistics(lookup(FORMS.getFirst())).get("collectionScans").int32()).isEqualTo(1);
  }

  @Test
  void scansThatEndAtALaterLimitBuildNoTable() {
    String form =
        "localField: 'key', foreignField: 'key', pipeline: [{$unwind: '$kind'}, {$limit: 1}]";
    String pipeline = "[{$limit: 5}, {$lookup: {from: 'c', as: 'j', " + form + "}}]";

    assertThat(statistics(pipeline).get("totalDocsExamined").int32()).isLessThan(ROWS);
  }

  @Test
  void anotherIndexCompetesWithAListOfIdsInEachLookup() {
    engine.createIndex("{key: {key: 1}}");
    String ids = IntStream.range(0, 20).boxed().toList().toString();
    String form =
        "localField: 'ref', foreignField: 'key', pipeline: [{$match: {_id: {$in: " + ids + "}}}]";

    assertThat(statistics(lookup(form)).get("totalDocsExamined").int32()).isLessThan(2 * ROWS);
  }

  @Test
  void aCollectionThatIsTooLargeToHashIsScanned() {
    AggregateRequest plain = TestEngine.pipeline(lookup(FORMS.getFirst()), Value.MISSING);
    AggregateRequest tight =
        new AggregateRequest(
            plain.namespace(),
            plain.pipeline(),
            plain.hint(),
            plain.let(),
            new FindRequest.Options(true, false, true, 1000));
    assertThat(statistics(tight).get("collectionScans").int32()).isGreaterThanOrEqualTo(ROWS);
    assertJoined(engine.drain(engine.engine().reads().aggregate(tight, Operation.UNSTOPPABLE)));
  }

  @Test
  void aLaterBatchSeesWhatWasWrittenMeanwhile() {
    AggregateRequest request = TestEngine.pipeline(lookup(FORMS.getFirst()), Value.MISSING);
    QueryCursor cursor = engine.engine().reads().aggregate(request, Operation.UNSTOPPABLE);
    cursor.fill(DocWriter.array(), new QueryCursor.Batch(10, 1 << 20), Operation.UNSTOPPABLE);
    cursor.detach();
    engine.update("{_id: 5}", "{$set: {key: 'k0'}}", false, false);
    assertThat(Json.parse(engine.drain(cursor).getLast()).get("j").doc().size()).isEqualTo(2);
  }

  @Test
  void aPipelineThatDoesNotDependOnTheRowRunsOnce() {
    assertThat(statistics(lookup("pipeline: [{$count: 'n'}]")).get("collectionScans").int32())
        .isEqualTo(1);
    assertThat(
            statistics(lookup("pipeline: [{$sample: {size: 1}}]")).get("totalDocsExamined").int32())
        .isEqualTo(ROWS);
  }

  @Test
  void anUnwoundJoinMayExceedTheSizeOfADocument() {
    String large = "let: {r: '$ref'}, pipeline: [{$set: {pad: '" + "x".repeat(1 << 19) + "'}}]";
    String pipeline =
        "[{$limit: 1}, {$lookup: {from: 'c', as: 'j', "
            + large
            + "}}, {$unwind: '$j'}, {$count: 'n'}]";
    assertThat(engine.aggregate(pipeline, Value.MISSING)).containsExactly("{\"n\": " + ROWS + "}");
  }
}
