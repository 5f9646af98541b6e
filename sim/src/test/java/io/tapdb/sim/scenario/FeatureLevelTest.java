// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.RunningOperation;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Goal: a set works while its members are upgraded, and no old member gets what it cannot read. */
class FeatureLevelTest {
  private static final int OLD = 0;
  private static final String TOO_OLD = "A member of an older version gets neither log nor data";

  private static TestSet set(int... known) {
    TestSet set = TestSet.of(known.length).atLevelZero();
    for (int i = 0; i < known.length; i++) {
      set.member(i).restartKnowing(known[i]);
    }
    return set.initiate();
  }

  /** Requests level 1 from a member, as a command does, without waiting for the answer. */
  private static List<String> ask(TestSet set, TestMember member) {
    List<String> answers = new ArrayList<>();
    RunningOperation operation =
        new RunningOperation(
            9, new Connection(9, "client:9"), "test", Json.parse("{x: 1}"), set.clock());
    member
        .node()
        .levels()
        .require(
            1,
            "transactions",
            operation,
            () -> answers.add("ok"),
            refused ->
                answers.add(((TapdbException) refused).code().code() + " " + refused.getMessage()));
    return answers;
  }

  private static String require(TestSet set, TestMember member) {
    List<String> answers = ask(set, member);
    set.until(() -> !answers.isEmpty(), 60_000);
    assertThat(answers).hasSize(1);
    return answers.getFirst();
  }

  private static TestMember secondary(TestSet set) {
    return set.members().stream()
        .filter(each -> each.isAlive() && each != set.primary())
        .findFirst()
        .orElseThrow();
  }

  private static void write(TestSet set, int id, int members) {
    set.primary()
        .ok("{insert: 'a', documents: [{_id: " + id + "}], writeConcern: {w: " + members + "}}");
  }

  private static int level(TestMember member) {
    return member.node().levels().current();
  }

  private static void assertLevel(TestSet set, int level) {
    for (TestMember each : set.members()) {
      assertThat(level(each)).as("%s", each).isEqualTo(level);
      assertThat(each.markedLevel()).as("%s", each).isEqualTo(level);
    }
  }

  private static String problems(TestMember member) {
    return member.ok("admin", "{replSetHealth: 1}").get("problems").toString();
  }

  @Test
  void theLevelIsRaisedOnAllMembersAndStays() {
    try (TestSet set = set(1, 1, 1)) {
      set.advance(3000);
      write(set, 1, 3);
      assertLevel(set, 0);
      assertThat(require(set, set.primary())).isEqualTo("ok");
      write(set, 2, 3);
      assertLevel(set, 1);
      assertThat(require(set, set.primary())).isEqualTo("ok");
      Doc stored = set.primary().ok("admin", "{find: 'system.version'}");
      assertThat(show(stored, "cursor.firstBatch.0")).contains("featureLevel", "\"level\": 1");
      Doc status = set.primary().ok("admin", "{replSetGetStatus: 1}");
      assertThat(show(status, "featureLevel")).isEqualTo("1");
      assertThat(show(status, "members.0.featureLevel")).isEqualTo("1");
      set.members().forEach(TestMember::kill);
      set.members().forEach(TestMember::restart);
      assertThat(require(set, set.primary())).isEqualTo("ok");
      write(set, 3, 3);
      assertLevel(set, 1);
    }
  }

  @Test
  void aMemberOfTheFirstVersionIsNamedUntilItIsUpgraded() {
    try (TestSet set = set(1, 1, OLD)) {
      set.advance(3000);
      write(set, 1, 3);
      assertThat(require(set, set.primary()))
          .startsWith("238 transactions need feature level 1")
          .contains("m2:27017", "knows feature level 0 only", "TapDB 0.2.0 or later");
      write(set, 2, 3);
      assertLevel(set, 0);
      set.member(2).restartKnowing(1);
      set.advance(5000);
      assertThat(require(set, set.primary())).isEqualTo("ok");
      write(set, 3, 3);
      assertLevel(set, 1);
    }
  }

  @Test
  void aPrimaryOfTheFirstVersionLeadsNewMembers() {
    try (TestSet set = set(OLD, 1, 1)) {
      set.advance(3000);
      write(set, 1, 3);
      TestMember old = set.member(0);
      if (set.primary() == old) {
        old.kill();
        set.primary();
        old.restartKnowing(OLD);
      }
      set.advance(5000);
      write(set, 2, 3);
      assertThat(require(set, set.primary())).contains("m0:27017");
    }
  }

  @Test
  void whatAMemberSaidBeforeItWentDownCounts() {
    try (TestSet set = set(1, 1, 1)) {
      set.advance(3000);
      TestMember down = secondary(set);
      down.kill();
      set.advance(20_000);
      assertThat(require(set, set.primary())).isEqualTo("ok");
      write(set, 1, 2);
      down.restart();
      write(set, 2, 3);
      assertLevel(set, 1);
    }
  }

  @Test
  void aMemberThatNeverAnsweredDoesNotCount() {
    try (TestSet set = set(1, 1, 1)) {
      set.advance(3000);
      set.members().forEach(TestMember::kill);
      set.member(0).restart();
      set.member(1).restart();
      assertThat(require(set, set.primary()))
          .startsWith("238 ")
          .contains("m2:27017 has not answered since this member started");
      set.member(2).restart();
      set.advance(3000);
      assertThat(require(set, set.primary())).isEqualTo("ok");
    }
  }

  @Test
  void aDowngradedMemberGetsNoLogAndBothSidesSayWhy() {
    try (TestSet set = set(1, 1, 1)) {
      set.advance(3000);
      write(set, 1, 3);
      // by then its store has it
      set.advance(2000);
      TestMember downgraded = secondary(set);
      downgraded.kill();
      assertThat(require(set, set.primary())).isEqualTo("ok");
      write(set, 2, 2);
      // its directory is from before, so the old version opens it
      assertThat(downgraded.markedLevel()).isZero();
      downgraded.restartKnowing(OLD);
      set.advance(10_000);
      assertThat(show(downgraded.ok("{count: 'a', $readPreference: {mode: 'nearest'}}"), "n"))
          .isEqualTo("1");
      assertThat(set.primary().messages()).containsOnlyOnce(TOO_OLD);
      assertThat(downgraded.events().toString()).contains("upgrade it to TapDB 0.2.0 or later");
      assertThat(problems(set.primary())).contains("memberTooOld", downgraded.host().toString());
      downgraded.restartKnowing(1);
      write(set, 3, 3);
      set.advance(3000);
      assertThat(problems(set.primary())).isEqualTo("[]");
      assertLevel(set, 1);
      assertThatThrownBy(() -> downgraded.restartKnowing(OLD))
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining("feature level 1")
          .hasMessageContaining("TapDB 0.2.0 or later");
      downgraded.restartKnowing(1);
    }
  }

  @Test
  void anOldMemberOnAnEmptyDirectoryGetsNoFiles() {
    try (TestSet set = set(1, 1, 1)) {
      set.advance(3000);
      assertThat(require(set, set.primary())).isEqualTo("ok");
      write(set, 1, 3);
      set.advance(70_000);
      TestMember replaced = secondary(set);
      replaced.wipe();
      replaced.restartKnowing(OLD);
      set.advance(30_000);
      assertThat(replaced.state()).isEqualTo(MemberState.STARTUP2);
      assertThat(replaced.events().toString()).contains("TapDB 0.2.0 or later");
      assertThat(replaced.markedLevel()).isZero();
      replaced.restartKnowing(1);
      write(set, 2, 3);
      assertLevel(set, 1);
    }
  }

  @Test
  void aRaiseThatNoMajorityHasIsTakenBack() {
    try (TestSet set = set(1, 1, 1)) {
      set.advance(3000);
      write(set, 1, 3);
      TestMember first = set.primary();
      set.isolate(first, true);
      List<String> answers = ask(set, first);
      set.until(() -> set.primary() != first && !answers.isEmpty(), 60_000);
      assertThat(answers).singleElement().asString().startsWith("189 ");
      assertThat(first.markedLevel()).isEqualTo(1);
      write(set, 2, 2);
      set.isolate(first, false);
      set.until(() -> first.state() == MemberState.SECONDARY && level(first) == 0, 60_000);
      write(set, 3, 3);
      assertLevel(set, 0);
      assertThat(require(set, set.primary())).isEqualTo("ok");
      write(set, 4, 3);
      assertLevel(set, 1);
    }
  }

  @Test
  void anOldNodeCannotJoinASetOfAHigherLevel() {
    try (TestSet set = set(1, 1, 1)) {
      set.advance(3000);
      assertThat(require(set, set.primary())).isEqualTo("ok");
      TestMember fourth = set.add(Map.of());
      fourth.restartKnowing(OLD);
      assertThat(join(set, fourth.host().toString()))
          .contains("\"code\": 93", "m3:27017", "knows feature level 0 only");
      fourth.restartKnowing(1);
      assertThat(join(set, fourth.host().toString())).contains("\"ok\": 1.0");
      write(set, 1, 4);
      assertLevel(set, 1);
    }
  }

  @Test
  void newHostsThatAreSilentAreWaitedForTogether() {
    try (TestSet set = set(1)) {
      assertThat(require(set, set.primary())).isEqualTo("ok");
      StringBuilder silent = new StringBuilder();
      for (int id = 10; id < 16; id++) {
        TestMember each = set.add(Map.of());
        set.isolate(each, true);
        silent.append("{_id: " + id + ", host: '" + each.host() + "', votes: 0, priority: 0}, ");
      }
      long before = set.clock().millis();
      assertThat(addMembers(set, silent.toString())).contains("\"ok\": 1.0");
      assertThat(set.clock().millis() - before).isLessThan(15_000);
    }
  }

  private static String join(TestSet set, String host) {
    return addMembers(set, "{_id: 9, host: '" + host + "'}, ");
  }

  private static String addMembers(TestSet set, String members) {
    Doc config = set.primary().ok("admin", "{replSetGetConfig: 1}").get("config").doc();
    int version = config.get("version").int32();
    String changed =
        config
            .toString()
            .replace("\"version\": " + version, "\"version\": " + (version + 1))
            .replaceFirst("\"members\": \\[", "\"members\": [" + members);
    return set.primary().run("admin", "{replSetReconfig: " + changed + "}").toString();
  }

  @Test
  void aNameThatTheFirstVersionDiesOfWaitsForAllMembers() {
    try (TestSet set = set(1, 1, OLD)) {
      TestMember fourth = set.add(Map.of());
      set.advance(3000);
      assertThat(join(set, "also_m3:27017")).contains("\"code\": 93", "m2:27017", "0.2.0");
      set.member(2).restartKnowing(1);
      set.advance(3000);
      fourth.kill();
      assertThat(join(set, "also_m3:27017"))
          .contains("\"code\": 93", "also_m3:27017", "has not answered");
      fourth.restart();
      assertThat(join(set, "also_m3:27017")).contains("\"ok\": 1.0");
      write(set, 1, 4);
      for (TestMember each : set.members()) {
        assertThat(level(each)).isZero();
        assertThat(each.markedLevel()).isEqualTo(1);
      }
    }
  }

  @Test
  void aConfigurationWithSuchANameNeverReachesTheFirstVersion() {
    try (TestSet set = set(1, 1, 1)) {
      set.add(Map.of());
      set.advance(3000);
      assertThat(join(set, "also_m3:27017")).contains("\"ok\": 1.0");
      write(set, 1, 4);
      TestMember replaced = set.member(1) == set.primary() ? set.member(2) : set.member(1);
      replaced.wipe();
      replaced.restartKnowing(OLD);
      set.advance(20_000);
      assertThat(replaced.node().membership().view().config()).isEmpty();
      assertThat(problems(set.primary())).contains("memberTooOld", replaced.host().toString());
      replaced.restartKnowing(1);
      write(set, 2, 4);
    }
  }

  /** A delayed member does not know at its start everything that its log contains. */
  @Test
  void aNameDoesNotCountForTheDataOfADelayedMember() {
    try (TestSet set = set(1, 1, 1)) {
      TestMember delayed = set.add(Map.of());
      set.advance(3000);
      String member =
          "{_id: 9, host: 'also_m3:27017', votes: 0, priority: 0, secondaryDelaySecs: 3600}, ";
      assertThat(addMembers(set, member)).contains("\"ok\": 1.0");
      set.advance(20_000);
      write(set, 1, 3);
      set.advance(20_000);
      delayed.kill();
      delayed.restart();
      set.advance(3000);
      assertThat(delayed.markedLevel()).isEqualTo(1);
      assertThat(level(delayed)).isZero();
    }
  }

  @Test
  void aNodeThatRunsAloneRaisesAtOnce() {
    try (TestSet set = TestSet.of(1).atLevelZero()) {
      set.member(0).restartAlone();
      assertThat(require(set, set.member(0))).isEqualTo("ok");
      assertThat(level(set.member(0))).isEqualTo(1);
      set.member(0).restartAlone();
      assertThat(level(set.member(0))).isEqualTo(1);
    }
  }
}
