// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SetHealthTest {
  private static final Map<String, String> TESTING =
      Map.of("enableTestCommands", "1", "flowControlTargetLagSeconds", "4");

  private static TestSet set(int members) {
    return TestSet.of(members, TESTING).initiate();
  }

  /** The problems that a member reports, with their texts. */
  private static Map<String, String> problems(TestMember member) {
    Doc reply = member.ok("admin", "{replSetHealth: 1}");
    Map<String, String> problems = new LinkedHashMap<>();
    FieldCursor each = reply.get("problems").doc().fields();
    while (each.next()) {
      Doc problem = each.value().doc();
      problems.put(problem.get("problem").string(), problem.get("text").string());
    }
    assertThat(reply.get("healthy").bool()).isEqualTo(problems.isEmpty());
    return problems;
  }

  private static TestMember secondary(TestSet set) {
    return set.members().stream()
        .filter(each -> each.isAlive() && each != set.primary())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void nothingIsWrongWithAHealthySet() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      set.primary().ok("{insert: 'a', documents: [{_id: 1}], writeConcern: {w: 3}}");
      set.advance(3000);
      for (TestMember each : set.members()) {
        assertThat(problems(each)).isEmpty();
      }
    }
  }

  @Test
  void aSetThatWasNotInitiatedIsNamed() {
    try (TestSet set = TestSet.of(1, TESTING)) {
      assertThat(problems(set.member(0))).containsOnlyKeys("notInitiated");
    }
  }

  @Test
  void aMemberThatCannotReachItsOwnNameIsNeitherNewNorRemoved() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember lost = secondary(set);
      set.hideFromItself(lost, true);
      lost.kill();
      lost.restart();
      set.advance(100);
      assertThat(problems(lost))
          .containsKey("selfNotFound")
          .doesNotContainKeys("notInitiated", "removed");
      for (long millis : new long[] {5000, 200_000}) {
        set.advance(millis);
        assertThat(problems(lost))
            .containsKey("selfNotFound")
            .doesNotContainKeys("notInitiated", "removed");
        assertThat(problems(lost).get("selfNotFound")).contains("cannot reach " + lost.host());
        for (String command : List.of("replSetHealth", "replSetGetStatus", "listDatabases")) {
          assertThat(lost.run("admin", "{" + command + ": 1}").toString())
              .doesNotContain("rs.initiate", "rs.add");
        }
      }
      set.hideFromItself(lost, false);
      set.advance(20_000);
      assertThat(problems(lost)).isEmpty();
    }
  }

  @Test
  void aDeadMemberIsNamedWithItsHost() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember dead = secondary(set);
      dead.kill();
      set.advance(5000);
      assertThat(problems(set.primary()).get("memberDown")).contains(dead.host().toString());
    }
  }

  @Test
  void aSetWithoutAMajorityIsNamedWithItsNumbers() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember left = secondary(set);
      set.members().stream().filter(each -> each != left).forEach(TestMember::kill);
      set.advance(15_000);
      assertThat(problems(left).get("noPrimaryNoMajority")).contains("takes 2 of 3", "only 1");
    }
  }

  @Test
  void aSetInWhichNobodyMayLeadIsNamed() {
    try (TestSet set = set(3)) {
      TestMember primary = set.primary();
      StringBuilder members = new StringBuilder();
      for (int i = 0; i < 3; i++) {
        members
            .append(i == 0 ? "" : ", ")
            .append("{_id: " + i + ", host: '" + set.member(i).host() + "'")
            .append(set.member(i) == primary ? "}" : ", priority: 0}");
      }
      primary.ok(
          "admin", "{replSetReconfig: {_id: 'rs0', version: 2, members: [" + members + "]}}");
      set.advance(5000);
      primary.kill();
      set.advance(15_000);
      TestMember left =
          set.members().stream().filter(TestMember::isAlive).findFirst().orElseThrow();
      assertThat(problems(left)).containsKey("noPrimaryNobodyElectable");
    }
  }

  @Test
  void whoIsBehindAndWhoHoldsTheCommitPointBackIsNamed() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember primary = set.primary();
      primary.ok("{insert: 'a', documents: [{_id: 0}], writeConcern: {w: 3}}");
      for (TestMember each : set.members()) {
        if (each != primary) {
          each.pause(true);
        }
      }
      primary.ok("{insert: 'a', documents: [{_id: 1}], writeConcern: {w: 1}}");
      primary.begin("test", "{insert: 'a', documents: [{_id: 3}], writeConcern: {w: 3}}");
      set.advance(100);
      assertThat(problems(primary)).as("while a write is on its way").isEmpty();
      set.advance(2900);
      primary.ok("{insert: 'a', documents: [{_id: 2}], writeConcern: {w: 1}}");
      set.advance(100);
      Map<String, String> problems = problems(primary);
      assertThat(problems).containsKeys("memberBehind", "writesWaitForMembers");
      Doc repl = primary.ok("admin", "{serverStatus: 1}").get("repl").doc();
      assertThat(repl.get("myState").int32()).isEqualTo(1);
      assertThat(repl.get("membersDown").int64()).isZero();
      assertThat(repl.get("greatestLagMillis").int64()).isBetween(3000L, 4000L);
      assertThat(problems.get("commitPointHeld"))
          .contains("2 of 3", "change streams wait", secondary(set).host().toString());
      set.members().forEach(each -> each.pause(false));
    }
  }

  @Test
  void writesThatFlowControlHoldsBackAreNamed() {
    try (TestSet set = set(3)) {
      set.members().stream()
          .filter(each -> !each.isWritable())
          .forEach(
              each ->
                  each.ok(
                      "admin",
                      "{configureFailPoint: 'throttleOplogApplication', mode: 'alwaysOn', data:"
                          + " {opsPerSecond: 30}}"));
      new Load(set).run(9000, 200);
      assertThat(problems(set.primary()).get("flowControl")).contains("ms behind", "writes wait");
    }
  }

  @Test
  void aNetworkThatDropsLargePacketsIsNamed() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember primary = set.primary();
      set.dropStreamMessagesOver(1400);
      primary.ok(
          "{insert: 'a', documents: [{s: '" + "x".repeat(2000) + "'}], writeConcern: {w: 1}}");
      for (int look = 0; look < 6; look++) {
        set.advance(7000);
        for (TestMember each : set.members()) {
          assertThat(problems(each).get("oplogNotArriving")).contains("network", "large packets");
        }
      }
      set.dropStreamMessagesOver(Integer.MAX_VALUE);
      set.advance(15_000);
      set.members().forEach(each -> assertThat(problems(each)).isEmpty());
    }
  }

  @Test
  void aFrozenSourceIsNotBlamedOnTheNetwork() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember other = secondary(set);
      set.primary().pause(true);
      for (int look = 0; look < 15; look++) {
        set.advance(1000);
        assertThat(problems(other)).doesNotContainKey("oplogNotArriving");
      }
    }
  }

  @Test
  void aLockOnWritesIsNamed() {
    try (TestSet set = set(1)) {
      set.primary().ok("admin", "{fsync: 1, lock: true}");
      assertThat(problems(set.primary())).containsOnlyKeys("fsyncLocked");
      set.primary().ok("admin", "{fsyncUnlock: 1}");
      assertThat(problems(set.primary())).isEmpty();
    }
  }

  @Test
  void aMemberThatWillNotRunIsNamed() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember frozen = secondary(set);
      frozen.ok("admin", "{replSetFreeze: 100}");
      assertThat(problems(frozen)).containsOnlyKeys("frozen");
    }
  }

  @Test
  void aMemberInMaintenanceIsNamed() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember resting = secondary(set);
      resting.ok("admin", "{replSetMaintenance: true}");
      set.advance(3000);
      assertThat(problems(resting)).containsOnlyKeys("maintenance");
      assertThat(problems(set.primary())).containsKey("recovering");
    }
  }

  @Test
  void aMemberThatWasTakenOutIsNamed() {
    try (TestSet set = set(3)) {
      set.advance(5000);
      TestMember primary = set.primary();
      TestMember out = secondary(set);
      StringBuilder members = new StringBuilder();
      for (int i = 0; i < 3; i++) {
        if (set.member(i) != out) {
          members
              .append(members.isEmpty() ? "" : ", ")
              .append("{_id: " + i + ", host: '" + set.member(i).host() + "'}");
        }
      }
      primary.ok(
          "admin", "{replSetReconfig: {_id: 'rs0', version: 2, members: [" + members + "]}}");
      set.advance(15_000);
      assertThat(problems(out)).containsKey("removed");
    }
  }
}
