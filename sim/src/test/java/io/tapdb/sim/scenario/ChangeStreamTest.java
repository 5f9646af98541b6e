// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangeStreamTest {
  private static final String LATER = ", writeConcern: {w: 3}}";

  private static TestSet set() {
    TestSet set = TestSet.of(3).initiate();
    set.advance(3000);
    return set;
  }

  private static TestMember secondary(TestSet set) {
    return set.member(set.member(0) == set.primary() ? 1 : 0);
  }

  private static void insert(TestSet set, int id) {
    set.primary().ok("{insert: 'c', documents: [{_id: " + id + "}]" + LATER);
  }

  private static String code(TestMember member, String database, String command) {
    return show(member.run(database, command), "code");
  }

  private static String stream(String options) {
    return "{aggregate: 'c', pipeline: [{$changeStream: {" + options + "}}], cursor: {}}";
  }

  @Test
  void everyKindOfChangeIsShownInOrder() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      insert(set, 1);
      StreamClient stream = StreamClient.open(primary, "fullDocument: 'updateLookup'");
      primary.ok("{insert: 'c', documents: [{_id: 2, a: {b: 1}, l: [1]}]}");
      primary.ok("{update: 'c', updates: [{q: {_id: 2}, u: {$set: {'a.b': 2}, $unset: {l: 1}}}]}");
      primary.ok("{update: 'c', updates: [{q: {_id: 2}, u: {x: 1}}]}");
      primary.ok("{insert: 'other', documents: [{_id: 9}]}");
      primary.ok("{delete: 'c', deletes: [{q: {_id: 2}, limit: 1}]}");
      List<Doc> events = stream.next(4);
      assertThat(events.stream().map(StreamClient::summary))
          .containsExactly("insert 2", "update 2", "replace 2", "delete 2");
      assertThat(show(events.get(0), "fullDocument"))
          .isEqualTo("{\"_id\": 2, \"a\": {\"b\": 1}, \"l\": [1]}");
      assertThat(show(events.get(1), "updateDescription"))
          .isEqualTo(
              "{\"updatedFields\": {\"a.b\": 2}, \"removedFields\": [\"l\"],"
                  + " \"truncatedArrays\": []}");
      assertThat(show(events.get(1), "fullDocument")).isEqualTo("null");
      assertThat(show(events.get(2), "ns")).isEqualTo("{\"db\": \"test\", \"coll\": \"c\"}");
      assertThat(events.get(3).has("clusterTime") && events.get(3).has("wallTime")).isTrue();
    }
  }

  @Test
  void eventsThatPassASchemaOrASampleHaveTheirDocuments() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      insert(set, 1);
      for (String filter :
          List.of(
              "$jsonSchema: {not: {patternProperties: {'^full': {type: 'null'}}}}",
              "$sampleRate: 0.5")) {
        StreamClient stream =
            StreamClient.open(
                primary,
                "test",
                "'c'",
                "fullDocument: 'updateLookup'",
                ", {$match: {" + filter + "}}");
        for (int i = 0; i < 40; i++) {
          primary.ok("{update: 'c', updates: [{q: {_id: 1}, u: {$inc: {n: 1}}}]}");
        }
        assertThat(stream.next()).as(filter).isNotEmpty().allMatch(e -> e.has("fullDocument"));
      }
    }
  }

  @Test
  void aChangeEndsTheWaitOnEveryMemberOnceItIsCommitted() {
    try (TestSet set = set()) {
      insert(set, 1);
      StreamClient here = StreamClient.open(set.primary(), "");
      StreamClient there = StreamClient.open(secondary(set), "");
      Pending first = here.begin();
      Pending second = there.begin();
      set.primary().ok("{insert: 'other', documents: [{_id: 1}]" + LATER);
      set.advance(500);
      assertThat(first.isDone() || second.isDone()).isFalse();
      insert(set, 2);
      set.until(() -> first.isDone() && second.isDone(), 50);
      assertThat(here.events(first).stream().map(StreamClient::summary))
          .containsExactly("insert 2");
      assertThat(there.events(second).stream().map(StreamClient::summary))
          .containsExactly("insert 2");
    }
  }

  @Test
  void whatIsNotCommittedIsNotShown() {
    try (TestSet set = set()) {
      insert(set, 1);
      StreamClient stream = StreamClient.open(set.primary(), "");
      TestMember primary = set.primary();
      set.members().stream().filter(each -> each != primary).forEach(each -> each.pause(true));
      primary.ok("{insert: 'c', documents: [{_id: 2}], writeConcern: {w: 1}}");
      assertThat(stream.next()).isEmpty();
      set.members().forEach(each -> each.pause(false));
      assertThat(stream.summary(1)).containsExactly("insert 2");
    }
  }

  @Test
  void aStreamIsResumedOnAnotherMemberAfterEachEventAndEachBatch() {
    try (TestSet set = set()) {
      insert(set, 1);
      StreamClient first = StreamClient.open(set.primary(), "");
      for (int id = 2; id <= 6; id++) {
        insert(set, id);
      }
      List<Doc> events = first.next(5);
      TestMember old = set.primary();
      old.kill();
      TestMember next = set.primary();
      next.ok("{insert: 'c', documents: [{_id: 7}], writeConcern: {w: 2}}");
      for (int i = 0; i < 5; i++) {
        String option = i % 2 == 0 ? "resumeAfter: " : "startAfter: ";
        StreamClient again = StreamClient.open(next, option + events.get(i).get("_id"));
        assertThat(again.summary(5 - i).getFirst())
            .isEqualTo(i == 4 ? "insert 7" : "insert " + (i + 3));
      }
      assertThat(StreamClient.open(next, "resumeAfter: " + first.place()).summary(1))
          .containsExactly("insert 7");
      String time = events.get(3).get("clusterTime").toString();
      assertThat(StreamClient.open(next, "startAtOperationTime: " + time).summary(3))
          .containsExactly("insert 5", "insert 6", "insert 7");
      old.restart();
    }
  }

  @Test
  void aDropEndsTheStreamAndOnlyStartAfterGoesOn() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      insert(set, 1);
      StreamClient ofCollection = StreamClient.open(primary, "");
      StreamClient ofDatabase = StreamClient.open(primary, "test", "1", "", "");
      StreamClient ofAll =
          StreamClient.open(primary, "admin", "1", "allChangesForCluster: true", "");
      primary.ok("{drop: 'c'}");
      insert(set, 2);
      List<Doc> events = ofCollection.next(2);
      assertThat(events.stream().map(StreamClient::summary)).containsExactly("drop", "invalidate");
      assertThat(ofCollection.isOpen()).isFalse();
      String token = events.get(1).get("_id").toString();
      assertThat(code(primary, "test", stream("resumeAfter: " + token))).isEqualTo("260");
      assertThat(StreamClient.open(primary, "startAfter: " + token).summary(1))
          .containsExactly("insert 2");
      assertThat(StreamClient.open(primary, "resumeAfter: " + events.get(0).get("_id")).summary(1))
          .containsExactly("invalidate");
      primary.ok("{dropDatabase: 1}");
      assertThat(ofDatabase.summary(5))
          .containsExactly("drop", "insert 2", "drop", "dropDatabase", "invalidate");
      assertThat(ofDatabase.isOpen()).isFalse();
      assertThat(ofAll.summary(4)).containsExactly("drop", "insert 2", "drop", "dropDatabase");
      assertThat(ofAll.isOpen()).isTrue();
    }
  }

  @Test
  void aTransactionIsUnfoldedIntoItsChanges() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      insert(set, 1);
      StreamClient stream = StreamClient.open(primary, "");
      String session =
          "lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}}, txnNumber: {$numberLong:"
              + " '1'}, autocommit: false}";
      primary.ok(
          "{insert: 'c', documents: [{_id: 2}, {_id: 3}], startTransaction: true, " + session);
      primary.ok("{update: 'c', updates: [{q: {_id: 1}, u: {$set: {a: 1}}}], " + session);
      primary.ok("admin", "{commitTransaction: 1, writeConcern: {w: 'majority'}, " + session);
      List<Doc> events = stream.next(3);
      assertThat(events.stream().map(StreamClient::summary))
          .containsExactly("insert 2", "insert 3", "update 1");
      assertThat(events.stream().map(event -> event.get("clusterTime").toString()).distinct())
          .hasSize(1);
      assertThat(events).allMatch(event -> event.has("lsid") && event.has("txnNumber"));
      assertThat(StreamClient.open(primary, "resumeAfter: " + events.get(0).get("_id")).summary(2))
          .containsExactly("insert 3", "update 1");
    }
  }

  @Test
  void theStagesOfTheClientChooseAndChangeEvents() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      StreamClient stream =
          StreamClient.open(
              primary,
              "test",
              "'c'",
              "",
              ", {$match: {'documentKey._id': {$gt: 2}}}, {$project: {documentKey: 1,"
                  + " operationType: 1}}");
      for (int id = 1; id <= 3; id++) {
        insert(set, id);
      }
      Doc event = stream.next(1).getFirst();
      assertThat(StreamClient.summary(event)).isEqualTo("insert 3");
      assertThat(event.size()).isEqualTo(3);
      StreamClient without =
          StreamClient.open(primary, "test", "'c'", "", ", {$project: {_id: 0}}");
      Pending more = without.begin();
      insert(set, 4);
      set.until(more::isDone, 100);
      assertThat(show(more.reply(), "code")).isEqualTo("280");
      assertThat(show(more.reply(), "errorLabels"))
          .isEqualTo("[\"NonResumableChangeStreamError\"]");
    }
  }

  @Test
  void whatIsFromBeforeTheLevelWasRaisedIsShownToo() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
      set.advance(3000);
      TestMember primary = set.primary();
      Doc old =
          primary.ok(
              "{insert: 'c', documents: [{_id: 1}], lsid: {id: {$uuid:"
                  + " '00112233-4455-6677-8899-aabbccddeeff'}}}");
      StreamClient first = StreamClient.open(secondary(set), "");
      assertThat(primary.node().levels().current())
          .as("raised by a secondary's stream")
          .isEqualTo(2);
      insert(set, 2);
      assertThat(first.summary(1)).containsExactly("insert 2");
      Doc reply = primary.run("test", stream("startAtOperationTime: " + old.get("operationTime")));
      assertThat(show(reply, "cursor.firstBatch.0.documentKey._id")).isEqualTo("1");
    }
  }

  @Test
  void requestsThatMakeNoSenseAreRefused() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      assertThat(code(primary, "test", stream("resumeAfter: {_data: 'xyz'}"))).isEqualTo("9");
      assertThat(code(primary, "test", stream("resumeAfter: {_data: '12'}"))).isEqualTo("260");
      assertThat(code(primary, "test", stream("resumeAfter: {}"))).isEqualTo("40647");
      assertThat(code(primary, "test", stream("fullDocument: 'no'"))).isEqualTo("2");
      assertThat(code(primary, "test", stream("allChangesForCluster: true"))).isEqualTo("72");
      assertThat(code(primary, "config", stream(""))).isEqualTo("73");
      assertThat(
              code(
                  primary,
                  "test",
                  "{aggregate: 'c', pipeline: [{$changeStream: {}}, {$group: {_id: 1}}], cursor:"
                      + " {}}"))
          .isEqualTo("20");
    }
  }

  @Test
  void aSilentCollectionIsResumedEvenIfTheOplogHasTurnedOver() {
    try (TestSet set = TestSet.of(1).initiate()) {
      TestMember primary = set.primary();
      StreamClient ofDatabase = StreamClient.open(primary, "test", "1", "", "");
      StreamClient stream = StreamClient.open(primary, "");
      primary.ok("{insert: 'c', documents: [{_id: 1}]}");
      String token = stream.next(1).getFirst().get("_id").toString();
      String text = "x".repeat(100_000);
      for (int i = 0; i < 200; i++) {
        primary.ok("{insert: 'other', documents: [{text: '" + text + "'}]}");
        set.advance(100);
      }
      assertThat(
              code(
                  primary,
                  "test",
                  "{aggregate: 1, pipeline: [{$changeStream: {resumeAfter: "
                      + token
                      + "}}], cursor: {}}"))
          .isEqualTo("286");
      StreamClient again = StreamClient.open(primary, "resumeAfter: " + token);
      primary.ok("{insert: 'c', documents: [{_id: 2}]}");
      assertThat(again.summary(1)).containsExactly("insert 2");
      assertThat(code(primary, "test", stream("resumeAfter: " + token))).isEqualTo("286");
      assertThat(show(ofDatabase.begin().reply(), "code")).isEqualTo("286");
    }
  }

  @Test
  void definitionsAreShownIfTheClientAsksForThem() {
    try (TestSet set = TestSet.of(1).initiate()) {
      TestMember primary = set.primary();
      StreamClient expanded =
          StreamClient.open(primary, "test", "1", "showExpandedEvents: true", "");
      StreamClient plain = StreamClient.open(primary, "test", "1", "", "");
      primary.ok("{insert: 'c', documents: [{_id: 1, a: {'1': 1}}]}");
      primary.ok("{createIndexes: 'c', indexes: [{key: {a: 1}, name: 'a_1'}]}");
      primary.ok("{collMod: 'c', index: {name: 'a_1', hidden: true}}");
      primary.ok("{dropIndexes: 'c', index: 'a_1'}");
      primary.ok("{update: 'c', updates: [{q: {}, u: {$set: {'a.1': 2}}}]}");
      primary.ok("admin", "{renameCollection: 'test.c', to: 'test.d'}");
      List<Doc> events = expanded.next(7);
      assertThat(events.stream().map(StreamClient::summary))
          .containsExactly(
              "create", "insert 1", "createIndexes", "modify", "dropIndexes", "update 1", "rename");
      assertThat(events).allMatch(event -> event.has("collectionUUID"));
      assertThat(show(events.get(4), "operationDescription.indexes.0.name")).isEqualTo("\"a_1\"");
      assertThat(show(events.get(5), "updateDescription.disambiguatedPaths"))
          .isEqualTo("{\"a.1\": [\"a\", \"1\"]}");
      assertThat(plain.summary(3)).containsExactly("insert 1", "update 1", "rename");
    }
  }

  @Test
  void aPlaceOutlivesWhatWasRolledBackAfterIt() {
    try (TestSet set = set()) {
      insert(set, 1);
      TestMember old = set.primary();
      StreamClient.open(old, "");
      List<TestMember> others = set.members().stream().filter(each -> each != old).toList();
      set.isolate(old, true);
      old.ok("{insert: 'c', documents: [{_id: 2}], writeConcern: {w: 1}}");
      StreamClient stream = StreamClient.open(old, "");
      old.kill();
      TestMember next = set.primary();
      assertThat(others).contains(next);
      next.ok("{insert: 'c', documents: [{_id: 3}], writeConcern: {w: 2}}");
      assertThat(StreamClient.open(next, "resumeAfter: " + stream.place()).summary(1))
          .containsExactly("insert 3");
      set.isolate(old, false);
      old.restart();
    }
  }

  @Test
  void aConditionIsCheckedBeforeDocumentsAreLookedUp() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      insert(set, 1);
      insert(set, 2);
      StreamClient stream =
          StreamClient.open(
              primary,
              "test",
              "'c'",
              "fullDocument: 'required'",
              ", {$match: {'documentKey._id': 2, 'fullDocument.a': null}}");
      StreamClient chosen =
          StreamClient.open(
              primary,
              "test",
              "'c'",
              "fullDocument: 'required'",
              ", {$match: {'documentKey._id': 3}}");
      // its image does not exist, which is an error only for a stream that wants the event
      primary.ok("{update: 'c', updates: [{q: {_id: 1}, u: {$set: {a: 1}}}]}");
      insert(set, 3);
      assertThat(chosen.summary(1)).containsExactly("insert 3");
      assertThat(show(stream.begin().reply(), "code")).isEqualTo("47");
    }
  }

  @Test
  void aSecondaryThatHasTheLevelRaisedPassesErrorsOnAndLeavesNoCursor() {
    try (TestSet set = TestSet.of(3, Map.of("enableTestCommands", "1")).atLevelZero().initiate()) {
      set.advance(3000);
      set.primary()
          .ok(
              "admin",
              "{configureFailPoint: 'failCommand', mode: {times: 1}, data: {failCommands:"
                  + " ['aggregate'], errorCode: 189}}");
      String open =
          "{aggregate: 'c', pipeline: [{$changeStream: {}}], cursor: {}, $readPreference:"
              + " {mode: 'nearest'}}";
      assertThat(code(secondary(set), "test", open)).as("which drivers retry").isEqualTo("6");
      secondary(set).ok(open);
      set.advance(100);
      assertThat(set.primary().node().openCursors()).isZero();
    }
  }
}
