// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Members that come back with an empty disk, or with an old snapshot of theirs. */
final class LostDisksTest {
  private static final String SET_BACK =
      "This member lacks committed entries that it has had; its disk was set back";

  private static Doc insert(TestMember primary, String concern) {
    return primary.run(
        "test",
        "{insert: 'a', documents: [{}], writeConcern: {w: " + concern + ", wtimeout: 20000}}");
  }

  private static void commit(TestMember primary) {
    primary.ok("{insert: 'a', documents: [{}], writeConcern: {w: 'majority', wtimeout: 20000}}");
  }

  private static int count(TestMember primary) {
    return primary.ok("{count: 'a'}").get("n").int32();
  }

  private static List<TestMember> secondaries(TestSet set) {
    TestMember primary = set.primary();
    insert(primary, "" + set.members().size());
    return set.members().stream().filter(each -> each != primary).toList();
  }

  private static List<Doc> problems(TestMember member) {
    return member.ok("admin", "{replSetHealth: 1}").get("problems").doc().documents();
  }

  private static Optional<Doc> problem(TestMember member, String name) {
    return problems(member).stream()
        .filter(it -> it.get("problem").string().equals(name))
        .findAny();
  }

  /** Leaves the stale and the empty member running, and returns the one that has the write. */
  private static TestMember loseOneHolderAndStopTheOther(TestSet set) {
    List<TestMember> others = secondaries(set);
    TestMember holder = set.primary();
    others.getFirst().kill();
    commit(holder);
    holder.kill();
    others.getLast().wipe();
    others.forEach(TestMember::restart);
    set.advance(60_000);
    return holder;
  }

  private static List<TestMember> alive(TestSet set) {
    return set.members().stream().filter(TestMember::isAlive).toList();
  }

  @Test
  void anEmptyMemberAndAStaleOneWaitForTheOneWithTheWrite() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember holder = loseOneHolderAndStopTheOther(set);
      assertThat(set.writable()).isEmpty();
      for (TestMember each : alive(set)) {
        assertThat(problem(each, "noPrimaryYet")).isEmpty();
        Doc waits = problem(each, "waitsForMember").orElseThrow();
        assertThat(waits.get("hosts").toString()).contains(holder.host().toString());
        assertThat(waits.get("text").string()).contains("force", "their newest write is of 20");
        each.kill();
        each.restart();
        set.advance(5000);
      }
      set.advance(60_000);
      assertThat(set.writable()).isEmpty();

      holder.restart();
      assertThat(count(set.primary())).isEqualTo(2);
      commit(set.primary());
    }
  }

  @Test
  void aForcedConfigurationEndsTheWait() {
    try (TestSet set = TestSet.of(3).initiate()) {
      loseOneHolderAndStopTheOther(set);
      List<String> members =
          alive(set).stream()
              .map(it -> "{_id: " + set.members().indexOf(it) + ", host: '" + it.host() + "'}")
              .toList();
      String config = "{_id: '" + set.name() + "', version: 9, members: " + members + "}";
      alive(set).getFirst().ok("admin", "{replSetReconfig: " + config + ", force: true}");
      assertThat(count(set.primary())).isOne();
      commit(set.primary());
    }
  }

  @Test
  void twoEmptyMembersNeedNoOperator() {
    try (TestSet set = TestSet.of(3).initiate()) {
      List<TestMember> others = secondaries(set);
      set.primary().kill();
      others.forEach(TestMember::wipe);
      set.members().forEach(TestMember::restart);
      assertThat(count(set.primary())).isOne();
      commit(set.primary());
    }
  }

  @Test
  void oneOfFiveComesBackWhileAnotherIsDown() {
    try (TestSet set = TestSet.of(5).initiate()) {
      List<TestMember> others = secondaries(set);
      others.getFirst().kill();
      others.getLast().wipe();
      others.getLast().restart();
      set.advance(15_000);
      set.primary().kill();
      assertThat(count(set.primary())).isOne();
      commit(set.primary());
    }
  }

  @Test
  void anEmptyMemberCommitsNothingForAPrimaryThatItMayHaveReplaced() {
    try (TestSet set = TestSet.of(3).initiate()) {
      List<TestMember> others = secondaries(set);
      TestMember primary = set.primary();
      others.getFirst().kill();
      others.getLast().wipe();
      others.getLast().restart();
      set.until(() -> others.getLast().state() == MemberState.SECONDARY, 30_000);
      assertThat(insert(primary, "'majority'").has("writeConcernError")).isTrue();
      assertThat(problem(primary, "waitsForMember").orElseThrow().get("text").string())
          .startsWith("majority writes wait");

      others.getFirst().restart();
      set.advance(3000);
      others.getFirst().kill();
      commit(primary);
    }
  }

  @Test
  void thePrimaryNamesAnEmptyMemberThatCannotReachTheThird() {
    try (TestSet set = TestSet.of(3).initiate()) {
      List<TestMember> others = secondaries(set);
      set.separate(others.getFirst(), others.getLast());
      others.getLast().wipe();
      others.getLast().restart();
      set.advance(30_000);
      assertThat(problem(set.primary(), "waitsForMember").orElseThrow().get("text").string())
          .startsWith(others.getLast().host().toString());
    }
  }

  @Test
  void aNewSetNeedsNoMemberThatDiesAtOnce() {
    try (TestSet set = TestSet.of(3)) {
      List<String> members =
          set.members().stream()
              .map(it -> "{_id: " + set.members().indexOf(it) + ", host: '" + it.host() + "'}")
              .toList();
      set.separate(set.member(1), set.member(2));
      set.member(0)
          .ok("admin", "{replSetInitiate: {_id: '" + set.name() + "', members: " + members + "}}");
      set.member(2).kill();
      commit(set.primary());
    }
  }

  @Test
  void aMemberThatKnowsBetterKeepsAnOldSnapshotFromVoting() {
    try (TestSet set = TestSet.of(3).initiate()) {
      List<TestMember> others = secondaries(set);
      TestMember holder = set.primary();
      TestMember stale = others.getFirst();
      TestMember restored = others.getLast();
      Runnable restore = restored.snapshotDisks();
      commit(holder);
      set.advance(5000);
      set.isolate(stale, true);
      commit(holder);
      holder.kill();
      restore.run();
      restored.restart();
      set.isolate(stale, false);
      set.advance(60_000);
      assertThat(restored.messages()).contains(SET_BACK);
      assertThat(set.writable()).isEmpty();
      assertThat(problem(stale, "waitsForMember")).isPresent();

      holder.restart();
      assertThat(count(set.primary())).isEqualTo(3);
    }
  }
}
