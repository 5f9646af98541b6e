// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import static io.tapdb.commands.TestNode.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.ScriptedMembership;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Change streams whose place the set keeps. */
class NamedReaderTest {
  private final ScriptedMembership set = new ScriptedMembership();
  private final TestNode node =
      TestNode.with()
          .oplog(new OplogSettings(256 << 10, 64 << 10, 64 << 10, 0))
          .membership(set)
          .start();

  @BeforeEach
  void lead() {
    set.become(ScriptedMembership.config(1), MemberState.PRIMARY, 0);
    node.commitsAlone(set);
    node.fill("c", 0, 0, "");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static String opening(String name, String stages) {
    return "{aggregate: 'c', pipeline: [{$changeStream: {name: '"
        + name
        + "'}}"
        + stages
        + "], cursor: {batchSize: 0}}";
  }

  private String open(String name) {
    return show(node.ok(opening(name, "")), "cursor.id");
  }

  private Doc more(String cursor, int max) {
    Pending reply =
        node.begin(
            "test",
            "{getMore: " + cursor + ", collection: 'c', maxTimeMS: 10, batchSize: " + max + "}");
    node.threads().advance(20);
    return reply.reply();
  }

  /** The next events: the id for an insert, otherwise the type. */
  private List<String> next(String cursor, int max) {
    Doc reply = more(cursor, max);
    assertThat(reply.has("errmsg")).as("%s", reply).isFalse();
    List<String> events = new ArrayList<>();
    FieldCursor each = TestNode.at(reply, "cursor.nextBatch").doc().fields();
    while (each.next()) {
      String type = each.value().doc().get("operationType").string();
      events.add(type.equals("insert") ? show(each.value().doc(), "documentKey._id") : type);
    }
    return events;
  }

  private void writeElsewhere(int kilobytes) {
    for (int i = 0; i < kilobytes; i += 50) {
      node.ok("{insert: 'other', documents: [{text: '" + "x".repeat(50_000) + "'}]}");
    }
    node.allowFlush();
    node.threads().advance(71_000);
  }

  @Test
  void goesOnAfterWhatWasAcknowledgedByAskingForMore() {
    String first = open("NEW");
    open("OTHER");
    node.fill("c", 1, 5, "");
    assertThat(next(first, 2)).containsExactly("1", "2");
    assertThat(next(first, 2)).containsExactly("3", "4");
    node.reopenData();
    node.rollBackTo(node.node().durable());

    assertThat(next(open("NEW"), 9)).containsExactly("3", "4", "5");
    assertThat(next(open("OTHER"), 9)).hasSize(5);
    assertThat(node.feeds().holds().readers())
        .allMatch(FeedHolds.Row::isNamedReader)
        .map(row -> row.target() + row.namespaces())
        .containsExactly("NEW[test.c]", "OTHER[test.c]");
  }

  @Test
  void anAcknowledgementOnlyMovesForward() {
    String cursor = open("NEW");
    node.fill("c", 1, 3, "");
    Doc batch = more(cursor, 3);
    for (int event : List.of(1, 0)) {
      node.ok(
          "{ackReader: 'c', name: 'NEW', resumeToken: "
              + show(batch, "cursor.nextBatch." + event + "._id")
              + "}");
    }

    assertThat(next(open("NEW"), 9)).containsExactly("3");
    node.fails(
        260, "{ackReader: 'c', name: 'NEW', resumeToken: {_data: 'FFFFFFFE000000010000000001'}}");
  }

  @Test
  void anIdleReaderWritesNextToNothingAndKeepsItsRowAndItsOplog() {
    String cursor = open("NEW");
    OpTime before = node.node().durable();
    for (int i = 0; i < 20; i++) {
      assertThat(next(cursor, 1)).isEmpty();
    }
    assertThat(node.node().durable()).isEqualTo(before);

    node.ok("{delete: 'c', deletes: [{q: {}, limit: 0}]}");
    node.clock().advance(48 * 3_600_000);
    writeElsewhere(350);
    assertThat(next(open("NEW"), 9)).containsExactly("delete");
  }

  @Test
  void withoutTheOplogItReportsTheGapAndGetsTheDocumentsInsertedSince() {
    node.clock().advance(5000);
    node.fill("other", 1, 1, "");
    open("NEW");
    node.fill("c", 1, 250, "n: #");
    writeElsewhere(900);
    String filtered =
        show(node.ok(opening("NEW", ", {$match: {'fullDocument.n': 7}}")), "cursor.id");
    assertThat(next(filtered, 9)).containsExactly("7");

    String cursor = open("NEW");
    node.fill("c", 251, 251, "");

    assertThat(next(cursor, 3)).containsExactly("historyLost", "1", "2");
    assertThat(next(cursor, 999)).hasSize(248).endsWith("250");
    assertThat(next(cursor, 999)).containsExactly("251");
    assertThat(next(open("NEW"), 9)).containsExactly("251");
  }

  @Test
  void aReaderOfAQuietCollectionLosesNothingWithTheOplog() {
    open("NEW");
    writeElsewhere(900);
    open("NEW");
    node.fill("c", 1, 1, "");

    assertThat(next(open("NEW"), 9)).containsExactly("1");
  }

  @Test
  void goesOnWithTheCollectionThatReplacesADroppedOne() {
    String cursor = open("NEW");
    node.ok("{drop: 'c'}");
    node.fill("c", 1, 1, "");
    assertThat(next(cursor, 9)).containsExactly("drop");
    assertThat(next(cursor, 9)).containsExactly("invalidate");
    assertThat(next(open("NEW"), 9)).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", {$match: {operationType: 'insert'}}"})
  void theLastChangesBeforeADropComeAgainIfTheirBatchIsLost(String stages) {
    String lost = show(node.ok(opening("NEW", stages)), "cursor.id");
    node.fill("c", 1, 2, "");
    node.ok("{drop: 'c'}");
    next(lost, 9);

    String cursor = show(node.ok(opening("NEW", stages)), "cursor.id");
    assertThat(next(cursor, 9)).startsWith("1", "2");
    assertThat(TestNode.at(more(cursor, 9), "cursor.id").int64()).isZero();
    assertThat(next(open("NEW"), 9)).isEmpty();
  }

  @Test
  void aDroppedReaderEndsItsStreamAndIsForgotten() {
    String cursor = open("NEW");
    node.fill("c", 1, 2, "");
    next(cursor, 1);
    node.ok("{dropReader: 'c', name: 'NEW'}");

    assertThat(show(more(cursor, 1), "code")).isEqualTo("4");
    node.fails(4, "{dropReader: 'c', name: 'NEW'}");
    assertThat(next(open("NEW"), 9)).isEmpty();
  }

  @Test
  void runsOnlyOnThePrimaryAndOnACollection() {
    node.fails(2, opening("", ""));
    node.fails(72, opening("NEW", "").replace("'c'", "1"));
    String cursor = open("NEW");
    set.become(ScriptedMembership.config(1), MemberState.SECONDARY, 0);

    assertThat(show(more(cursor, 1), "errorLabels")).contains("ResumableChangeStreamError");
  }
}
