// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.Writes;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that exceed their time limit or their memory limit. */
class InterruptionTest {
  private final TestEngine engine = new TestEngine();

  @BeforeEach
  void fill() {
    engine.insert(
        IntStream.range(0, 3000)
            .mapToObj(i -> Json.parse("{_id: %d, a: %d, b: %d}".formatted(i, i % 50, i)))
            .toList());
    engine.createIndex("{key: {a: 1}}");
  }

  /** An operation whose time limit expires after that many checks. */
  private static Operation lasting(int checks) {
    int[] left = {checks};
    return () -> {
      if (left[0]-- <= 0) {
        throw new TapdbException(ErrorCode.MAX_TIME_MS_EXPIRED, "operation exceeded time limit");
      }
    };
  }

  private static AggregateRequest pipeline(String stages) {
    return new AggregateRequest(
        TestEngine.COLL,
        Json.parse("{p: " + stages + "}").get("p"),
        Value.MISSING,
        Doc.EMPTY,
        TestEngine.query("{}").options());
  }

  private void readAll(QueryCursor cursor, Operation operation) {
    try (cursor) {
      cursor.fill(DocWriter.array(), new QueryCursor.Batch(100_000, 1 << 24), operation);
    }
  }

  @Test
  void everyLongReadAsksWhetherToGoOn() {
    for (String filter :
        List.of("{b: -1}", "{a: {$gte: 0}, b: -1}", "{$or: [{a: 1}, {a: {$gt: 1}}]}")) {
      FindRequest request = TestEngine.query(filter);
      FindRequest sorted = request.withSort(Json.parse("{b: -1}"));
      for (FindRequest each : List.of(request, sorted)) {
        failsWith(
            50,
            "find " + filter + each.sort(),
            () -> readAll(engine.engine().reads().find(each, false, lasting(3)), lasting(3)));
      }
      failsWith(50, "count " + filter, () -> engine.engine().reads().count(request, lasting(3)));
      failsWith(
          50,
          "distinct " + filter,
          () -> engine.engine().reads().distinct(request, "b", lasting(3)));
    }
    for (String stages :
        List.of(
            "[{$group: {_id: '$b'}}]",
            "[{$match: {b: -1}}]",
            "[{$sort: {b: -1}}]",
            "[{$project: {x: '$b'}}, {$match: {x: -1}}]",
            "[{$unwind: '$b'}, {$count: 'n'}]",
            "[{$lookup: {from: 'c', localField: 'x', foreignField: 'y', as: 'l'}}]")) {
      failsWith(
          50,
          stages,
          () ->
              readAll(engine.engine().reads().aggregate(pipeline(stages), lasting(3)), lasting(3)));
    }
  }

  @Test
  void theParsingOfADefinitionCanBeStopped() {
    String costly = "{$expr: {$size: {$range: [0, 100000]}}}";
    Namespace name = new Namespace(TestEngine.COLL.database(), "defined");
    for (String options :
        List.of(
            "{validator: " + costly + "}", "{viewOn: 'c', pipeline: [{$match: " + costly + "}]}")) {
      failsWith(
          50,
          options,
          () -> engine.engine().catalogChanges().tryCreate(name, Json.parse(options), lasting(0)));
    }
  }

  @Test
  void aWriteOfManyThatIsStoppedKeepsWhatItHasDone() {
    List<RuntimeException> failures = new ArrayList<>();
    engine
        .engine()
        .writes()
        .update(
            new UpdateStatement(
                TestEngine.query("{b: {$gte: 0}}"),
                Value.of(Json.parse("{$set: {done: true}}")),
                List.of(),
                true,
                false),
            new Writes.Call(lasting(15), false),
            new WriteListener<>() {
              @Override
              public void committed(UpdateResult result, OpTime at) {
                throw new AssertionError("went on: " + result);
              }

              @Override
              public void failed(RuntimeException failure) {
                failures.add(failure);
              }
            });
    assertThat(failures)
        .singleElement()
        .satisfies(
            failure ->
                assertThat(((TapdbException) failure).code())
                    .isEqualTo(ErrorCode.MAX_TIME_MS_EXPIRED));
    int done = engine.find("{done: true}").size();
    assertThat(done).isBetween(500, 2500);
    assertThat(done % 500).isZero();
    assertThat(engine.problems()).isEmpty();
  }

  @Test
  void aSortOverItsMemoryIsRefusedUnlessAnIndexGivesTheOrder() {
    FindRequest.Options small = new FindRequest.Options(false, false, true, 20_000);
    FindRequest.Options roomy = new FindRequest.Options(false, false, true, 2_000_000);
    FindRequest refused =
        FindRequest.of(TestEngine.COLL, Doc.EMPTY, small).withSort(Json.parse("{b: -1}"));
    assertThat(failsWith(292, "sort", () -> engine.find(refused))).contains("20000 bytes");
    // a few rows fit into the memory limit
    assertThat(engine.find(refused.withWindow(10, 5)))
        .first()
        .isEqualTo(Json.parse("{_id: 2989, a: 39, b: 2989}").toString());
    List<String> sorted =
        engine.find(
            FindRequest.of(TestEngine.COLL, Doc.EMPTY, roomy).withSort(Json.parse("{b: -1}")));
    assertThat(sorted).hasSize(3000).first().asString().contains("2999");
    // an index needs no memory
    engine.createIndex("{key: {b: 1}}");
    assertThat(engine.find(refused)).isEqualTo(sorted);
  }
}
