// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import static io.tapdb.commands.TestNode.show;
import static io.tapdb.replica.changestream.WatchedNode.events;
import static io.tapdb.replica.changestream.WatchedNode.ids;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: whatever clients write or ask for, streams show what happened and the node goes on. */
class UnusualEventsTest {
  private final WatchedNode member = WatchedNode.large();
  private final TestNode node = member.node;

  @AfterEach
  void stop() {
    member.close();
  }

  private static final String SPLIT = ", {$changeStreamSplitLargeEvent: {}}";

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "{op: 'd', ns: 'test.c', ui: 1, o: {_id: 0}}"})
  void aDocumentThatLooksLikeATransactionIsADocument(String operations) {
    Pending waiting = member.watch("").ask(9);
    member.insert("c", "{_id: 1, applyOps: [" + operations + "]}");
    assertThat(ids(events(waiting.reply()))).containsExactly("1");
  }

  @Test
  void aLargeEventComesInFragmentsThatCanBeResumed() {
    String lookup = "fullDocument: 'updateLookup'";
    WatchedNode.Client whole = member.watch(lookup);
    WatchedNode.Client split = member.watch(lookup, SPLIT);
    member.update("{$set: {a: '" + "x".repeat(9 << 20) + "'}}");
    assertThat(show(whole.ask(1).reply(), "code")).isEqualTo("10334");
    Doc first = split.next(1).getFirst();
    assertThat(show(first, "splitEvent")).isEqualTo("{\"fragment\": 1, \"of\": 2}");
    String token = show(first, "_id");
    Doc second = member.watch(lookup + ", resumeAfter: " + token, SPLIT).next(1).getFirst();
    assertThat(second.sameBytes(split.next(1).getFirst())).isTrue();
    String negative = token.replace("00000001\"", "FFFFFFFF\"");
    node.fails(260, WatchedNode.command(lookup + ", resumeAfter: " + negative, SPLIT, ""));
  }

  @Test
  void theInsertOfTheLargestDocumentIsOneEvent() {
    List<WatchedNode.Client> streams = List.of(member.watch(""), member.watch("", SPLIT));
    member.insert("c", "{_id: 1, a: '" + "x".repeat((16 << 20) - 22) + "'}");
    for (WatchedNode.Client stream : streams) {
      Doc event = stream.next(1).getFirst();
      assertThat(event.has("splitEvent")).isFalse();
      assertThat(event.get("fullDocument").length()).isEqualTo(16 << 20);
    }
  }

  @Test
  void theLargestDocumentFitsIntoAFragment() {
    WatchedNode.Client split = member.watch("", SPLIT);
    String id = "i".repeat(20_000);
    member.insert("c", "{_id: '" + id + "', a: '" + "x".repeat((16 << 20) - 20_023) + "'}");
    split.next(1);
    assertThat(split.next(1).getFirst().get("fullDocument").length()).isEqualTo(16 << 20);
  }

  @Test
  void aSmallUpdateWhosePathsWouldFillTheMemoryIsTooLarge() {
    String name = "n".repeat(50_000);
    member.update("{" + name + ": [" + "0, ".repeat(1000) + "0]}");
    Pending waiting = member.watch("", ", {$project: {operationType: 1}}").ask(1);
    member.update("{$inc: {'" + name + ".$[]': 1}}");
    assertThat(show(waiting.reply(), "code")).isEqualTo("10334");
  }

  @Test
  void anUpdateOfARepeatedFieldIsShownWithItsWholeDocument() {
    member.update("{a: 1, a: 2}");
    WatchedNode.Client stream = member.watch("");
    member.update("{$set: {a: 3}}");
    Doc event = stream.next(1).getFirst();
    assertThat(show(event, "operationType")).isEqualTo("\"replace\"");
    assertThat(show(event, "fullDocument"))
        .isEqualTo(node.find("{find: 'c'}").getFirst().toString());
  }

  @Test
  void aTransactionThatOnlyOneStreamHoldsCountsAsItsMemory() {
    assertThat(heldInsideTransactionOf(200_000)).isGreaterThan(200_000);
  }

  @Test
  void aLargeTransactionIsNotHeldBetweenBatches() {
    assertThat(heldInsideTransactionOf(1 << 20)).isLessThan(10_000);
  }

  /** What the cursors hold while a late stream stands after the first event of a transaction. */
  private long heldInsideTransactionOf(int bytes) {
    WatchedNode.Client shared = member.watch("");
    WatchedNode.Client late = member.watch("");
    member.insertTogether("{_id: 1}, {_id: 2, a: '" + "x".repeat(bytes) + "'}");
    assertThat(ids(shared.next(1))).containsExactly("1");
    assertThat(node.cursorBytes()).isLessThan(10_000);
    member.writeElsewhere(4500);
    assertThat(ids(late.next(1))).containsExactly("1");
    long held = node.cursorBytes();
    assertThat(ids(late.next(9))).containsExactly("2");
    assertThat(ids(shared.next(9))).containsExactly("2");
    assertThat(node.cursorBytes()).isLessThan(10_000);
    return held;
  }

  @Test
  void malformedRequestsHaveTheCodesOfMongoDb() {
    member.refuses(14, "startAfter: 'x'");
    member.refuses(40649, "startAfter: {_data: ''}");
    member.refuses(9, "startAfter: {_data: '123'}");
    member.refuses(50865, "startAfter: {}, resumeAfter: {}");
    member.refuses(40674, "startAfter: {}, startAtOperationTime: {$timestamp: {t: 1, i: 1}}");
    node.fails(6188500, "{aggregate: 'c', pipeline: [{$changeStream: 1}], cursor: {}}");
    node.fails(7182802, WatchedNode.command("", SPLIT + ", {$match: {}}", ""));
    node.fails(20, WatchedNode.command("", ", {$fill: {output: {x: {method: 'locf'}}}}", ""));
  }

  @Test
  void anEventOfATransactionBeginsWithItsSessionAndCanBeFilled() {
    Pending waiting = member.watch("", ", {$fill: {output: {x: {value: 7}}}}").ask(1);
    member.insertTogether("{_id: 1}");
    Doc event = events(waiting.reply()).getFirst();
    assertThat(event.firstName()).isEqualTo("txnNumber");
    assertThat(TestNode.at(event, "lsid.uid").binaryData()).hasSize(32);
    assertThat(show(event, "x")).isEqualTo("7");
  }
}
