// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.level.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: views and other new definitions are replicated, and never reach an older member. */
class DefinitionsInSetTest {
  private static final String VIEW = "{create: 'v', viewOn: 'c', pipeline: [{$match: {n: 1}}]";
  private static final String ALL = ", writeConcern: {w: 3}}";
  private static final String SESSION =
      ", lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}}, autocommit: false, txnNumber: ";

  private static TestSet set() {
    TestSet set = TestSet.of(3).atLevelZero().initiate();
    set.advance(3000);
    set.primary().ok("{insert: 'c', documents: [{_id: 1, n: 1}, {_id: 2, n: 2}]" + ALL);
    return set;
  }

  private static TestMember secondary(TestSet set) {
    return set.members().stream().filter(each -> each != set.primary()).findFirst().orElseThrow();
  }

  private static int count(TestMember member, String name) {
    return member
        .ok("{count: '" + name + "', $readPreference: {mode: 'nearest'}}")
        .get("n")
        .int32();
  }

  private static int code(Doc reply) {
    return reply.has("code") ? reply.get("code").int32() : 0;
  }

  private static String first(int transaction) {
    return next(transaction).replace("}}, auto", "}}, startTransaction: true, auto");
  }

  private static String next(int transaction) {
    return SESSION + "{$numberLong: '" + transaction + "'}}";
  }

  @Test
  void newerOperatorsAreStoredOnlyWhenAllMembersCanParseThem() {
    try (TestSet set = set()) {
      TestMember old = secondary(set);
      old.restartKnowing(FeatureLevel.NEWER_OPERATORS - 1);
      set.advance(5000);
      String view = "{create: 'w', viewOn: 'c', pipeline: [{$set: {s: {$sigmoid: '$n'}}}]";
      assertThat(set.primary().run("test", view + ALL).toString()).contains("238", "$sigmoid");
      String logged = "{collMod: 'c', validator: {n: 1}, validationAction: 'errorAndLog'}";
      assertThat(code(set.primary().run("test", logged))).isEqualTo(238);
      set.primary().ok(VIEW + ALL);

      old.restartKnowing(FeatureLevel.NEWER_OPERATORS);
      set.advance(5000);
      set.primary().ok(view + ALL);
      assertThat(count(old, "w")).isEqualTo(2);
    }
  }

  @Test
  void anOlderMemberKeepsNewDefinitionsOutUntilItIsUpgraded() {
    try (TestSet set = set()) {
      TestMember old = secondary(set);
      old.restartKnowing(FeatureLevel.DEFINITIONS - 1);
      set.advance(5000);
      assertThat(set.primary().run("test", VIEW + ALL).toString())
          .contains("238", "views need feature level 3", old.host().toString());
      assertThat(code(set.primary().run("test", "{collMod: 'c', validator: {n: 1}}")))
          .isEqualTo(238);
      assertThat(code(set.primary().run("test", "{create: 'd', validator: {n: 1}" + first(1))))
          .isEqualTo(238);
      assertThat(code(set.primary().run("test", "{create: 'd', collation: {locale: 'de'}}")))
          .isEqualTo(238);
      String clustered = "{create: 'd', clusteredIndex: {key: {_id: 1}, unique: true}}";
      assertThat(code(set.primary().run("test", clustered))).isEqualTo(238);
      for (String index :
          List.of(
              "{a: 'hashed'}",
              "{'$**': 1}",
              "{a: 1}, collation: {locale: 'de'}",
              "{a: 1}, partialFilterExpression: {a: 1}")) {
        String request = "{createIndexes: 'c', indexes: [{name: 'i', key: " + index + "}]}";
        assertThat(code(set.primary().run("test", request))).as(index).isEqualTo(238);
      }
      set.primary()
          .ok("{create: 'plain', capped: true, size: 9, collation: {locale: 'simple'}" + ALL);
      set.primary().ok("{createIndexes: 'c', indexes: [{key: {n: 1}, sparse: true}]" + ALL);

      old.restartKnowing(FeatureLevel.DEFINITIONS);
      set.advance(5000);
      assertThat(code(set.primary().run("test", "{create: 'c', viewOn: 'v'}"))).isEqualTo(48);
      assertThat(set.primary().markedLevel())
          .as("after a refused request")
          .isLessThan(FeatureLevel.DEFINITIONS);
      set.primary().ok(VIEW + ALL);
      for (TestMember each : set.members()) {
        assertThat(each.markedLevel()).isEqualTo(FeatureLevel.DEFINITIONS);
        assertThat(count(each, "v")).isEqualTo(1);
      }
    }
  }

  @Test
  void changesOfViewsAreRolledBackAndCopiedByInitialSync() {
    try (TestSet set = set()) {
      TestMember first = set.primary();
      first.ok(VIEW + ALL);
      set.isolate(first, true);
      first.ok("{collMod: 'v', pipeline: [], writeConcern: {w: 1}}");
      first.ok("{create: 'lost', viewOn: 'c', writeConcern: {w: 1}}");
      set.until(() -> set.primary() != first, 60_000);
      set.primary().ok("{insert: 'lost', documents: [{}]}");
      set.isolate(first, false);
      set.primary().ok("{insert: 'd', documents: [{}]" + ALL);
      assertThat(List.of(count(first, "v"), count(first, "lost"))).containsExactly(1, 1);

      set.advance(70_000);
      TestMember fresh = secondary(set);
      fresh.wipe();
      fresh.restart();
      set.until(() -> fresh.state() == MemberState.SECONDARY, 60_000);
      assertThat(count(fresh, "v")).isEqualTo(1);
    }
  }

  @Test
  void aTransactionReadsItsOwnWritesThroughAView() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      primary.ok(VIEW + ALL);
      primary.ok("{insert: 'c', documents: [{n: 1}]" + first(1));
      assertThat(
              primary.ok("{find: 'v'" + next(1)).get("cursor").doc().get("firstBatch").doc().size())
          .isEqualTo(2);
      assertThat(count(primary, "v")).isEqualTo(1);
      assertThat(code(primary.run("test", "{create: 'w', viewOn: 'c'" + next(1)))).isEqualTo(263);

      primary.ok("{insert: 'w', documents: [{}]" + first(2));
      primary.ok("{create: 'w', viewOn: 'c'}");
      assertThat(code(primary.run("admin", "{commitTransaction: 1" + next(2)))).isEqualTo(112);
    }
  }

  @Test
  void onlyExpandedStreamsOfDatabasesShowViews() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      Doc expanded = primary.ok(watch("1", true));
      Doc plain = primary.ok(watch("1", false));
      Doc named = primary.ok(watch("'v'", true));
      primary.ok(VIEW + ALL);
      assertThat(code(primary.run("test", watch("'v'", false)))).isEqualTo(166);
      primary.ok("{collMod: 'v', pipeline: []}");
      primary.ok("{drop: 'v'" + ALL);
      set.advance(1000);
      assertThat(events(primary, expanded))
          .containsSubsequence(
              "\"create\"",
              "\"viewOn\": \"c\"",
              "\"nsType\": \"view\"",
              "\"modify\"",
              "\"pipeline\": []",
              "\"drop\"")
          .doesNotContain("collectionUUID");
      assertThat(events(primary, plain)).isEqualTo("[]");
      assertThat(events(primary, named)).isEqualTo("[]");
    }
  }

  @Test
  void validatorsHoldInTransactionsAndNotForReplication() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      primary.ok("{create: 'checked', validator: {n: 1}" + first(1));
      assertThat(primary.run("test", "{insert: 'checked', documents: [{}]" + next(1)).toString())
          .contains("\"code\": 121");

      primary.ok("{insert: 'c', documents: [{n: 3}]" + first(2));
      primary.ok("{collMod: 'c', validator: {n: {$lt: 3}}}");
      assertThat(code(primary.run("admin", "{commitTransaction: 1" + next(2)))).isEqualTo(112);

      primary.ok("{insert: 'c', documents: [{n: 3}], bypassDocumentValidation: true" + ALL);
      for (TestMember each : set.members()) {
        assertThat(each.markedLevel()).isEqualTo(FeatureLevel.DEFINITIONS);
        assertThat(count(each, "c")).isEqualTo(3);
      }
      primary.kill();
      assertThat(set.primary().run("test", "{insert: 'c', documents: [{n: 3}]}").has("writeErrors"))
          .isTrue();
    }
  }

  @Test
  void theClusterTimeIsThatOfTheNewestWriteAndStaysTheSame() {
    try (TestSet set = set()) {
      long before = set.primary().applied().timestamp();
      String update = "{q: {_id: #}, u: [{$set: {at: '$$CLUSTER_TIME'}}]}";
      set.primary()
          .ok(
              "{update: 'c', updates: ["
                  + update.replace("#", "1")
                  + ", "
                  + update.replace("#", "2")
                  + "]}");
      Doc times = set.primary().ok("{distinct: 'c', key: 'at'}").get("values").doc();
      assertThat(times.size()).isEqualTo(1);
      assertThat(times.get("0").int64()).isEqualTo(before);
    }
  }

  private static String watch(String target, boolean expanded) {
    return "{aggregate: "
        + target
        + ", cursor: {}, pipeline: [{$changeStream: {showExpandedEvents: "
        + expanded
        + "}}]}";
  }

  private static String events(TestMember member, Doc opened) {
    Doc cursor = opened.get("cursor").doc();
    String collection = cursor.get("ns").string().substring("test.".length());
    Doc more =
        member.ok(
            "{getMore: {$numberLong: '"
                + cursor.get("id").int64()
                + "'}, maxTimeMS: 10, collection: '"
                + collection
                + "'}");
    return more.get("cursor").doc().get("nextBatch").toString();
  }
}
