// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeServer;
import io.tapdb.driver.fake.FakeSet;
import io.tapdb.testkit.Eventually;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After which failures a change stream continues, and where. */
class ResumedChangeStreamTest {
  private static final String LABELLED =
      "{ok: 0, code: 11600, errmsg: 'e', errorLabels: ['ResumableChangeStreamError']}";
  private static final String NOT_FOUND = "{ok: 0, code: 43, codeName: 'CursorNotFound'}";

  @AutoClose private final FakeSet set = FakeSet.start(2);
  private final FakeServer primary = set.member(0);
  private TapClient client;
  private TapWatch<Document> watch;

  @BeforeEach
  void connect() {
    client = TapClient.connect(set.uri(""));
    watch = client.database().collection("stock").watch().fullDocument("updateLookup");
    answerEmpty("");
  }

  @AfterEach
  void disconnect() {
    client.close();
  }

  /** Opens without an event, with these further fields of the cursor. */
  private void answerEmpty(String fields) {
    for (int i = 0; i < 2; i++) {
      set.member(i)
          .answer(
              "aggregate",
              "{ok: 1, operationTime: {$timestamp: {t: 3, i: 4}}, cursor: {id: 7, ns: 'test.stock',"
                  + " firstBatch: []"
                  + fields
                  + "}}");
    }
  }

  /** Answers the next getMores with these, and then with an event. */
  private void answerMore(String... replies) {
    Queue<String> next = new ConcurrentLinkedQueue<>(List.of(replies));
    primary.on(
        "getMore",
        command -> {
          String reply = next.poll();
          command.reply(reply == null ? events("z") : reply);
        });
  }

  private static String events(String token) {
    return "{ok: 1, cursor: {id: 7, ns: 'test.stock', nextBatch: [{_id: {_data: '"
        + token
        + "'}, operationType: 'insert'}]}}";
  }

  private BsonDocument lastStage() {
    return primary
        .last("aggregate")
        .getArray("pipeline")
        .get(0)
        .asDocument()
        .getDocument("$changeStream");
  }

  private static BsonDocument stage(String start) {
    return BsonDocument.parse("{fullDocument: 'updateLookup', " + start + "}");
  }

  @Test
  void itContinuesAfterTheLastEventAndKillsTheOldCursor() {
    answerMore(events("a"), NOT_FOUND, events("b"), LABELLED);
    try (TapChangeStream<Document> stream = watch.open()) {
      assertThat(stream.next().resumeToken()).isEqualTo(BsonDocument.parse("{_data: 'a'}"));
      stream.next();
      assertThat(lastStage()).isEqualTo(stage("resumeAfter: {_data: 'a'}"));
      stream.next();
      assertThat(lastStage()).isEqualTo(stage("resumeAfter: {_data: 'b'}"));
    }
    assertThat(primary.commands("aggregate")).hasSize(3);
    Eventually.until("all are killed", () -> primary.commands("killCursors").size() == 3);
  }

  @Test
  void beforeTheFirstTokenItContinuesAtTheTimeOfItsBeginning() {
    answerMore(LABELLED, LABELLED);
    try (TapChangeStream<Document> stream = watch.open()) {
      stream.next();
      assertThat(primary.commands("aggregate")).hasSize(3);
      assertThat(lastStage()).isEqualTo(stage("startAtOperationTime: {$timestamp: {t: 3, i: 4}}"));
    }
    answerMore(LABELLED);
    try (TapChangeStream<Document> stream =
        watch.startAtOperationTime(new BsonTimestamp(1, 2)).open()) {
      stream.next();
      assertThat(lastStage()).isEqualTo(stage("startAtOperationTime: {$timestamp: {t: 1, i: 2}}"));
    }
  }

  @Test
  void theTokenOfAnEmptyBatchReplacesTheTime() {
    answerEmpty(", postBatchResumeToken: {_data: 'p'}");
    answerMore(LABELLED);
    try (TapChangeStream<Document> stream =
        watch.startAtOperationTime(new BsonTimestamp(1, 2)).open()) {
      stream.next();
      assertThat(lastStage()).isEqualTo(stage("resumeAfter: {_data: 'p'}"));
    }
  }

  @Test
  void startAfterStaysUntilTheFirstEvent() {
    answerMore(LABELLED, events("a"), LABELLED);
    try (TapChangeStream<Document> stream = watch.startAfter(new Document("_data", "s")).open()) {
      stream.next();
      assertThat(lastStage()).isEqualTo(stage("startAfter: {_data: 's'}"));
      stream.next();
      assertThat(lastStage()).isEqualTo(stage("resumeAfter: {_data: 'a'}"));
    }
  }

  @Test
  void otherErrorsEndIt() {
    answerMore("{ok: 0, code: 11600, codeName: 'InterruptedAtShutdown', errmsg: 'no label'}");
    TapChangeStream<Document> stream = watch.open();
    assertThatThrownBy(stream::tryNext).hasMessageContaining("no label");
    assertThat(stream.isExhausted()).isTrue();
    assertThat(stream.hasNext()).isFalse();
    assertThat(primary.commands("aggregate")).hasSize(1);
  }

  @Test
  void aFailedResumptionIsReportedAndTheNextCallTriesAgain() {
    answerMore(events("a"), LABELLED);
    try (TapChangeStream<Document> stream = watch.open()) {
      stream.next();
      primary.answer("aggregate", "{ok: 0, code: 286, errmsg: 'history lost'}");
      assertThatThrownBy(stream::tryNext).hasMessageContaining("history lost");
      assertThat(primary.commands("aggregate")).hasSize(2);
      answerEmpty("");
      assertThat(stream.next()).isNotNull();
      assertThat(lastStage()).isEqualTo(stage("resumeAfter: {_data: 'a'}"));
    }
  }

  @Test
  void itMovesToTheNextPrimary() throws Exception {
    Queue<FakeCommand> held = primary.hold("getMore");
    set.member(1).answer("getMore", events("n"));
    try (TapChangeStream<Document> stream = watch.open()) {
      CompletableFuture<TapChange<Document>> next = CompletableFuture.supplyAsync(stream::next);
      Eventually.until("it waits", () -> held.size() == 1);
      primary.stop();
      set.elect(1);
      assertThat(next.get(20, TimeUnit.SECONDS).operationType()).isEqualTo("insert");
      assertThat(set.member(1).commands("aggregate")).hasSize(1);
      assertThat(set.member(1).commands("killCursors")).isEmpty();
    }
  }

  @Test
  void aTimeLimitOfTheClientLeavesItUsable() {
    client.close();
    client = TapClient.connect(set.uri("timeoutMS=200"));
    Queue<FakeCommand> held = primary.hold("getMore");
    try (TapChangeStream<Document> stream = client.database().collection("stock").watch().open()) {
      assertThatThrownBy(stream::next).isInstanceOf(TapTimeoutException.class);
      assertThat(held).hasSize(1);
      assertThat(primary.commands("aggregate")).hasSize(1);
      answerMore();
      assertThat(stream.next()).isNotNull();
      assertThat(primary.commands("aggregate")).hasSize(2);
    }
  }
}
