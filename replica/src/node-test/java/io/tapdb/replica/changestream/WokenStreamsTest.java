// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import static io.tapdb.commands.TestNode.show;
import static io.tapdb.replica.changestream.WatchedNode.events;
import static io.tapdb.replica.changestream.WatchedNode.ids;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.Position;
import io.tapdb.replica.ScriptedMembership;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: a request that waits continues when there is something for it, and only then. */
class WokenStreamsTest {
  private final WatchedNode member = WatchedNode.small();
  private final TestNode node = member.node;

  @AfterEach
  void stop() {
    member.close();
  }

  private Position newest() {
    return new Position(node.node().durable(), 1);
  }

  @Test
  void aWriteThatIsCommittedBeforeTheLaneHasReportedItEndsTheWait() {
    Pending waiting = member.watch("").ask(9);
    node.commitsAlone(new ScriptedMembership());
    member.insert("c", "{_id: 1}");
    member.set.progress().durable(newest());
    node.threads().settle();
    assertThat(waiting.isDone()).isFalse();
    member.set.progress().appended(newest());
    node.threads().settle();
    assertThat(ids(events(waiting.reply()))).containsExactly("1");
  }

  @Test
  void aTailableCursorGetsACommittedDocumentWhileANewerOneIsNotCommitted() {
    node.ok("{convertToCapped: 'c', size: 4096}");
    WatchedNode.Client cursor =
        member
        .new Client(
            node.ok(
                "{find: 'c', tailable: true, awaitData: true, readConcern: {level: 'majority'}}"));
    node.commitsAlone(new ScriptedMembership());
    member.insert("c", "{_id: 1}");
    Position first = newest();
    member.insert("c", "{_id: 2}");
    member.set.progress().applied(newest());
    Pending waiting = cursor.ask(9);
    member.set.progress().durable(first);
    node.threads().settle();
    assertThat(events(waiting.reply())).hasToString("[{\"_id\": 1}]");
  }

  @Test
  void aStreamThatLeavesOutItsEndIsClosedAtOnce() {
    Pending waiting = member.watch("", ", {$match: {operationType: 'insert'}}").ask(9);
    node.ok("{drop: 'c'}");
    assertThat(show(waiting.reply(), "cursor.id")).isEqualTo("0");
  }

  @Test
  void streamsWhoseFiltersRefuseAChangeAreNotWoken() {
    List<Pending> waiting = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      waiting.add(member.watch("", ", {$match: {'fullDocument._id': " + i + "}}").ask(9));
    }
    var unused = node.begin("test", "{insert: 'c', documents: [{_id: 7}]}");
    int steps = 0;
    while (node.threads().step()) {
      steps++;
    }
    assertThat(steps).isLessThan(20);
    assertThat(waiting).filteredOn(Pending::isDone).containsExactly(waiting.get(7));
    member.insertTogether("{_id: 8}, {_id: 9, text: '" + "x".repeat(40_000) + "'}, {_id: 10}");
    for (int i = 7; i <= 10; i++) {
      assertThat(ids(events(waiting.get(i).reply()))).containsExactly(String.valueOf(i));
    }
  }

  @Test
  void streamsThatShareTheirEventsGatherThemIntoBatches() {
    List<WatchedNode.Client> crowd = Stream.generate(() -> member.watch("")).limit(50).toList();
    WatchedNode.Client behind = member.watch("");
    member.insert("c", "{_id: 1}");
    crowd.forEach(each -> assertThat(ids(events(each.ask(9).reply()))).containsExactly("1"));

    List<Pending> waiting = crowd.stream().map(each -> each.ask(9)).toList();
    member.insert("c", "{_id: 2}");
    member.insert("c", "{_id: 3}");

    assertThat(waiting).noneMatch(Pending::isDone);
    assertThat(ids(events(behind.ask(1).reply()))).containsExactly("1");
    assertThat(behind.ask(1).isDone()).as("a stream with a backlog does not wait").isTrue();
    node.threads().advance(100);
    waiting.forEach(each -> assertThat(ids(events(each.reply()))).containsExactly("2", "3"));
  }

  @Test
  void waitingForAnEventIsNotSlow() {
    node.ok("{profile: 1}");
    Pending waiting = member.watch("").ask(9);
    node.threads().advance(500);

    member.insert("c", "{_id: 1}");

    assertThat(ids(events(waiting.reply()))).containsExactly("1");
    assertThat(show(node.ok("{count: 'system.profile'}"), "n")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'fullDocument.a': 'x'",
        "fullDocument: {$exists: true}",
        "$or: [{no: 1}, {fullDocumentBeforeChange: {$type: 'null'}}]",
        "$expr: {$eq: ['$$ROOT.fullDocument.a', 'x']}",
        "'updateDescription.updatedFields.a': {$regex: '^x'}",
        "collectionUUID: {$exists: true}"
      })
  void aFilterSeesTheWholeEvent(String filter) {
    String options =
        "fullDocument: 'updateLookup', fullDocumentBeforeChange: 'whenAvailable',"
            + " showExpandedEvents: true";
    Pending waiting = member.watch(options, ", {$match: {" + filter + "}}").ask(9);
    member.update("{$set: {a: 'x'}}");
    assertThat(show(waiting.reply(), "cursor.nextBatch.0.fullDocument.a")).isEqualTo("\"x\"");
  }

  @Test
  void aLookupShowsTheDocumentOfItsTime() {
    WatchedNode.Client first = member.watch("fullDocument: 'updateLookup'");
    WatchedNode.Client second = member.watch("fullDocument: 'updateLookup'");
    member.update("{$set: {a: 1}}");
    assertThat(show(first.next(1).getFirst(), "fullDocument.a")).isEqualTo("1");
    member.update("{$set: {a: 2}}");
    assertThat(show(second.next(1).getFirst(), "fullDocument.a")).isEqualTo("2");
  }

  @Test
  void theTimeOfAReplyIsNotThatOfUncommittedWrites() {
    member.watch("");
    long committed = node.node().durable().timestamp();
    node.commitsAlone(new ScriptedMembership());
    member.insert("c", "{_id: 1}");
    Doc reply =
        node.ok(
            "{aggregate: 'c', pipeline: [{$changeStream: {}}], cursor: {}, lsid: {id:"
                + " {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}}}");
    assertThat(reply.get("operationTime").int64()).isEqualTo(committed);
  }
}
