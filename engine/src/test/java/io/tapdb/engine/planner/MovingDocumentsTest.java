// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.engine.planner.DisturbedCursor.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.ExaminedWork;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.Writes;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a query returns while updates move documents among the keys that it reads. */
class MovingDocumentsTest {
  private TestEngine engine;

  /** Of 400 documents, the first 60 have {@code x: 1}. */
  private void fill(String... keys) {
    engine = new TestEngine();
    engine.insert(
        IntStream.range(0, 400)
            .mapToObj(
                i ->
                    "{_id: %1$d, state: 5, due: %1$d, x: %2$d, at: [%1$d, 0], words: '%3$s one two', n: 0}"
                        .formatted(i, i < 60 ? 1 : 0, i < 60 ? "due" : "paid"))
            .map(Json::parse)
            .toList());
    Stream.of(keys).forEach(key -> engine.createIndex("{key: " + key + "}"));
  }

  private static List<Integer> upTo(int end) {
    return IntStream.range(0, end).boxed().toList();
  }

  private QueryCursor open(FindRequest request, Operation operation) {
    return engine.engine().reads().find(request, false, operation);
  }

  private QueryCursor aggregate(String stages, Operation operation) {
    return engine.engine().reads().aggregate(TestEngine.pipeline(stages, Value.MISSING), operation);
  }

  private List<Doc> read(FindRequest request, Consumer<List<Doc>> between) {
    return read(open(request, Operation.UNSTOPPABLE), between);
  }

  private static List<Doc> read(QueryCursor cursor, Consumer<List<Doc>> between) {
    return DisturbedCursor.read(cursor, () -> 10, Operation.UNSTOPPABLE, between);
  }

  private Consumer<List<Doc>> updatingEach(String update) {
    return batch ->
        engine.update("{_id: {$in: " + numbers(batch, "_id") + "}}", update, true, false);
  }

  /** Changes the documents 40 to 49 the first time, and lets the store forget what it can. */
  private Runnable updatingOnce(String update) {
    AtomicBoolean done = new AtomicBoolean();
    return () -> {
      if (!done.getAndSet(true)) {
        engine.update("{_id: {$gte: 40, $lt: 50}}", update, true, false);
        engine.flushAll();
        engine.advanceClock(3_600_000);
        engine.flushAll();
      }
    };
  }

  private Consumer<List<Doc>> afterFirstBatch(String update) {
    Runnable once = updatingOnce(update);
    return batch -> once.run();
  }

  @Test
  void aLoopThatMovesItsDocumentsAheadMeetsEachOnce() {
    String cases =
        """
        {state: 1, due: 1} | {due: {$lt: 60}}                   | {}         | {$inc: {state: 1}}
        {state: 1, due: 1} | {due: {$lt: 60}}                   | {state: 1} | {$inc: {state: 1}}
        {x: 1, due: 1}     | {x: 1}                             | {due: 1}   | {$inc: {due: 99}}
        {x: 1, due: 1}     | {x: 1}                             | {due: -1}  | {$inc: {due: -99}}
        {x: 1, due: 1}     | {x: {$in: [1, 2]}}                 | {due: 1}   | {$inc: {due: 99}}
        {x: 1}             | {$expr: {$gt: ['$x', 0]}}          | {}         | {$inc: {x: 1}}
        {x: 1}             | {x: {$gt: 0}}                      | {}         | {$set: {x: [1, 2]}}
        {'$**': 1}         | {x: {$gt: 0}}                      | {}         | {$inc: {x: 1}}
        {x: 'hashed'}      | {x: {$in: [1, 2, 3, 4]}}           | {}         | {$inc: {x: 1}}
        """;
    for (String[] row : table(cases)) {
      fill(row[0]);
      FindRequest request = TestEngine.query(row[1]).withSort(Json.parse(row[2]));
      assertThat(engine.plan(request)).as(row[1]).doesNotContain("COLLSCAN");
      assertThat(numbers(read(request, updatingEach(row[3])), "_id"))
          .as(String.join(" ", row))
          .containsExactlyInAnyOrderElementsOf(upTo(60));
    }
  }

  @Test
  void aHintedIndexAndASearchByDistanceKeepTheirOrderAndRepeatNothing() {
    fill("{due: 1}");
    engine.createIndex("{key: {at: '2d'}, min: -1000, max: 1000}");
    FindRequest hinted = TestEngine.query("{x: 1}").withHint(Value.of("due_1"));
    assertThat(numbers(read(hinted, updatingEach("{$inc: {due: 70}}")), "_id")).isEqualTo(upTo(60));
    FindRequest near = TestEngine.query("{at: {$near: [0, 0]}, x: 1}");
    assertThat(numbers(read(near, updatingEach("{$set: {'at.0': 900}}")), "_id"))
        .isEqualTo(upTo(60));
  }

  @Test
  void aCursorWithoutASortReturnsTheDocumentsThatMovedBehindIt() {
    String cases =
        """
        {due: {$lt: 60}}                                    | {}               | {$set: {state: 1}}
        {due: {$lt: 60}}                                    | {_id: 1, due: 1} | {$set: {state: 1}}
        {$expr: {$lt: ['$due', 60]}}                        | {}               | {$set: {due: -1}}
        {state: {$in: [1, 5]}, due: {$lt: 90}, x: 1}        | {}               | {$set: {state: 1}}
        {$or: [{n: 1}, {state: 5, due: {$lt: 60}}]}         | {}               | {$set: {n: 1, state: 6}}
        """;
    for (String[] row : table(cases)) {
      fill("{state: 1, due: 1, _id: 1}", "{n: 1}");
      FindRequest request = TestEngine.query(row[0]).withProjection(Json.parse(row[1]));
      assertThat(engine.plan(request)).as(row[0]).doesNotContain("COLLSCAN");
      assertThat(numbers(read(request, afterFirstBatch(row[2])), "_id"))
          .as(String.join(" ", row))
          .containsExactlyInAnyOrderElementsOf(upTo(60));
    }
  }

  @Test
  void aDocumentThatChangesItsBranchByAFieldWithoutIndexIsReturned() {
    fill("{due: 1}", "{x: 1}");
    FindRequest request =
        TestEngine.query("{$or: [{due: {$gte: 40, $lt: 50}, n: 1}, {x: 1, n: 0}]}");
    assertThat(engine.plan(request)).contains("OR");
    assertThat(numbers(read(request, afterFirstBatch("{$set: {n: 1}}")), "_id"))
        .containsExactlyInAnyOrderElementsOf(upTo(60));
  }

  @Test
  void aMissedDocumentIsTestedAgainWhenItsTurnComes() {
    fill("{state: 1, due: 1}");
    Consumer<List<Doc>> between =
        batch -> {
          if (numbers(batch, "_id").contains(0)) {
            engine.update("{_id: {$gte: 30, $lt: 60}}", "{$set: {state: 1}}", true, false);
            engine.insert("{_id: 1000, state: 1, due: 0}");
          } else if (numbers(batch, "_id").contains(30)) {
            engine.update("{_id: {$gte: 40, $lt: 50}}", "{$set: {state: 0}}", true, false);
            engine.update("{_id: 58}", "{$set: {due: 60}}", false, false);
            engine.delete("{_id: 59}", false);
          }
        };
    assertThat(numbers(read(TestEngine.query("{due: {$lt: 60}}"), between), "_id"))
        .isEqualTo(upTo(58));
  }

  private ExaminedWork workWith(Consumer<List<Doc>> between) {
    fill("{state: 1, due: 1}", "{n: 1}");
    ExaminedWork work = new ExaminedWork();
    FindRequest request = TestEngine.query("{state: 5, due: {$lt: 90}, x: 1}");
    assertThat(DisturbedCursor.read(open(request, work), () -> 10, work, between)).hasSize(60);
    return work;
  }

  @Test
  void onlyAMoveCostsASecondPassWhichEndsWhereTheCursorWasThen() {
    ExaminedWork quiet = workWith(batch -> {});
    ExaminedWork busy =
        workWith(updatingEach("{$inc: {n: 1}}").andThen(batch -> engine.insert("{state: 4}")));
    assertThat(busy.keys).isEqualTo(quiet.keys);
    ExaminedWork moved = workWith(afterFirstBatch("{$set: {due: -1}}"));
    assertThat(moved.keys).isEqualTo(quiet.keys + 11);
    assertThat(moved.documents).isEqualTo(quiet.documents);
  }

  @Test
  void anOrderForWhichMongoDbSortsHasAllDocumentsAsTheyWereBeforeTheMove() {
    String cases =
        """
        {$expr: {$in: ['$state', [1, 5]]}, x: 1} | {$set: {due: -1}}
        {$expr: {$in: ['$state', [1, 5]]}, x: 1} | {$set: {state: 1}}
        {$nor: [{state: {$ne: 5}}], x: 1}        | {$set: {due: -1}}
        """;
    for (String[] row : table(cases)) {
      fill("{state: 1, due: 1}");
      FindRequest request = TestEngine.query(row[0]).withSort(Json.parse("{due: 1}"));
      assertThat(engine.plan(request)).as(row[0]).doesNotContain("SORT <");
      assertThat(numbers(read(request, afterFirstBatch(row[1])), "due"))
          .as(String.join(" ", row))
          .isEqualTo(upTo(60));
    }
  }

  @Test
  void anOrderLosesNothingUnlessAPlainIndexHasItRightAfterListedValues() {
    String cases =
        """
        {due: 1, state: 1}         | {state: 5}                                   | {state: 1, due: 1}
        {due: 1, state: 1, _id: 1} | {state: 5}                                   | {due: 1, _id: 1}
        {x: 1, n: 1, due: 1}       | {x: {$in: [1, 2]}, n: 0}                     | {n: -1, due: 1}
        {x: 1, n: 1, due: 1}       | {x: {$in: [1, 2]}, n: 0}                     | {n: 1, due: 1}
        {state: 1, due: 1}         | {state: {$gt: 0}, $nor: [{state: {$ne: 5}}]} | {due: 1}
        {due: 1}, sparse: true     | {due: {$nin: [null, 0.5]}}                   | {due: 1}
        {due: 1}, partialFilterExpression: {x: {$type: 'number'}} | {x: 1}        | {due: 1}
        """;
    for (String[] row : table(cases)) {
      fill(row[0]);
      FindRequest request = TestEngine.query(row[1]).withSort(Json.parse(row[2])).withWindow(0, 60);
      assertThat(engine.plan(request)).as(row[0]).doesNotContain("SORT <");
      assertThat(numbers(read(request, afterFirstBatch("{$set: {due: -1}}")), "due"))
          .as(String.join(" ", row))
          .isEqualTo(upTo(60));
    }
  }

  @Test
  void aPipelineLosesNothingByAConditionThatMovedBeforeItsSort() {
    fill("{state: 1, due: 1}");
    String stages = "[{$sort: {due: 1}}, {$set: {s: '$state'}}, {$match: {s: 5, x: 1}}]";
    QueryCursor cursor = aggregate(stages, Operation.UNSTOPPABLE);
    assertThat(numbers(read(cursor, afterFirstBatch("{$set: {due: -1}}")), "due"))
        .isEqualTo(upTo(60));
  }

  /** Inserts a later document for each one that was read. */
  private void insertSuccessors(List<Doc> batch) {
    for (int id : numbers(batch, "_id")) {
      engine.insert("{_id: %1$d, state: 5, due: %1$d, x: 1}".formatted(id + 400));
    }
  }

  @Test
  void aLoopThatInsertsEndsWhereMongoDbSorts() {
    fill("{state: 1, due: 1}");
    FindRequest request =
        TestEngine.query("{$expr: {$in: ['$state', [1, 5]]}}").withSort(Json.parse("{due: 1}"));
    assertThat(numbers(read(request, this::insertSuccessors), "_id")).isEqualTo(upTo(400));
    fill();
    QueryCursor cursor = aggregate("[{$set: {y: 1}}, {$sort: {_id: 1}}]", Operation.UNSTOPPABLE);
    assertThat(numbers(read(cursor, this::insertSuccessors), "_id")).isEqualTo(upTo(400));
  }

  @Test
  void anOrderLosesNothingWhereMongoDbMayChooseAnotherIndex() {
    fill("{due: 1}", "{state: 1}");
    FindRequest request = TestEngine.query("{state: 5}").withSort(Json.parse("{due: 1}"));
    assertThat(engine.plan(request)).isEqualTo("FETCH < IXSCAN due_1");
    assertThat(numbers(read(request, afterFirstBatch("{$set: {due: -1}}")), "due"))
        .isEqualTo(upTo(400));
  }

  @Test
  void aTextSearchLosesNoDocumentWhoseScoreChangesAlsoWithoutMemoryForTheScores() {
    FindRequest.Options littleMemory = new FindRequest.Options(false, false, true, 1 << 10);
    FindRequest search =
        FindRequest.of(TestEngine.COLL, Json.parse("{$text: {$search: 'due'}}"), littleMemory);
    for (String projection : List.of("{}", "{score: {$meta: 'textScore'}}")) {
      for (String words : List.of("due due", "due one two three four five")) {
        fill("{words: 'text'}");
        List<Doc> found =
            read(
                search.withProjection(Json.parse(projection)),
                afterFirstBatch("{$set: {words: '" + words + "'}}"));
        assertThat(numbers(found, "_id")).containsExactlyInAnyOrderElementsOf(upTo(60));
      }
    }
  }

  @Test
  void aFollowerNoticesTheMovesThatItApplies() {
    fill("{state: 1, due: 1}");
    TestEngine follower = new TestEngine();
    follower.follow();
    follower.applyAll(engine.log);
    int applied = engine.log.size();
    FindRequest request = TestEngine.query("{due: {$lt: 60}}");
    QueryCursor cursor = follower.engine().reads().find(request, false, Operation.UNSTOPPABLE);
    engine.update("{_id: 40}", "{$set: {state: 1}}", false, false);
    Consumer<List<Doc>> apply =
        batch -> {
          if (numbers(batch, "_id").contains(0)) {
            follower.applyAll(engine.log.subList(applied, engine.log.size()));
          }
        };
    assertThat(numbers(read(cursor, apply), "_id")).hasSize(60).endsWith(40);
  }

  @Test
  void anOrderFromBeforeAMoveStillShowsOtherChangesAndLeavesOutWhatNoLongerMatches() {
    fill("{state: 1, due: 1}");
    FindRequest request =
        TestEngine.query("{$expr: {$eq: ['$state', 5]}, x: 1}").withSort(Json.parse("{due: 1}"));
    Consumer<List<Doc>> others =
        batch -> {
          engine.update("{_id: 57}", "{$set: {n: 7}}", false, false);
          engine.update("{_id: 58}", "{$set: {x: 0}}", false, false);
          engine.delete("{_id: 59}", false);
        };
    List<Doc> found = read(request, afterFirstBatch("{$set: {due: -1}}").andThen(others));
    assertThat(numbers(found, "due")).isEqualTo(upTo(58));
    assertThat(numbers(found, "n")).endsWith(7);
  }

  @Test
  void aClosedCursorLetsGoOfItsState() {
    fill("{state: 1, due: 1}");
    FindRequest request =
        TestEngine.query("{$expr: {$eq: ['$state', 5]}}").withSort(Json.parse("{due: 1}"));
    FindRequest past =
        TestEngine.query("{}", ReadAt.entry(engine.engine().published().timestamp()));
    try (QueryCursor cursor = open(request, Operation.UNSTOPPABLE)) {
      assertThat(cursor.nextDocument(Operation.UNSTOPPABLE)).isPresent();
      cursor.detach();
      updatingOnce("{$set: {due: -1}}").run();
      assertThat(engine.find(past)).hasSize(400);
    }
    updatingOnce("{$set: {due: -2}}").run();
    failsWith(239, "the past", () -> engine.find(past));
  }

  @Test
  void aSortOfTheKeysOfASkipScanLosesNoDocumentWhoseKeyHasChanged() {
    fill("{state: 1, due: 1}");
    FindRequest page =
        TestEngine.query("{due: {$lt: 70}}").withSort(Json.parse("{due: 1}")).withWindow(0, 60);
    assertThat(engine.plan(page)).startsWith("LIMIT < FETCH < SORT < IXSCAN");
    assertThat(numbers(read(page, afterFirstBatch("{$set: {state: 1}}")), "_id"))
        .isEqualTo(upTo(60));
  }

  @Test
  void aPipelineLosesNothingByASortThatMovedIntoItsFind() {
    for (String before : List.of("{$unwind: '$x'}", "{$set: {y: 1}}")) {
      fill("{due: 1}");
      QueryCursor cursor =
          aggregate("[" + before + ", {$sort: {due: 1}}, {$limit: 60}]", Operation.UNSTOPPABLE);
      assertThat(numbers(read(cursor, afterFirstBatch("{$set: {due: -1}}")), "due"))
          .as(before)
          .isEqualTo(upTo(60));
    }
  }

  @Test
  void anOrderThatMongoDbTakesFromTheIndexShowsTheNewestDocuments() {
    fill("{state: 1, due: 1}");
    FindRequest request = TestEngine.query("{state: 5, x: 1}").withSort(Json.parse("{due: 1}"));
    List<Doc> found = read(request, afterFirstBatch("{$inc: {due: 100}}"));
    assertThat(numbers(found, "due")).hasSize(60).isSorted().endsWith(149);
  }

  @Test
  void aCursorInATransactionMeetsEachDocumentOnceThatItMoves() {
    for (String sort : List.of("{}", "{due: 1}")) {
      fill("{state: 1, due: 1}");
      Transaction transaction = engine.begin(SessionId.of(new UUID(1, 1)), 1);
      engine.in(transaction).delete("{_id: 55}", false);
      engine.insert("{_id: 55, state: 5, due: 55, x: 1}");
      FindRequest request =
          TestEngine.query("{$expr: {$eq: ['$state', 5]}, x: 1}", ReadAt.in(transaction))
              .withSort(Json.parse(sort));
      Consumer<List<Doc>> behind =
          batch -> {
            engine.update("{_id: 55}", "{$set: {due: -1}}", false, false);
            engine.insert("{state: 5, due: -2, x: 1}");
          };
      assertThat(numbers(read(request, updatingEach("{$inc: {due: 99}}").andThen(behind)), "_id"))
          .containsExactlyInAnyOrderElementsOf(upTo(60));
      engine.commit(transaction);
    }
  }

  @Test
  void aMeasurementThatChangesItsSeriesIsReturnedOnce() {
    for (String sort : List.of("{}", "{t: 1}")) {
      for (int series : List.of(-1, 9)) {
        engine = new TestEngine();
        engine.create("{timeseries: {timeField: 't', metaField: 'm'}}");
        engine.insert(
            IntStream.range(0, 200)
                .mapToObj(i -> new DocWriter().put("_id", i).putDate("t", i).put("m", i % 3))
                .map(DocWriter::build)
                .toList());
        String renamed = "{m: " + (series < 0 ? 2 : 0) + "}";
        Consumer<List<Doc>> rename =
            batch -> engine.update(renamed, "{$set: {m: " + series + "}}", true, false);
        List<Integer> ids =
            numbers(read(TestEngine.query("{}").withSort(Json.parse(sort)), rename), "_id");
        assertThat(sort.equals("{}") ? ids.stream().sorted().toList() : ids)
            .as("%s to %d", sort, series)
            .isEqualTo(upTo(200));
      }
    }
  }

  /** A long read first asks for interrupts after some of its keys, beyond those that move. */
  private Operation movingMidway() {
    return updatingOnce("{$inc: {due: 1000}}")::run;
  }

  @Test
  void aLongReadThatPassesAFlushCountsEachDocumentOnce() {
    FindRequest all = TestEngine.query("{due: {$gte: -5}}");
    fill("{due: 1}");
    assertThat(engine.engine().reads().count(all, movingMidway())).isEqualTo(400);
    for (String later : List.of("{$sort: {words: 1}}", "{$group: {_id: '$due'}}")) {
      fill("{due: 1}");
      Operation operation = movingMidway();
      QueryCursor cursor = aggregate("[{$match: {due: {$gte: 0}}}, " + later + "]", operation);
      assertThat(DisturbedCursor.read(cursor, () -> 1000, operation, batch -> {}))
          .as(later)
          .hasSize(400);
    }
  }

  @Test
  void aWriteOfManyDocumentsFindsEachOnceThoughAnotherMovesIt() {
    fill("{due: 1}");
    Value change = Value.of(Json.parse("{$inc: {n: 1}}"));
    UpdateStatement all =
        new UpdateStatement(TestEngine.query("{due: {$gte: 0}}"), change, List.of(), true, false);
    Writes.Call call = new Writes.Call(movingMidway(), false, null, null);
    UpdateResult result = engine.await(done -> engine.engine().writes().update(all, call, done));
    assertThat(result.matched()).isEqualTo(400);
    assertThat(engine.find("{n: 1}")).hasSize(400);
  }
}
