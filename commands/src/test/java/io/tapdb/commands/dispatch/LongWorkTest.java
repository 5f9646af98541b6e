// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.Connection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Long requests wait for a worker. No worker runs until the test lets it, so a request that is
 * answered earlier ran on the thread that received it.
 */
class LongWorkTest {
  private static final String CALCULATION =
      "[{$set: {m: {$size: {$filter: {input: {$range: [0, 50000]}, cond: {$gt: ['$$this', 7]}}}}}}]";

  private final TestNode node = TestNode.with().largeLog().start();
  private final Connection other = new Connection(2, "127.0.0.1:50001");

  private static Doc numbers(int id, int count) {
    DocWriter document = new DocWriter().put("_id", id).openArray("a");
    for (int i = 0; i < count; i++) {
      document.add(Value.of(i));
    }
    return document.close().build();
  }

  private static Doc insert(Doc document) {
    return new DocWriter().put("insert", "c").openArray("documents").add(document).close().build();
  }

  @BeforeEach
  void fill() {
    node.ok("{createIndexes: 'c', indexes: [{key: {a: 1}, name: 'a'}]}");
    node.ok("{insert: 'c', documents: [{_id: 'small', n: 0, s: '" + "a".repeat(40) + "!'}]}");
    assertThat(node.run("test", insert(numbers(1, 5000))).get("n").int32()).isEqualTo(1);
  }

  @AfterEach
  void close() {
    assertThat(node.faults()).isEmpty();
    node.close();
  }

  private Pending begin(String json) {
    return node.begin(other, "test", Json.parse(json).toByteArray());
  }

  private int smallNumber() {
    Doc reply = begin("{find: 'c', filter: {_id: 'small'}}").reply();
    return TestNode.at(reply, "cursor.firstBatch.0.n").int32();
  }

  /** Asks for small things, which are done although no worker comes. */
  private void assertOthersAreServed() {
    int before = smallNumber();
    assertThat(begin("{ping: 1}").isDone()).isTrue();
    begin("{update: 'c', updates: [{q: {_id: 'small'}, u: {$inc: {n: 1}}}]}");
    assertThat(smallNumber()).isEqualTo(before + 1);
    begin("{insert: 'c', documents: [{_id: " + (100 + before) + "}]}");
    assertThat(begin("{find: 'c', filter: {_id: " + (100 + before) + "}}").reply().toString())
        .contains("{\"_id\": " + (100 + before) + "}");
  }

  private void assertWaitsForWorker(Doc command) {
    Pending large = node.begin("test", command);
    assertThat(large.isDone()).as("%s", command.firstName()).isFalse();
    assertOthersAreServed();
    assertThat(large.isDone()).isFalse();
    node.threads().settle();
    assertThat(large.reply().get("ok").float64()).as("%s", large.reply()).isEqualTo(1.0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{find: 'large', filter: {_id: 1}, projection: {_id: 1}}",
        "{update: 'large', updates: [{q: {_id: 1}, u: {$inc: {n: 1}}}]}",
        "{delete: 'large', deletes: [{q: {_id: 1}, limit: 1}]}",
        "{findAndModify: 'large', query: {_id: 1}, update: {$inc: {n: 1}}, fields: {n: 1}}"
      })
  void aRequestByIdAmongLargeDocumentsLeavesTheThreadsOfShortOnesAlone(String request) {
    String text = "x".repeat(4 << 20);
    node.ok("{insert: 'large', documents: [{_id: 1, s: '" + text + "'}]}");
    node.threads().holdLongOnes(true);
    Pending large = begin(request);
    Pending small = begin("{find: 'c', filter: {_id: 'small'}}");
    node.threads().settle();
    assertThat(large.isDone()).isFalse();
    assertThat(small.isDone()).isTrue();
    node.threads().holdLongOnes(false);
    node.threads().settle();
    assertThat(large.reply().get("ok").float64()).isEqualTo(1.0);
    assertThat(large.reply().has("writeErrors")).isFalse();
  }

  @Test
  void aLargeRequestIsNotEvenLookedThroughWhereItCame() {
    assertWaitsForWorker(insert(numbers(2, 5000)));
    assertWaitsForWorker(new DocWriter().put("ping", 1).copyAll(numbers(3, 5000)).build());
  }

  @Test
  void aLargeRequestThatAWorkerHasBegunIsNotRefusedAnyMore() {
    Pending large = node.begin("test", insert(numbers(4, 6000)));
    node.threads().queueLimit(0);
    node.threads().settle();
    assertThat(large.reply().get("ok").float64()).as("%s", large.reply()).isEqualTo(1.0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{update: 'c', updates: [{q: {_id: 1}, u: {$push: {a: -1}}}]}",
        "{update: 'c', updates: [{q: {_id: 1}, u: {a: 1}}]}",
        "{delete: 'c', deletes: [{q: {_id: 1}, limit: 1}]}",
        "{findAndModify: 'c', query: {_id: 1}, update: {$inc: {n: 1}}}",
        "{find: 'c', filter: {_id: 1}, projection: {a: {$slice: 1}}}"
      })
  void whatConcernsALongRecordWaits(String command) {
    assertWaitsForWorker(Json.parse(command));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{find: 'c', filter: {_id: 'small', s: /a*a*a*a*a*a*a*a*b/}, maxTimeMS: 100}",
        "{update: 'c', updates: [{q: {_id: 'small', s: /a*a*a*a*a*a*a*a*b/}, u: {$set: {m: 1}}}],"
            + " maxTimeMS: 100}",
      })
  void aPatternThatTakesForeverGivesWay(String command) {
    Pending matching = begin(command);
    assertThat(matching.isDone()).as("%s", matching.isDone() ? matching.reply() : "").isFalse();
    assertOthersAreServed();
    matching.operation().stop(ErrorCode.INTERRUPTED);
    node.threads().settle();
    assertThat(matching.reply().get("code").int32()).isEqualTo(11601);
  }

  @Test
  void aLongCalculationGivesWay() {
    assertWaitsForWorker(
        Json.parse("{update: 'c', updates: [{q: {_id: 'small'}, u: " + CALCULATION + "}]}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{update: 'c', updates: [{q: {}, u: {$set: {m: 1}}, multi: true}]}",
        "{delete: 'c', deletes: [{q: {n: 1}, limit: 0}]}",
        "{update: 'c', updates: [{q: {n: 0}, u: " + CALCULATION + "}]}",
        "{findAndModify: 'c', query: {n: 0}, update: " + CALCULATION + "}",
        "{update: 'c', updates: [{q: {_id: 'small'}, u: " + CALCULATION + "}]}"
      })
  void whatOnlyLooksShortWaitsWithTheLongOnes(String command) {
    node.threads().holdLongOnes(true);
    Pending waiting = begin(command);
    Pending small = begin("{update: 'c', updates: [{q: {n: 0}, u: {$set: {k: 1}}}]}");
    node.threads().settle();
    assertThat(small.reply().get("n").int32()).isEqualTo(1);
    assertThat(waiting.isDone()).isFalse();

    node.threads().holdLongOnes(false);
    node.threads().settle();
    assertThat(waiting.reply().has("writeErrors")).isFalse();
    assertThat(waiting.reply().get("ok").float64()).isEqualTo(1.0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{update: 'c', updates: [{q: {}, u: {$set: {m: 1}}, multi: true}]}",
        "{aggregate: 'c', pipeline: [{$merge: 'd'}], cursor: {}}"
      })
  void aRequestThatMayBeLongGoesOnAmongTheLongOnes(String command) {
    Pending waiting = begin(command);
    node.threads().holdLongOnes(true);
    node.threads().settle();
    assertThat(waiting.isDone()).isFalse();

    node.threads().holdLongOnes(false);
    node.threads().settle();
    assertThat(waiting.reply().get("ok").float64()).isEqualTo(1.0);
  }

  @Test
  void anInsertOfAHundredSmallDocumentsIsShort() {
    node.threads().holdLongOnes(true);
    Pending insert = begin("{insert: 'c', documents: [" + "{n: 1}, ".repeat(99) + "{n: 1}]}");
    node.threads().settle();
    assertThat(insert.reply().get("n").int32()).isEqualTo(100);
  }

  @Test
  void aRequestThatIsKilledOrOutOfTimeDoesNotWaitForLongOnes() {
    node.threads().holdLongOnes(true);
    String query = "{find: 'c', filter: {s: /a*a*a*a*a*a*a*a*b/}";
    Pending killed = begin(query + "}");
    Pending late = begin(query + ", maxTimeMS: 50}");

    killed.operation().stop(ErrorCode.INTERRUPTED);
    node.threads().settle();
    assertThat(killed.reply().get("code").int32()).isEqualTo(11601);
    assertThat(late.isDone()).isFalse();

    node.threads().advance(200);
    assertThat(late.reply().get("code").int32()).isEqualTo(50);
  }

  @Test
  void aCursorThatWasOpenedInAMomentMayTakeLongAfterwards() {
    // only the first query has to load the query settings on a worker
    node.ok("{find: 'c', limit: 1}");
    Doc first = begin("{find: 'c', filter: {_id: 'small', s: /a!/}, batchSize: 0}").reply();
    long id = TestNode.at(first, "cursor.id").int64();
    String more = "{getMore: {$numberLong: '" + id + "'}, collection: 'c'}";
    assertThat(TestNode.at(node.ok(more), "cursor.nextBatch.0._id").string()).isEqualTo("small");
  }
}
