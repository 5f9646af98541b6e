// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.request.Verbosity;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AggregationsTest {
  private final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    List<Doc> documents = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      documents.add(Json.parse("{_id: %d, a: %d, b: %d}".formatted(i, i % 30, i % 4)));
    }
    engine.insert(documents);
    engine.createIndex("{key: {a: 1, b: 1}}");
  }

  private static AggregateRequest request(String pipeline) {
    return new AggregateRequest(
        TestEngine.COLL,
        Json.parse("{p: " + pipeline + "}").get("p"),
        Value.MISSING,
        Doc.EMPTY,
        TestEngine.query("{}").options());
  }

  private List<String> run(String pipeline) {
    return engine.drain(begin(pipeline));
  }

  private Doc explain(String pipeline) {
    return engine
        .engine()
        .reads()
        .explain(request(pipeline), Verbosity.EXECUTION_STATS, Operation.UNSTOPPABLE);
  }

  @Test
  void aPipelineThatIsAFindIsExplainedAsOne() {
    Doc explained = explain("[{$match: {a: 7}}, {$sort: {b: 1}}, {$limit: 3}]");
    assertThat(explained.get("queryPlanner").doc().get("winningPlan").doc().toString())
        .contains("IXSCAN", "a_1_b_1")
        .doesNotContain("SORT");
    assertThat(run("[{$match: {a: 7}}, {$sort: {b: 1}}, {$limit: 3}]")).hasSize(3);
  }

  @Test
  void aGroupingOfIndexedFieldsReadsNoDocument() {
    String pipeline = "[{$match: {a: {$lt: 2}}}, {$group: {_id: '$a', n: {$sum: '$b'}}}]";
    assertThat(run(pipeline))
        .containsExactlyInAnyOrder("{\"_id\": 0, \"n\": 10}", "{\"_id\": 1, \"n\": 20}");
    Doc stages = explain(pipeline).get("stages").doc();
    Doc cursor = stages.get("0").doc().get("$cursor").doc();
    assertThat(cursor.get("executionStats").doc().get("totalDocsExamined").int32()).isZero();
    assertThat(cursor.get("executionStats").doc().get("nReturned").int32()).isEqualTo(20);
    assertThat(stages.get("1").doc().get("nReturned").int32()).isEqualTo(2);
  }

  /** As the paginating partitioners of Spark ask for the end of a partition. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {$project: {_id: 1}}, {$sort: {_id: 1}}, {$skip: 50}, {$limit: 1} | {"_id": 50}
          {$sort: {_id: 1}}, {$skip: 50}, {$limit: 1}, {$project: {_id: 1}} | {"_id": 50}
          {$match: {_id: {$gte: 50}}}, {$project: {_id: 1}}, {$sort: {_id: 1}}, {$skip: 50}, {$limit: 1} | {"_id": 100}
          {$match: {_id: {$gte: 249}}}, {$project: {_id: 1}}, {$sort: {_id: 1}}, {$skip: 50} | {"_id": 299}
          {$unset: "b"}, {$project: {_id: 1}}, {$sort: {_id: -1}}, {$skip: 50}, {$limit: 1} | {"_id": 249}
          {$match: {a: {$gte: 5}}}, {$project: {a: 1, _id: 0}}, {$sort: {a: 1}}, {$skip: 50}, {$limit: 1} | {"a": 10}
          """)
  void aPageReadsOnlyItsKeys(String stages, String last) {
    assertThat(run("[" + stages + "]")).containsExactly(last);
    Doc explained = explain("[" + stages + "]").get("stages").doc();
    assertThat(explained.toString()).doesNotContain("SORT", "$sort");
    Doc work = explained.get("0").doc().get("$cursor").doc().get("executionStats").doc();
    assertThat(work.get("totalKeysExamined").int32()).isEqualTo(51);
    assertThat(work.get("totalDocsExamined").int32()).isZero();
  }

  /** What one request is told for the log and the profiler. */
  private static final class Figures implements Operation {
    private Object plan;
    private long keys;
    private long documents;

    @Override
    public void checkForInterrupt() {}

    @Override
    public void plan(Object chosen) {
      plan = chosen;
    }

    @Override
    public void examined(long moreKeys, long moreDocuments) {
      keys += moreKeys;
      documents += moreDocuments;
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {$match: {_id: {$gte: 294}}} | IXSCAN {"_id": 1} 4 4, IXSCAN {"_id": 1} 2 2
          {$group: {_id: {$mod: ["$a", 5]}, d: {$first: "$$ROOT"}}} | COLLSCAN 0 300, COLLSCAN 0 0
          {$lookup: {from: "%s", localField: "a", foreignField: "_id", as: "j"}}, {$count: "n"} | COLLSCAN 300 600
          """)
  void eachBatchReportsThePlanAndItsOwnWork(String stages, String expected) {
    List<String> batches = new ArrayList<>();
    try (QueryCursor cursor = begin("[" + stages.formatted(TestEngine.COLL.collection()) + "]")) {
      while (!cursor.isExhausted()) {
        Figures told = new Figures();
        cursor.fill(DocWriter.array(), new QueryCursor.Batch(4, 1 << 20), told);
        cursor.detach();
        batches.add(told.plan + " " + told.keys + " " + told.documents);
      }
    }
    assertThat(String.join(", ", batches)).isEqualTo(expected);
  }

  @Test
  void aCountReadsNoDocumentAtAll() {
    assertThat(run("[{$match: {a: {$gte: 28}}}, {$count: 'n'}]")).containsExactly("{\"n\": 20}");
    assertThat(run("[{$group: {_id: null, n: {$sum: 1}}}]"))
        .containsExactly("{\"_id\": null, \"n\": 300}");
  }

  @Test
  void otherCollectionsOfTheDatabaseAreJoined() {
    engine.insertInto(
        new Namespace("test", "names"), "{_id: 1, name: 'one'}", "{_id: 2, name: 'two'}");
    assertThat(
            run(
                "[{$match: {_id: {$lt: 3}}}, {$lookup: {from: 'names', localField: '_id',"
                    + " foreignField: '_id', as: 'n'}}, {$project: {name: '$n.name'}}]"))
        .containsExactly(
            "{\"_id\": 0, \"name\": []}",
            "{\"_id\": 1, \"name\": [\"one\"]}",
            "{\"_id\": 2, \"name\": [\"two\"]}");
    assertThat(run("[{$unionWith: 'names'}, {$match: {name: {$exists: true}}}]")).hasSize(2);
    assertThat(run("[{$unionWith: 'nowhere'}, {$count: 'n'}]")).containsExactly("{\"n\": 300}");
  }

  @Test
  void joinedCollectionsAreReadAtOnePointInTime() {
    Namespace later = new Namespace("test", "later");
    engine.insertInto(later, "{_id: 1}");
    QueryCursor union = begin("[{$unionWith: 'later'}, {$count: 'n'}]");
    QueryCursor lookup =
        begin(
            "[{$lookup: {from: 'later', localField: '_id', foreignField: '_id', as: 'l'}},"
                + " {$unwind: '$l'}, {$count: 'n'}]");
    QueryCursor nextBatch = begin("[{$unionWith: 'later'}, {$count: 'n'}]");
    nextBatch.detach();
    engine.insertInto(later, "{_id: 2}");
    assertThat(engine.drain(union)).containsExactly("{\"n\": 301}");
    assertThat(engine.drain(lookup)).containsExactly("{\"n\": 1}");
    assertThat(engine.drain(nextBatch)).containsExactly("{\"n\": 302}");
  }

  private QueryCursor begin(String pipeline) {
    return engine.engine().reads().aggregate(request(pipeline), Operation.UNSTOPPABLE);
  }

  @Test
  void aCollectionThatDoesNotExistHasNoRows() {
    engine.drop();
    assertThat(run("[{$match: {a: 1}}]")).isEmpty();
    assertThat(run("[{$count: 'n'}]")).isEmpty();
    assertThat(explain("[{$match: {a: 1}}]").toString()).contains("EOF");
  }

  @Test
  void documentsStandInThePipelineItself() {
    AggregateRequest nowhere =
        new AggregateRequest(
            new Namespace("test", AggregateRequest.NO_COLLECTION),
            Json.parse("{p: [{$documents: [{x: 2}, {x: 5}]}, {$set: {y: {$add: ['$x', 1]}}}]}")
                .get("p"),
            Value.MISSING,
            Doc.EMPTY,
            TestEngine.query("{}").options());
    assertThat(engine.drain(engine.engine().reads().aggregate(nowhere, Operation.UNSTOPPABLE)))
        .containsExactly("{\"x\": 2, \"y\": 3}", "{\"x\": 5, \"y\": 6}");
    assertThatThrownBy(() -> run("[{$documents: [{x: 1}]}]"))
        .isInstanceOfSatisfying(
            TapdbException.class,
            refused -> assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_NAMESPACE));
  }

  @Test
  void anUpdateMayBeAPipeline() {
    UpdateStatement statement =
        new UpdateStatement(
            TestEngine.query("{_id: 7}"),
            Json.parse("{p: [{$set: {c: {$add: ['$a', '$b']}}}, {$unset: 'b'}]}").get("p"),
            List.of(),
            false,
            false);
    UpdateResult result = engine.update(statement);
    assertThat(result.modified()).isEqualTo(1);
    assertThat(engine.find("{_id: 7}")).containsExactly("{\"_id\": 7, \"a\": 7, \"c\": 10}");
    assertThat(engine.problems()).isEmpty();
    UpdateStatement grouping =
        new UpdateStatement(
            TestEngine.query("{_id: 7}"),
            Json.parse("{p: [{$group: {_id: null}}]}").get("p"),
            List.of(),
            false,
            false);
    assertThatThrownBy(() -> engine.update(grouping))
        .hasMessage("$group is not allowed to be used within an update");
  }

  @Test
  void aWindowTakesItsOrderFromAnIndex() {
    String pipeline =
        "[{$setWindowFields: {partitionBy: '$a', sortBy: {b: 1}, output: {r: {$rank: {}}}}},"
            + " {$group: {_id: '$r', n: {$sum: 1}}}]";
    assertThat(run(pipeline))
        .containsExactlyInAnyOrder("{\"_id\": 1, \"n\": 150}", "{\"_id\": 6, \"n\": 150}");
    Doc stages = explain(pipeline).get("stages").doc();
    assertThat(
            stages
                .get("0")
                .doc()
                .get("$cursor")
                .doc()
                .get("queryPlanner")
                .doc()
                .get("winningPlan")
                .toString())
        .contains("a_1_b_1")
        .doesNotContain("SORT");
    assertThat(stages.get("1").doc().firstName()).isEqualTo("$_internalSetWindowFields");
    assertThat(stages.get("1").doc().get("nReturned").int32()).isEqualTo(300);
  }
}
