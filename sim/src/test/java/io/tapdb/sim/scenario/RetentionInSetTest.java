// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.List;
import java.util.stream.Stream;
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

  private static List<Integer> counts(TestSet set, String... collections) {
    return Stream.of(collections).map(each -> count(set.primary(), each)).toList();
  }

  @Test
  void whatExpiresOrIsPurgedAtAnOriginStaysInItsArchiveOverARestart() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.primary().ok("{create: 'ORDERS', expireAfterSeconds: 2}");
      set.primary().ok("{create: 'RETURNS'}");
      set.primary()
          .ok(
              "{create: 'ARCHIVE', sources: ['ORDERS', 'RETURNS'], allowDelete: false, allowPurge: false}");
      set.primary().ok("{create: 'REPORT', mirror: 'ARCHIVE'}");
      set.primary().ok("{create: 'COPY', mirror: 'ORDERS'}");
      set.advance(2000);
      insert(set, "ORDERS", 100);
      insert(set, "RETURNS", 100);
      set.advance(5000);
      set.primary().ok("{delete: 'RETURNS', deletes: [{q: {}, limit: 0}]}");
      set.advance(1000);
      assertThat(counts(set, "ORDERS", "RETURNS", "ARCHIVE", "REPORT", "COPY"))
          .containsExactly(0, 0, 200, 200, 100);
      set.members().forEach(TestMember::kill);
      set.members().forEach(TestMember::restart);
      set.primary();
      set.advance(10_000);
      assertThat(counts(set, "ORDERS", "ARCHIVE", "REPORT", "COPY"))
          .containsExactly(0, 200, 200, 100);
    }
  }

  @Test
  void agesTravelWithMirrorsButNotWithSources() {
    try (TestSet set = TestSet.of(3).initiate()) {
      insert(set, "c", 30);
      set.advance(30_000);
      insert(set, "c", 70);
      set.primary().ok("{create: 'copy', mirror: 'c'}");
      set.primary().ok("{create: 'recent', mirror: 'copy', expireAfterSeconds: 20}");
      set.primary()
          .ok(
              "{create: 'entered', mirror: {from: 'c', filter: {a: 1}}, expireAfterSeconds: 20, expiry: false}");
      set.primary().ok("{create: 'gathered', sources: ['c'], expireAfterSeconds: 20}");
      set.advance(3000);
      set.primary().ok("{update: 'c', updates: [{q: {}, u: {$set: {a: 1}}, multi: true}]}");
      set.advance(3000);
      assertThat(counts(set, "copy", "recent", "entered", "gathered"))
          .containsExactly(100, 70, 100, 100);
      for (TestMember member : set.members()) {
        assertThat(member.ok("{countExpired: 'entered'}").get("n").int64()).isEqualTo(30);
      }
    }
  }

  @Test
  void aDocumentThatDoesNotFitHoldsUpALink() {
    try (TestSet set = TestSet.of(1).initiate()) {
      insert(set, "c", 3);
      set.primary().ok("{insert: 'c', documents: [{text: '" + "x".repeat(100) + "'}]}");
      set.primary()
          .ok("{create: 'few', sources: ['c'], capped: true, size: 4096, max: 2, discard: 'new'}");
      set.primary().ok("{create: 'small', mirror: 'c', maxDocumentBytes: 100}");
      set.advance(3000);
      assertThat(counts(set, "few", "small")).containsExactly(2, 3);
      assertThat(set.primary().ok("admin", "{replicationReport: 1}").toString())
          .contains("is full", "maxDocumentBytes of");
      set.primary().ok("{collMod: 'few', cappedMax: 10}");
      set.primary().ok("{collMod: 'small', maxDocumentBytes: 'off'}");
      set.advance(5000);
      assertThat(counts(set, "few", "small")).containsExactly(4, 4);
    }
  }

  @Test
  void theReportCountsWhatARollbackHasLost() {
    try (TestSet set = TestSet.of(3).initiate()) {
      insert(set, "c", 1);
      TestMember old = set.primary();
      set.isolate(old, true);
      old.ok("{insert: 'c', documents: [{}, {}], writeConcern: {w: 1}}");
      set.advance(25_000);
      set.isolate(old, false);
      set.advance(15_000);
      Doc report = set.primary().ok("admin", "{replicationReport: 'test.c'}");
      assertThat(report.get("collections").toString()).contains("\"lost\": 2");
    }
  }

  @Test
  void whileAMemberIsOlderOnlyClusteredCollectionsExpire() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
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
