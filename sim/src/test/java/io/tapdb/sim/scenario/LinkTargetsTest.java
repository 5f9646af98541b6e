// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: to clients and to other members, what a link writes is data like any other. */
class LinkTargetsTest {
  private static void write(TestSet set, String command) {
    Doc reply = set.primary().ok(command.replaceFirst("}$", ", writeConcern: {w: 'majority'}}"));
    assertThat(reply.has("writeErrors")).as("%s", reply).isFalse();
  }

  private static void awaitIds(TestSet set, TestMember member, String collection, String ids) {
    String find =
        "{aggregate: '"
            + collection
            + "', pipeline: [{$group: {_id: 0, ids: {$push: '$_id'}}}], cursor: {}, $readPreference: {mode: 'nearest'}}";
    String expected = "[{\"_id\": 0, \"ids\": " + ids + "}]";
    Doc reply = Doc.EMPTY;
    for (int i = 0;
        i < 300
            && !(reply.has("cursor") && Pending.show(reply, "cursor.firstBatch").equals(expected));
        i++) {
      set.advance(100);
      reply = member.run("test", find);
    }
    assertThat(reply.has("cursor")).as("%s", reply).isTrue();
    assertThat(Pending.show(reply, "cursor.firstBatch")).isEqualTo(expected);
  }

  @Test
  void optionsWaitUntilAllMembersKnowThem() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
      TestMember old = set.member(set.primary() == set.member(0) ? 1 : 0);
      old.restartKnowing(3);
      set.advance(5000);
      write(set, "{create: 'a'}");
      for (String command :
          List.of(
              "{create: 'm', mirror: 'a'}",
              "{create: 'm', storage: 'memory'}",
              "{collMod: 'a', sources: ['b']}")) {
        assertThat(set.primary().run("test", command).get("errmsg").string())
            .contains(old.host().toString());
      }
    }
  }

  @Test
  void changeStreamOfAMirrorShowsEachChangeOnceWithItsImage() {
    try (TestSet set = TestSet.of(3).initiate()) {
      write(set, "{create: 'm', mirror: 'a', changeStreamPreAndPostImages: {enabled: true}}");
      write(set, "{insert: 'a', documents: [{_id: 0}]}");
      awaitIds(set, set.primary(), "m", "[0]");
      set.advance(500);
      TestMember secondary = set.member(set.primary() == set.member(0) ? 1 : 0);
      Doc opened =
          secondary.ok(
              "{aggregate: 'm', cursor: {}, $readPreference: {mode: 'nearest'}, pipeline: [{$changeStream: {fullDocumentBeforeChange: 'required'}},"
                  + " {$project: {o: '$operationType', k: '$documentKey._id', n: '$fullDocumentBeforeChange.n', lsid: 1}}]}");
      write(
          set,
          "{insert: 'a', documents: [{_id: 1, n: 1}, {_id: 2, n: 2}], lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}}, txnNumber: {$numberLong: '1'}}");
      write(set, "{update: 'a', updates: [{q: {n: {$gt: 0}}, u: {$inc: {n: 10}}, multi: true}]}");
      write(set, "{delete: 'a', deletes: [{q: {_id: 1}, limit: 1}]}");
      awaitIds(set, secondary, "m", "[0, 2]");
      set.advance(500);

      long cursor = opened.get("cursor").doc().get("id").int64();
      Doc more = secondary.ok("{getMore: {$numberLong: '" + cursor + "'}, collection: 'm'}");
      List<String> events = new ArrayList<>();
      FieldCursor each = more.get("cursor").doc().get("nextBatch").doc().fields();
      while (each.next()) {
        Doc event = each.value().doc();
        assertThat(event.has("lsid")).isFalse();
        events.add(
            event.get("o").string()
                + " "
                + event.get("k")
                + (event.has("n") ? " was " + event.get("n") : ""));
      }
      assertThat(events)
          .containsExactly(
              "insert 1", "insert 2", "update 1 was 1", "update 2 was 2", "delete 1 was 11");
    }
  }

  @Test
  void archiveAndMirrorKeepWhatAnOriginInMemoryLoses() {
    try (TestSet set = TestSet.of(3).initiate()) {
      write(set, "{create: 'orders', storage: 'memory'}");
      write(set, "{create: 'archive', sources: ['orders']}");
      write(set, "{create: 'copy', mirror: 'orders'}");
      write(set, "{create: 'cache', mirror: 'archive', storage: 'memory'}");
      write(set, "{insert: 'orders', documents: [{_id: 1}, {_id: 2}]}");
      set.members().forEach(member -> awaitIds(set, member, "cache", "[1, 2]"));

      set.members().forEach(TestMember::kill);
      set.members().forEach(TestMember::restart);
      set.advance(20_000);
      write(set, "{insert: 'orders', documents: [{_id: 3}]}");
      awaitIds(set, set.primary(), "copy", "[1, 2, 3]");
      set.primary().ok("admin", "{startReplication: 'test.copy', compare: true}");
      set.advance(2000);

      for (TestMember member : set.members()) {
        awaitIds(set, member, "orders", "[3]");
        List.of("archive", "copy", "cache")
            .forEach(target -> awaitIds(set, member, target, "[1, 2, 3]"));
      }
    }
  }
}
