// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What health advises a removed member, and what adding it does to the set. */
final class RemovedMemberTest {
  private static final String WRITE =
      "{insert: 'a', documents: [{}], writeConcern: {w: 'majority', wtimeout: 5000}}";

  private static void configure(TestSet set, TestMember on, boolean force, TestMember... listed) {
    Doc present = on.ok("admin", "{replSetGetConfig: 1}").get("config").doc();
    String members =
        Stream.of(listed)
            .map(each -> "{_id: %s, host: '%s'}".formatted(set.members().indexOf(each), each))
            .collect(joining(", "));
    on.ok(
        "admin",
        "{replSetReconfig: {_id: 'rs0', version: %s, members: [%s]}, force: %s}"
            .formatted(present.get("version").int32() + 1, members, force));
  }

  private static Doc finding(TestMember member) {
    List<Doc> problems = member.ok("admin", "{replSetHealth: 1}").get("problems").doc().documents();
    assertThat(problems.getFirst().get("problem").string()).isEqualTo("removed");
    return problems.getFirst();
  }

  private static List<TestMember> secondaries(TestSet set) {
    set.advance(5000);
    return set.members().stream().filter(each -> each != set.primary()).toList();
  }

  /** Forces a configuration on a member that lacks a committed write; returns one that has it. */
  private static TestMember diverged(TestSet set) {
    TestMember survivor = secondaries(set).getFirst();
    TestMember first = set.primary();
    set.isolate(survivor, true);
    first.ok(WRITE);
    configure(set, survivor, true, survivor);
    set.until(survivor::isWritable, 30_000);
    survivor.ok(WRITE);
    set.isolate(survivor, false);
    set.until(() -> first.state() == MemberState.REMOVED, 30_000);
    set.advance(15_000);
    return first;
  }

  @Test
  void aMemberWhoseDataFitIsToldToBeAdded() {
    try (TestSet set = TestSet.of(3).initiate()) {
      List<TestMember> others = secondaries(set);
      TestMember primary = set.primary();
      TestMember out = others.getLast();
      configure(set, primary, false, primary, others.getFirst());
      set.advance(15_000);
      assertThat(finding(out).get("command").string()).startsWith("rs.add");

      set.isolate(out, true);
      assertThat(finding(out).has("command")).as("while nobody can tell").isFalse();
      set.isolate(out, false);
      configure(set, primary, false, primary, others.getFirst(), out);
      set.advance(10_000);
      assertThat(primary.node().membership().view().config().orElseThrow().voterCount())
          .isEqualTo(3);
    }
  }

  @Test
  void aDivergedMemberIsToldToBeEmptiedFirst() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember out = diverged(set);
      TestMember survivor = set.primary();
      assertThat(finding(out).has("command")).isFalse();
      assertThat(finding(out).get("text").string()).contains("diverged", "empty the directory");

      out.kill();
      out.wipe();
      out.restart();
      configure(set, survivor, false, survivor, out);
      set.until(() -> out.state() == MemberState.SECONDARY, 30_000);
      survivor.ok("{insert: 'a', documents: [{}], writeConcern: {w: 2}}");
    }
  }

  @Test
  void aDivergedMemberThatIsAddedAnywayGetsNoVote() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember out = diverged(set);
      TestMember survivor = set.primary();
      // it is a secondary until it has compared the oplogs, and would then stop
      set.dropStreamMessagesOver(0);
      configure(set, survivor, false, survivor, out);
      set.advance(8000);
      assertThat(out.state()).isEqualTo(MemberState.SECONDARY);
      out.kill();
      set.advance(30_000);
      assertThat(survivor.isWritable()).isTrue();
      assertThat(survivor.ok(WRITE).has("writeConcernError")).isFalse();
    }
  }
}
