// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A wiped member between its initial sync and the moment at which it has caught up. */
@Tag("release")
final class FreshMemberTest {
  private static final String TEXT = "x".repeat(4000);

  private static void insert(TestMember primary, int from, int to, String concern) {
    for (int id = from; id < to; id++) {
      primary.ok(
          "{insert: 'a', documents: [{_id: %d, text: '%s'}], writeConcern: {w: %s}}"
              .formatted(id, TEXT, concern));
    }
  }

  private static OpTime last(TestMember member) {
    return member.node().membership().progress().own().written().opTime();
  }

  private static TestMember other(TestSet set, TestMember... but) {
    return set.members().stream()
        .filter(each -> !java.util.List.of(but).contains(each))
        .findFirst()
        .orElseThrow();
  }

  /** Wipes a member and cuts it off after its initial sync, before it has caught up. */
  private static TestMember copiedAndCutOff(TestSet set, TestMember fresh) {
    fresh.wipe();
    fresh.restart();
    set.stopWhen(() -> fresh.messages().contains(COPIED), 60_000);
    set.isolate(fresh, true);
    return fresh;
  }

  private static final String COPIED =
      "The data have been copied; what was written meanwhile follows";

  @Test
  void itHelpsNobodyWhoLacksWhatItMayHaveAcknowledged() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      insert(primary, 0, 20, "3");
      set.advance(130_000);
      TestMember behind = other(set, primary);
      TestMember lost = other(set, primary, behind);
      set.isolate(behind, true);
      insert(primary, 100, 110, "'majority'");
      OpTime acknowledged = last(primary);
      copiedAndCutOff(set, lost);
      assertThat(last(lost)).isLessThan(acknowledged);
      assertThat(last(behind)).isLessThan(acknowledged);
      primary.kill();
      set.isolate(behind, false);
      set.isolate(lost, false);
      set.advance(60_000);
      assertThat(set.writable()).as("%s", set).isEmpty();
      // not even after a restart
      lost.kill();
      lost.restart();
      set.advance(30_000);
      assertThat(set.writable()).as("%s", set).isEmpty();
      primary.restart();
      TestMember next = set.primary();
      assertThat(next.ok("{count: 'a'}").get("n").int32()).isEqualTo(30);
      set.until(() -> last(lost).equals(last(next)), 30_000);
    }
  }

  @Test
  void itCopiesAgainWhenItsSourceHasDroppedWhatComesNext() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      insert(primary, 0, 20, "3");
      set.advance(130_000);
      insert(primary, 100, 105, "3");
      TestMember fresh = other(set, primary);
      copiedAndCutOff(set, fresh);
      // twice of what an oplog of 8 MiB keeps for somebody who copies
      for (int round = 0; round < 12; round++) {
        insert(primary, 1000 + round * 500, 1500 + round * 500, "'majority'");
        set.advance(61_000);
      }
      set.isolate(fresh, false);
      set.until(
          () -> fresh.messages().stream().anyMatch(line -> line.contains("copied again")), 60_000);
      set.until(() -> fresh.state() == MemberState.SECONDARY, 60_000);
      set.until(() -> last(fresh).equals(last(primary)), 30_000);
      assertThat(fresh.ok("{dbHash: 1, $readPreference: {mode: 'secondary'}}").get("md5").string())
          .isEqualTo(primary.ok("{dbHash: 1}").get("md5").string());
    }
  }

  @Test
  void aMemberThatFellOffTheLogSaysSoAndWhatToDo() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      insert(primary, 0, 5, "3");
      TestMember late = other(set, primary);
      set.isolate(late, true);
      for (int round = 0; round < 7; round++) {
        insert(primary, 1000 + round * 500, 1500 + round * 500, "'majority'");
        set.advance(61_000);
      }
      set.isolate(late, false);
      set.until(() -> late.state() == MemberState.RECOVERING, 60_000);
      assertThat(late.ok("admin", "{replSetGetStatus: 1}").get("tooStale").bool()).isTrue();
      assertThat(late.messages())
          .anyMatch(line -> line.contains("too stale") && line.contains("run resync on it"));
      // the message is right
      late.ok("admin", "{resync: 1}");
      set.until(() -> late.state() == MemberState.SECONDARY, 60_000);
      assertThat(late.ok("admin", "{replSetGetStatus: 1}").has("tooStale")).isFalse();
    }
  }
}
