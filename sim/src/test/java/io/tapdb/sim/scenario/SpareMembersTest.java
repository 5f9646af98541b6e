// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.data.BsonDocuments;
import java.util.Map;
import java.util.function.Consumer;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lost member is replaced by a spare, as an operator sees it. */
class SpareMembersTest {
  private static final String MAJORITY_INSERT =
      "{insert: 'c', documents: [{}], writeConcern: {w: 'majority', wtimeout: 3000}}";

  /** Changes the members as the shell does: on the configuration that it has read. */
  private static Doc reconfigure(TestMember primary, Consumer<BsonArray> change) {
    Doc present = primary.ok("admin", "{replSetGetConfig: 1}").get("config").doc();
    BsonDocument next = BsonDocuments.tree(present).clone();
    next.put("version", new BsonInt32(next.getInt32("version").getValue() + 1));
    change.accept(next.getArray("members"));
    return primary.run("admin", new BsonDocument("replSetReconfig", next).toJson());
  }

  private static Doc remove(TestMember primary, TestMember lost) {
    BsonString host = new BsonString(lost.host().toString());
    return reconfigure(
        primary, all -> all.removeIf(each -> each.asDocument().get("host").equals(host)));
  }

  private static Doc addSpare(TestMember primary, TestMember spare) {
    String row = "{_id: 20, host: '" + spare.host() + "', spare: true}";
    return reconfigure(primary, all -> all.add(BsonDocument.parse(row)));
  }

  private static String show(Doc reply, String field) {
    return reply.get(field).toString();
  }

  private static int voters(TestMember member) {
    return member.ok("admin", "{replSetGetStatus: 1}").get("votingMembersCount").int32();
  }

  private static String health(TestMember member) {
    return member.ok("admin", "{replSetHealth: 1}").toString();
  }

  private static TestMember killSecondary(TestSet set) {
    TestMember lost = set.member(set.primary() == set.member(0) ? 1 : 0);
    lost.kill();
    return lost;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aSpareTakesTheVoteOfARemovedMemberWhileMajorityWritesGoOn(int replicas) {
    try (TestSet set = TestSet.of(replicas + 1).initiate("spare: true")) {
      TestMember primary = set.primary();
      TestMember spare = set.members().getLast();
      primary.ok("{insert: 'c', documents: [" + "{a: 1},".repeat(999) + "{}]}");
      assertThat(show(primary.ok("admin", "{hello: 1}"), "hosts"))
          .doesNotContain(spare.host().toString());
      TestMember lost = killSecondary(set);
      set.advance(15_000);
      assertThat(voters(primary)).isEqualTo(replicas);
      assertThat(health(primary)).contains("spareWaits", "rs.remove");

      assertThat(remove(primary, lost).has("code")).isFalse();
      for (int i = 0; i < 20; i++) {
        assertThat(primary.ok(MAJORITY_INSERT).has("writeConcernError")).isFalse();
        set.advance(250);
      }
      assertThat(voters(primary)).isEqualTo(replicas);
      assertThat(show(primary.ok("admin", "{hello: 1}"), "hosts"))
          .contains(spare.host().toString());
      assertThat(health(primary)).doesNotContain("replicasMissing", "spareWaits", "memberDown");
      assertThat(show(spare.ok("{dbHash: 1}"), "md5"))
          .isEqualTo(show(primary.ok("{dbHash: 1}"), "md5"));

      primary.kill();
      assertThat(set.primary().ok(MAJORITY_INSERT).has("writeConcernError")).isFalse();
    }
  }

  @Test
  void withoutASpareHealthSaysSoAndAddingOneHeals() {
    try (TestSet set = TestSet.of(4).initiate("spare: true")) {
      TestMember primary = set.primary();
      remove(primary, set.member(3));
      remove(primary, killSecondary(set));
      set.advance(5000);
      assertThat(health(primary))
          .contains("3 voting members with data are wanted, 2 are there, no spare");
      assertThat(addSpare(primary, set.add(Map.of())).has("code")).isFalse();
      set.until(() -> voters(primary) == 3, 30_000);
      assertThat(health(primary)).doesNotContain("replicasMissing");
    }
  }

  @Test
  void theReportNamesSparesAndTheLocalCollectionsOfARemovedMember() {
    try (TestSet set = TestSet.of(4).initiate("spare: true")) {
      TestMember primary = set.primary();
      primary.ok("{insert: 'c', documents: [{}]}");
      set.members().forEach(member -> member.ok("local", "{create: 'COPY', mirror: 'test.c'}"));
      set.advance(5000);
      String report = "{replicationReport: 1}";
      assertThat(Pending.at(primary.ok("admin", report), "collections.4.spares"))
          .hasToString("[\"" + set.member(3).host() + "\"]");
      assertThat(show(primary.ok("admin", report), "absent")).isEqualTo("[]");

      TestMember lost = killSecondary(set);
      set.advance(15_000);
      String absent = "[{\"ns\": \"local.COPY\", \"host\": \"" + lost.host() + "\", \"removed\": ";
      assertThat(show(primary.ok("admin", report), "absent")).isEqualTo(absent + "false}]");
      remove(primary, lost);
      set.advance(10_000);
      Doc after = primary.ok("admin", report);
      assertThat(show(after, "absent")).isEqualTo(absent + "true}]");
      assertThat(Pending.at(after, "collections.3.spares")).hasToString("[]");
    }
  }

  @Test
  void withoutAMajorityNothingChanges() {
    try (TestSet set = TestSet.of(4).initiate("spare: true")) {
      set.advance(5000);
      set.member(0).kill();
      set.member(1).kill();
      set.advance(30_000);
      assertThat(show(remove(set.member(2), set.member(0)), "code")).isEqualTo("10107");
      assertThat(health(set.member(2)))
          .contains("takes 2 of 3 votes, and only 1")
          .doesNotContain("spareWaits");
      assertThat(voters(set.member(3))).isEqualTo(3);
    }
  }

  @Test
  void whenTheOnlyReplicaIsLostHealthNamesTheBackup() {
    try (TestSet set = TestSet.of(2).initiate("spare: true")) {
      set.advance(5000);
      set.member(0).kill();
      set.advance(30_000);
      assertThat(health(set.member(1))).contains("onlyReplicaDown", "restore a backup");
    }
  }

  @Test
  void aSetWithAnOlderMemberGetsNoSpare() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
      TestMember old = set.member(set.primary() == set.member(0) ? 1 : 0);
      old.restartKnowing(3);
      set.advance(5000);
      assertThat(show(addSpare(set.primary(), set.add(Map.of())), "errmsg"))
          .contains(old.host().toString(), "feature level 4");
    }
  }
}
