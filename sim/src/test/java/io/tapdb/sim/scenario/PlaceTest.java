// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import org.junit.jupiter.api.Test;

/** Members that cannot find themselves in the configuration at once. */
final class PlaceTest {
  private static TestMember secondary(TestSet set) {
    TestMember primary = set.primary();
    TestMember other =
        set.members().stream().filter(each -> each != primary).findFirst().orElseThrow();
    set.until(() -> other.state() == MemberState.SECONDARY, 20_000);
    return other;
  }

  /** A restarted member that cannot reach its own address. */
  private static TestMember lost(TestSet set) {
    TestMember member = secondary(set);
    set.hideFromItself(member, true);
    member.kill();
    member.restart();
    set.advance(1000);
    assertThat(member.state()).isEqualTo(MemberState.STARTUP);
    return member;
  }

  @Test
  void aMemberThatLooksForItsPlaceCannotBeginAnotherSet() {
    try (TestSet set = TestSet.of(2).initiate()) {
      TestMember member = lost(set);
      Doc reply =
          member.run(
              "admin",
              "{replSetInitiate: {_id: 'rs0', members: [{_id: 0, host: '"
                  + member.host()
                  + "'}]}}");
      assertThat(reply.get("code").int32()).as("%s", reply).isEqualTo(23);
      set.hideFromItself(member, false);
      set.until(() -> member.state() == MemberState.SECONDARY, 20_000);
      set.primary().ok("{insert: 'a', documents: [{_id: 1}], writeConcern: {w: 2}}");
    }
  }

  @Test
  void aMemberThatDidNotFindItselfLooksAgain() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember member = lost(set);
      set.advance(200_000);
      assertThat(member.state()).isEqualTo(MemberState.REMOVED);
      set.hideFromItself(member, false);
      set.until(() -> member.state() == MemberState.SECONDARY, 20_000);
    }
  }

  @Test
  void oneSearchIsMadeHoweverOftenOthersTellOfTheSameConfiguration() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember member = lost(set);
      long before = set.sent(member, "hello");
      set.advance(20_000);
      // ten looks at three hosts
      assertThat(set.sent(member, "hello") - before).isBetween(3L, 45L);
    }
  }

  private static long warnings(TestMember member) {
    return member.events().stream().filter(each -> each.id() == 7310065).count();
  }

  @Test
  void membersWhoseDirectoriesWereSwappedSaySo() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember one = secondary(set);
      TestMember two =
          set.members().stream()
              .filter(each -> each != one && each != set.primary())
              .findFirst()
              .orElseThrow();
      set.until(() -> two.state() == MemberState.SECONDARY, 20_000);
      one.kill();
      one.restart();
      set.until(() -> one.state() == MemberState.SECONDARY, 20_000);
      assertThat(warnings(one)).isZero();
      one.kill();
      two.kill();
      one.swapDisks(two);
      one.restart();
      two.restart();
      set.until(() -> one.state() == MemberState.SECONDARY, 20_000);
      set.until(() -> two.state() == MemberState.SECONDARY, 20_000);
      assertThat(warnings(one)).isOne();
      assertThat(warnings(two)).isOne();
    }
  }
}
