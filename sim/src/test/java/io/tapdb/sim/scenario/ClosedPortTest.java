// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.sim.net.Firewall;
import io.tapdb.sim.net.Firewall.Mode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a set does, and what it reports, when members run but cannot connect to each other. */
final class ClosedPortTest {
  /** A set that is led by its last member, which has a higher priority. */
  private static TestSet set(int size) {
    TestSet set = TestSet.of(size).initiate("priority: 2");
    set.until(set.members().getLast()::isWritable, 60_000);
    set.advance(5000);
    return set;
  }

  private static List<TestMember> secondaries(TestSet set) {
    return set.members().subList(0, set.members().size() - 1);
  }

  private static Map<String, Doc> problems(TestMember member) {
    return member.ok("admin", "{replSetHealth: 'own'}").get("problems").doc().documents().stream()
        .collect(Collectors.toMap(each -> each.get("problem").string(), each -> each));
  }

  private static long term(TestMember member) {
    return member.node().membership().view().term();
  }

  private static void writeToAll(TestSet set) {
    Doc reply =
        set.primary()
            .ok(
                "{insert: 'a', documents: [{}], writeConcern: {wtimeout: 9000, w: "
                    + set.members().size()
                    + "}}");
    assertThat(reply.has("writeConcernError")).as("%s", reply).isFalse();
  }

  private static void assertOnly(
      TestMember reporter, String problem, TestMember host, String text) {
    Map<String, Doc> problems = problems(reporter);
    assertThat(problems).containsOnlyKeys(problem);
    assertThat(problems.get(problem).get("host").string()).isEqualTo(host.host().toString());
    assertThat(problems.get(problem).get("text").string()).contains(text);
    assertThat(problems.get(problem).toString()).doesNotContain("start");
  }

  @ParameterizedTest
  @EnumSource(names = {"DROP", "RESET"})
  void aPrimaryThatTakesNoConnectionsIsReplacedAndNamed(Mode mode) {
    try (TestSet set = set(3)) {
      TestMember old = set.primary();
      List<Firewall.Rule> rules = set.closePort(old, secondaries(set), mode);
      old.ok("{insert: 'a', documents: [{}], writeConcern: {w: 1}}");

      set.until(() -> secondaries(set).stream().anyMatch(TestMember::isWritable), 15_000);
      long term = term(set.primary());
      set.advance(60_000);
      writeToAll(set);

      assertThat(term(old)).isEqualTo(term);
      assertOnly(old, "takesNoConnections", old, set.member(0).host().toString());
      for (TestMember other : secondaries(set)) {
        assertOnly(other, "memberUnreachable", old, "takes no connections");
      }

      rules.forEach(Firewall.Rule::remove);
      set.until(old::isWritable, 30_000);
      set.advance(5000);
      assertThat(set.members()).allMatch(each -> problems(each).isEmpty());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"DROP_NEW", "RESET_NEW"})
  void aPrimaryStaysForAsLongAsTheOpenConnectionsLast(Mode mode) {
    try (TestSet set = set(3)) {
      TestMember old = set.primary();
      set.closePort(old, secondaries(set), mode);
      set.advance(40_000);
      assertThat(set.primary()).isEqualTo(old);
      writeToAll(set);

      set.breakConnections(old);

      set.until(() -> secondaries(set).stream().anyMatch(TestMember::isWritable), 15_000);
    }
  }

  @Test
  void aPrimaryStaysWhileMostMembersFetchThroughAnother() {
    try (TestSet set = set(5)) {
      TestMember primary = set.primary();
      long term = term(primary);
      set.closePort(primary, set.members().subList(1, 4), Mode.DROP);
      primary.ok("{insert: 'a', documents: [{}], writeConcern: {w: 1}}");

      set.advance(90_000);

      writeToAll(set);
      assertThat(term(set.primary())).isEqualTo(term);
      assertThat(problems(primary)).isEmpty();
    }
  }

  @Test
  void aSecondaryThatReplicatesThroughAnotherExpectsNoElection() {
    try (TestSet set = set(3)) {
      TestMember primary = set.primary();
      long term = term(primary);
      set.separate(primary, set.member(0));
      set.advance(60_000);
      writeToAll(set);

      for (int second = 0; second < 30; second++) {
        assertOnly(set.member(0), "memberUnreachable", primary, "through " + set.member(1).host());
        set.advance(1000);
      }
      assertThat(term(set.primary())).isEqualTo(term);
    }
  }

  @Test
  void twoMembersSayWhyTheyHaveNoPrimary() {
    try (TestSet set = set(2)) {
      TestMember old = set.primary();
      set.closePort(old, secondaries(set), Mode.DROP);
      set.advance(30_000);

      for (TestMember each : set.members()) {
        assertThat(problems(each).get("noPrimaryNoMajority").toString())
            .contains(old.host() + ". Mend the network")
            .doesNotContainIgnoringCase("start")
            .doesNotContain("force");
      }
    }
  }

  @Test
  void aMemberThatHasEndedIsNotTakenForUnreachable() {
    try (TestSet set = set(3)) {
      set.primary().kill();

      for (int second = 0; second < 15; second++) {
        set.advance(1000);
        assertThat(problems(set.member(0))).doesNotContainKey("memberUnreachable");
      }
      assertThat(problems(set.member(0))).containsKey("memberDown");
    }
  }
}
