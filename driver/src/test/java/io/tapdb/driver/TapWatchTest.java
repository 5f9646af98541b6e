// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeServer;
import io.tapdb.testkit.Eventually;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TapWatchTest {
  @AutoClose private final FakeServer server = FakeServer.start();
  @AutoClose private final TapClient client = TapClient.connect(server.uri(""));
  private final TapCollection<Document> stock = client.database().collection("stock");

  @BeforeEach
  void answerWithNothing() {
    server.answer("aggregate", batch("firstBatch", 7, "", "{_data: '0'}"));
    server.answer("getMore", batch("nextBatch", 7, "", "{_data: '1'}"));
  }

  private static String batch(String name, long id, String events, String token) {
    return "{ok: 1, cursor: {id: {$numberLong: '%d'}, ns: 'test.stock', %s: [%s], %s}}"
        .formatted(id, name, events, "postBatchResumeToken: " + token);
  }

  private static BsonDocument token(String data) {
    return BsonDocument.parse("{_data: '" + data + "'}");
  }

  @Test
  void everyOptionHasItsField() {
    try (TapChangeStream<Document> stream =
        stock
            .watch(List.of(new Document("$match", new Document("a", 1))))
            .fullDocument("updateLookup")
            .fullDocumentBeforeChange("whenAvailable")
            .resumeAfter(new Document("_data", "a"))
            .startAfter(token("b"))
            .startAtOperationTime(new BsonTimestamp(5, 6))
            .showExpandedEvents(true)
            .maxAwaitTime(2, TimeUnit.SECONDS)
            .batchSize(3)
            .comment("why")
            .field("collation", new BsonDocument())
            .open()) {
      assertThat(stream.tryNext()).isNull();
    }
    assertThat(server.last("aggregate"))
        .isEqualTo(
            BsonDocument.parse(
                "{aggregate: 'stock', pipeline: [{$changeStream: {fullDocument: 'updateLookup',"
                    + " fullDocumentBeforeChange: 'whenAvailable', resumeAfter: {_data: 'a'},"
                    + " startAfter: {_data: 'b'}, startAtOperationTime: {$timestamp: {t: 5, i: 6}},"
                    + " showExpandedEvents: true}}, {$match: {a: 1}}], cursor: {batchSize: 3},"
                    + " comment: 'why', collation: {}}"));
    assertThat(server.last("getMore"))
        .isEqualTo(
            BsonDocument.parse(
                "{getMore: {$numberLong: '7'}, collection: 'stock',"
                    + " maxTimeMS: {$numberLong: '2000'}, batchSize: {$numberLong: '3'},"
                    + " comment: 'why'}"));
  }

  @Test
  void aDatabaseAndAllOfThemCanBeWatched() {
    client.database("shop").watch().open().close();
    assertThat(server.commands().getFirst().database()).isEqualTo("shop");
    assertThat(server.last("aggregate"))
        .isEqualTo(
            BsonDocument.parse("{aggregate: 1, pipeline: [{$changeStream: {}}], cursor: {}}"));
    client.watch().open().close();
    assertThat(server.last("aggregate").getArray("pipeline").get(0))
        .isEqualTo(BsonDocument.parse("{$changeStream: {allChangesForCluster: true}}"));
    assertThat(server.commands())
        .filteredOn(command -> command.name().equals("aggregate"))
        .last()
        .returns("admin", FakeCommand::database);
  }

  @Test
  void anEventHasItsFields() {
    server.answer(
        "getMore",
        batch(
            "nextBatch",
            7,
            "{_id: {_data: '1'}, operationType: 'update', ns: {db: 'test', coll: 'stock'},"
                + " clusterTime: {$timestamp: {t: 5, i: 6}}, documentKey: {_id: 9},"
                + " fullDocument: {a: 2}, fullDocumentBeforeChange: {a: 1},"
                + " updateDescription: {updatedFields: {a: 2}}}, {_id: {_data: '2'}}",
            "{_data: '3'}"));
    try (TapChangeStream<Document> stream = stock.watch().open()) {
      TapChange<Document> change = stream.next();
      assertThat(change.operationType()).isEqualTo("update");
      assertThat(change.database() + "." + change.collection()).isEqualTo("test.stock");
      assertThat(change.clusterTime()).isEqualTo(new BsonTimestamp(5, 6));
      assertThat(change.documentKey()).isEqualTo(BsonDocument.parse("{_id: 9}"));
      assertThat(change.fullDocument()).isEqualTo(new Document("a", 2));
      assertThat(change.fullDocumentBeforeChange()).isEqualTo(new Document("a", 1));
      assertThat(change.updateDescription())
          .isEqualTo(BsonDocument.parse("{updatedFields: {a: 2}}"));
      assertThat(change.resumeToken()).isEqualTo(token("1")).isEqualTo(stream.resumeToken());
      assertThat(change.document()).hasSize(8);
      TapChange<Document> bare = stream.next();
      assertThat(bare.toString()).isEqualTo("{\"_id\": {\"_data\": \"2\"}}");
      assertThat(bare.operationType()).isNull();
      assertThat(bare.collection()).isNull();
      assertThat(bare.fullDocument()).isNull();
      assertThat(bare.clusterTime()).isNull();
      assertThat(bare.updateDescription()).isNull();
      assertThat(stream.resumeToken()).isEqualTo(token("3"));
    }
  }

  @Test
  void theTokenMovesWhileNothingHappens() {
    try (TapChangeStream<Document> stream = stock.watch().resumeAfter(token("a")).open()) {
      assertThat(stream.resumeToken()).isEqualTo(token("0"));
      assertThat(stream.tryNext()).isNull();
      assertThat(stream.resumeToken()).isEqualTo(token("1"));
      assertThat(stream.nextBatchAsync().join()).isEmpty();
      assertThat(stream.isExhausted()).isFalse();
    }
  }

  @Test
  void anInvalidatedStreamEnds() {
    String last = "{_id: {_data: '8'}, operationType: 'invalidate'}";
    server.answer("getMore", batch("nextBatch", 0, last, "{_data: '8'}"));
    TapChangeStream<Document> stream = stock.watch().open();
    assertThat(stream.next().operationType()).isEqualTo("invalidate");
    assertThat(stream.isExhausted()).isTrue();
    assertThat(stream.hasNext()).isFalse();
    assertThat(stream.tryNext()).isNull();
    assertThat(stream.nextBatchAsync().join()).isEmpty();
    assertThatThrownBy(stream::next).isInstanceOf(NoSuchElementException.class);
    assertThat(stream.resumeToken()).isEqualTo(token("8"));
  }

  @Test
  void anEventWithoutATokenEndsTheStreamWithAnError() {
    server.answer("getMore", batch("nextBatch", 7, "{a: 1}", "{_data: '8'}"));
    TapChangeStream<Document> stream = stock.watch().open();
    assertThatThrownBy(stream::next)
        .isInstanceOf(TapException.class)
        .hasMessageContaining("no resume token");
    assertThat(stream.isExhausted()).isTrue();
    Eventually.until("the cursor is killed", () -> server.commands("killCursors").size() == 1);
  }

  @Test
  void closingEndsACallThatWaits() throws Exception {
    Queue<FakeCommand> held = server.hold("getMore");
    TapChangeStream<Document> stream = stock.watch().open();
    CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(stream::hasNext);
    Eventually.until("it waits", () -> held.size() == 1);
    stream.close();
    stream.close();
    assertThat(waiting.get(20, TimeUnit.SECONDS)).isFalse();
    Eventually.until("the getMore is cancelled", () -> held.peek().isCancelled());
    Eventually.until("the cursor is killed", () -> server.commands("killCursors").size() == 1);
    assertThat(stream.tryNext()).isNull();
  }

  @Test
  void itCanBeOpenedAndReadWithoutBlocking() {
    String event = "{_id: {_data: '2'}, fullDocument: {a: 1}}";
    server.answer("getMore", batch("nextBatch", 7, event, "{_data: '3'}"));
    List<TapChange<Document>> batch =
        stock.async().watch().openAsync().thenCompose(TapChangeStream::nextBatchAsync).join();
    assertThat(batch).extracting(TapChange::fullDocument).containsExactly(new Document("a", 1));
    server.answer("aggregate", "{ok: 0, code: 40573, errmsg: 'no set'}");
    assertThatThrownBy(client.database().async().watch().openAsync()::join)
        .hasCauseInstanceOf(TapCommandException.class);
  }

  @Test
  void aBatchOfLessThanNothingIsRefused() {
    assertThatThrownBy(() -> stock.watch().batchSize(-1))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
