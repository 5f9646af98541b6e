// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: a collection in memory lasts as long as one member has it, and no member shows a part. */
class MemoryStorageTest {
  private static final String COUNT = "{count: 'm', query: {}, $readPreference: {mode: 'nearest'}}";

  private static TestSet withDocuments(int size) {
    TestSet set = TestSet.of(size).initiate();
    set.primary().ok("{create: 'm', storage: 'memory'}");
    for (int id = 0; id < 5; id++) {
      insert(set, id, size);
    }
    return set;
  }

  private static void insert(TestSet set, int id, int members) {
    Doc reply =
        set.primary()
            .ok(
                "{insert: 'm', documents: [{_id: "
                    + id
                    + "}], writeConcern: {w: "
                    + members
                    + "}}");
    assertThat(reply.has("writeErrors")).as("%s", reply).isFalse();
  }

  /** The number of documents, or -1 while the member refuses to read them. */
  private static long count(TestMember member) {
    Value count = member.run("test", COUNT).get("n");
    return count.isNumber() ? Numbers.toLong(count) : -1;
  }

  private static void awaitCount(TestSet set, TestMember member, long documents) {
    for (int i = 0; i < 600 && count(member) < 0; i++) {
      set.advance(50);
    }
    assertThat(count(member)).isEqualTo(documents);
  }

  @Test
  void outlastsTheRestartOfOneMemberAfterAnother() {
    try (TestSet set = withDocuments(3)) {
      int documents = 5;
      for (TestMember member : set.members()) {
        member.kill();
        insert(set, documents++, 2);
        member.restart();
        awaitCount(set, member, documents);
      }
      insert(set, documents++, 3);
      set.advance(100);
      for (TestMember member : set.members()) {
        awaitCount(set, member, documents);
      }
    }
  }

  @Test
  void isEmptyButUsableAfterAllMembersHaveRestarted() {
    try (TestSet set = withDocuments(3)) {
      set.members().forEach(TestMember::kill);
      set.members().forEach(TestMember::restart);
      set.members().forEach(member -> awaitCount(set, member, 0));
      insert(set, 0, 3);
      set.advance(100);
      set.members().forEach(member -> awaitCount(set, member, 1));
    }
  }

  @Test
  void primaryWithoutThemGetsThemFromTheOneSecondaryThatHasThem() {
    try (TestSet set = withDocuments(3)) {
      TestMember survivor = restartTwoWithoutTheThird(set);
      set.advance(2000);
      assertThat(count(set.primary())).isEqualTo(-1);

      set.isolate(survivor, false);
      set.members().forEach(member -> awaitCount(set, member, 5));
    }
  }

  @Test
  void primaryGivesThemUpForAllWhenThatSecondaryStaysAway() {
    try (TestSet set = withDocuments(3)) {
      TestMember survivor = restartTwoWithoutTheThird(set);
      awaitCount(set, set.primary(), 0);
      insert(set, 0, 2);

      set.isolate(survivor, false);
      set.until(() -> survivor.applied().equals(set.primary().applied()), 30_000);
      awaitCount(set, survivor, 1);
    }
  }

  private static TestMember restartTwoWithoutTheThird(TestSet set) {
    TestMember primary = set.primary();
    TestMember survivor =
        set.members().stream().filter(member -> member != primary).findFirst().orElseThrow();
    set.isolate(survivor, true);
    List<TestMember> others = set.members().stream().filter(member -> member != survivor).toList();
    others.forEach(TestMember::kill);
    others.forEach(TestMember::restart);
    assertThat(set.primary()).isNotSameAs(survivor);
    return survivor;
  }

  @Test
  void memberWithAnEmptyDiskGetsThemAfterItsInitialSync() {
    try (TestSet set = withDocuments(3)) {
      TestMember primary = set.primary();
      primary.ok("admin", "{fsync: 1}");
      TestMember member =
          set.members().stream().filter(each -> each != primary).findFirst().orElseThrow();
      member.kill();
      member.wipe();
      member.restart();
      awaitCount(set, member, 5);
    }
  }

  @Test
  void rollbackKeepsWhatWasCommittedWithoutAskingAnybody() {
    try (TestSet set = withDocuments(3)) {
      TestMember former = set.primary();
      former.ok("admin", "{fsync: 1}");
      set.isolate(former, true);
      insert(set, 100, 1);
      set.until(() -> !former.isWritable(), 30_000);
      insert(set, 5, 2);
      insert(set, 6, 2);
      set.isolate(former, false);
      set.until(() -> former.applied().equals(set.primary().applied()), 30_000);

      awaitCount(set, former, 7);
      assertThat(set.sent(former, "_memoryDocuments")).isZero();
    }
  }

  @Test
  void largeDocumentsComeBackInSeveralParts() {
    try (TestSet set = withDocuments(3)) {
      TestMember primary = set.primary();
      String text = "x".repeat(100_000);
      for (int i = 0; i < 45; i++) {
        primary.ok("{insert: 'm', documents: [{text: '" + text + "'}], writeConcern: {w: 3}}");
      }
      TestMember member =
          set.members().stream().filter(each -> each != primary).findFirst().orElseThrow();
      member.restart();

      awaitCount(set, member, 50);
      assertThat(set.sent(member, "_memoryDocuments")).isGreaterThan(1);
    }
  }

  @Test
  void memberThatIsStartedAloneShowsItEmpty() {
    try (TestSet set = withDocuments(3)) {
      TestMember member = set.member(2);
      member.kill();
      member.restartAlone();
      assertThat(count(member)).isZero();
    }
  }
}
