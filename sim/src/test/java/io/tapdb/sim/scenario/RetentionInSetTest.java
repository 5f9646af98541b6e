// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Retention on the members of a set. */
class RetentionInSetTest {
  private static int count(TestMember member, String collection) {
    String command = "{count: '" + collection + "', query: {}, $readPreference: {mode: 'nearest'}}";
    return member.ok(command).get("n").int32();
  }

  private static void insert(TestSet set, String collection, int documents) {
    set.primary()
        .ok("{insert: '" + collection + "', documents: [" + "{},".repeat(documents - 1) + "{}]}");
  }

  @Test
  void aMemberThatCopiedItsDataKnowsTheSameAgesWhenItLeads() {
    try (TestSet set = TestSet.of(3).initiate()) {
      insert(set, "c", 30);
      set.advance(70_000);
      insert(set, "c", 70);
      TestMember old = set.primary();
      TestMember copied = set.member(old == set.member(0) ? 1 : 0);
      copied.wipe();
      copied.restart();
      set.advance(15_000);
      old.ok("{collMod: 'c', expireAfterSeconds: 60, expiry: false}");
      set.advance(2000);
      for (TestMember member : set.members()) {
        assertThat(member.ok("{countExpired: 'c'}").get("n").int64())
            .as("%s", member)
            .isEqualTo(30);
      }
      old.kill();
      set.primary().ok("{collMod: 'c', expiry: true}");
      old.restart();
      set.advance(10_000);
      assertThat(set.members()).allSatisfy(member -> assertThat(count(member, "c")).isEqualTo(70));
      set.advance(50_000);
      assertThat(set.members()).allSatisfy(member -> assertThat(count(member, "c")).isZero());
    }
  }

  @Test
  void aMemberThatGetsACollectionInMemoryBackKnowsItsAges() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember member = set.member(set.primary() == set.member(0) ? 1 : 0);
      set.primary().ok("{create: 'm', storage: 'memory', expireAfterSeconds: 20, expiry: false}");
      insert(set, "m", 3);
      set.advance(30_000);
      set.primary().ok("{update: 'm', updates: [{q: {}, u: {$set: {a: 1}}, multi: true}]}");
      insert(set, "m", 4);
      set.advance(1000);
      member.kill();
      member.restart();
      set.advance(8000);
      assertThat(count(member, "m")).isEqualTo(7);
      assertThat(member.ok("{countExpired: 'm'}").get("n").int64()).isEqualTo(3);
    }
  }

  @Test
  void whileAMemberIsOlderOnlyClusteredCollectionsExpire() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember old = set.member(set.primary() == set.member(0) ? 1 : 0);
      old.restartKnowing(3);
      set.advance(5000);
      insert(set, "c", 1);
      set.primary()
          .ok(
              "{create: 'k', clusteredIndex: {key: {_id: 1}, unique: true}, expireAfterSeconds: 9}");
      set.primary().ok("{collMod: 'k', expireAfterSeconds: 5}");
      for (String command :
          List.of(
              "{create: 'd', expireAfterSeconds: 5}",
              "{collMod: 'c', expireAfterSeconds: 5}",
              "{collMod: 'k', expiry: false}",
              "{create: 'd', capped: true, size: 256, discard: 'new'}",
              "{collMod: 'c', maxDocumentBytes: 100}",
              "{collMod: 'c', allowDelete: false}",
              "{collMod: 'c', allowPurge: false}")) {
        assertThat(set.primary().run("test", command).get("errmsg").toString())
            .as(command)
            .contains(old.host().toString());
      }
    }
  }
}
