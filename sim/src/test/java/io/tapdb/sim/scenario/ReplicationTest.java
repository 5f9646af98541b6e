// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.OpTime;
import io.tapdb.replica.sync.Progress;
import io.tapdb.sim.time.StartDate;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: members have the oplog of their primary, whichever way it gets to them. */
class ReplicationTest {
  private static final int SEEDS = 10;
  private static final String TEXT = "x".repeat(2000);

  private static void write(TestMember primary, int first, int count) {
    for (int id = first; id < first + count; id++) {
      primary.ok(
          "{insert: 'c', documents: [{_id: %d, text: '%s'}], writeConcern: {w: 1}}"
              .formatted(id, TEXT));
    }
  }

  private static TestMember secondary(TestSet set, TestMember... but) {
    TestMember primary = set.primary();
    return set.members().stream()
        .filter(each -> each != primary && !List.of(but).contains(each))
        .findFirst()
        .orElseThrow();
  }

  private static void assertEqual(TestSet set) {
    TestMember primary = set.primary();
    List<TestMember> alive = set.members().stream().filter(TestMember::isAlive).toList();
    set.until(() -> alive.stream().allMatch(each -> hasAll(each, primary.last())), 5000);
    for (TestMember each : alive) {
      assertThat(each.entries()).as("%s", each).isEqualTo(primary.entries());
    }
  }

  private static boolean hasAll(TestMember member, OpTime last) {
    return member.durable().equals(last)
        && member.applied().equals(last)
        && member.committed().equals(last);
  }

  private static Progress progress(TestMember member) {
    return member.node().membership().progress();
  }

  private static String source(TestMember member) {
    return show(member.ok("admin", "{replSetGetStatus: 1}"), "syncSourceHost").replace("\"", "");
  }

  @Test
  void followersHaveTheLogOfTheirPrimary() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      assertThat(primary.entries()).last().asString().contains("new primary");
      write(primary, 0, 50);
      assertEqual(set);
      for (TestMember each : set.members()) {
        assertThat(progress(each).stable()).isEqualTo(primary.last());
      }
      assertThat(progress(primary).counted()).hasSize(3);
    }
  }

  @Test
  void aSetBeginsWithAnEntryOfTermZero() {
    try (TestSet set = TestSet.of(1).initiate()) {
      TestMember primary = set.primary();
      assertThat(primary.entries().getFirst())
          .startsWith("(" + StartDate.FIXED / 1000 + ":1, t0) ");
      assertThat(primary.committed().term()).isEqualTo(1);
    }
  }

  @Test
  void aFollowerThatWasAwayIsServedFromTheDisk() {
    try (TestSet set = TestSet.of(2).initiate("votes: 0, priority: 0")) {
      TestMember primary = set.primary();
      write(primary, 0, 3);
      assertEqual(set);
      TestMember away = set.member(1);
      away.kill();
      write(primary, 10, 400);
      set.advance(1000);
      // the newest entries are no longer in memory
      primary.kill();
      primary.restart();
      write(set.primary(), 1000, 1);
      away.restart();
      assertEqual(set);
    }
  }

  @Test
  void aFollowerTakesNoWrites() {
    try (TestSet set = TestSet.of(2).initiate()) {
      assertThat(show(secondary(set).run("test", "{insert: 'c', documents: [{}]}"), "code"))
          .isEqualTo("10107");
    }
  }

  @Test
  void nothingIsCommittedAsLongAsOneOfThreeHasIt() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      TestMember one = secondary(set);
      TestMember other = secondary(set, one);
      assertEqual(set);
      OpTime before = primary.committed();
      one.stallDisk(true);
      other.stallDisk(true);
      write(primary, 0, 1);
      set.advance(100);
      assertThat(primary.committed()).isEqualTo(before);
      assertThat(one.applied()).isEqualTo(primary.last());
      other.stallDisk(false);
      set.advance(100);
      assertThat(primary.committed()).isEqualTo(primary.last());
      // its batch is still in progress, so the news comes with a keepalive or a heartbeat
      set.advance(2500);
      assertThat(one.committed()).isEqualTo(primary.last());
      // a crash would lose it there, so it must not be flushed
      assertThat(progress(one).stable()).isEqualTo(before);
      one.stallDisk(false);
    }
  }

  @Test
  void eachMemberIsPrimaryInTurn() {
    try (TestSet set = TestSet.of(3).initiate()) {
      for (int round = 0; round < 6; round++) {
        TestMember next = set.member(round % 3);
        assertEqual(set);
        if (set.primary() != next) {
          next.ok("admin", "{replSetStepUp: 1}");
          set.until(next::isWritable, 5000);
        }
        write(next, round * 10, 5);
        assertEqual(set);
      }
    }
  }

  @Test
  void aMemberThatLosesItsConnectionGoesOnWhereItWas() {
    try (TestSet set = TestSet.of(2).initiate()) {
      TestMember primary = set.primary();
      for (int i = 0; i < 5; i++) {
        write(primary, i * 10, 5);
        set.breakConnections(secondary(set));
        write(primary, i * 10 + 5, 2);
        assertEqual(set);
      }
    }
  }

  @Test
  void aMemberReportsToThePrimaryThroughItsSyncSource() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      TestMember near = secondary(set);
      TestMember far = secondary(set, near);
      write(primary, 0, 5);
      assertEqual(set);
      String before =
          show(far.ok("admin", "{replSetSyncFrom: '" + near.host() + "'}"), "prevSyncTarget");
      assertThat(before).contains(primary.host().toString());
      write(primary, 10, 5);
      set.until(() -> source(far).equals(near.host().toString()), 2000);
      write(primary, 20, 5);
      assertEqual(set);
      assertThat(progress(primary).counted())
          .hasSize(3)
          .allMatch(row -> row.log().durable().opTime().equals(primary.last()));
      assertThat(progress(near).others())
          .extracting(Progress.Row::memberId)
          .contains(set.members().indexOf(far));
    }
  }

  @Test
  void aSyncSourceThatDiesIsReplaced() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember first = set.primary();
      write(first, 0, 5);
      assertEqual(set);
      TestMember follower = secondary(set);
      assertThat(source(follower)).isEqualTo(first.host().toString());
      first.kill();
      TestMember second = set.primary();
      write(second, 10, 5);
      assertEqual(set);
      assertThat(source(secondary(set, first))).isEqualTo(second.host().toString());
    }
  }

  @Test
  void aDelayedMemberHasEntriesLongBeforeItShowsThem() {
    try (TestSet set = delayed()) {
      TestMember primary = set.primary();
      TestMember delayed = set.member(1);
      write(primary, 0, 3);
      OpTime early = primary.last();
      set.advance(1000);
      assertThat(delayed.entries()).isEqualTo(primary.entries());
      assertThat(delayed.applied()).isLessThan(early);
      set.advance(29_000);
      write(primary, 10, 3);
      set.advance(32_000);
      assertThat(delayed.applied()).isGreaterThanOrEqualTo(early).isLessThan(primary.last());
      set.advance(45_000);
      assertThat(delayed.applied()).isGreaterThan(early);
    }
  }

  private static TestSet delayed() {
    return TestSet.of(2).initiate("votes: 0, priority: 0, secondaryDelaySecs: 60");
  }

  @Test
  void aDelayedMemberStaysBehindWhenItIsRestarted() {
    try (TestSet set = delayed()) {
      TestMember primary = set.primary();
      TestMember delayed = set.member(1);
      write(primary, 0, 3);
      set.advance(1000);
      OpTime shown = delayed.applied();
      delayed.kill();
      delayed.restart();
      set.advance(1000);
      assertThat(delayed.applied()).isEqualTo(shown);
      assertThat(delayed.last()).isEqualTo(primary.last());
      set.advance(62_000);
      assertThat(delayed.applied()).isGreaterThan(shown);
    }
  }

  @Test
  void aPrimaryThatIsIdleWritesNowAndThen() {
    try (TestSet set = TestSet.of(2).initiate()) {
      set.advance(35_000);
      assertThat(set.primary().entries().stream().filter(each -> each.contains("periodic noop")))
          .hasSizeBetween(2, 3);
      assertEqual(set);
    }
  }

  @Test
  @Tag("full")
  void followersHaveThePrimarysLogAfterRandomFaults() {
    long only = Long.getLong("seed", 0);
    for (long seed = only > 0 ? only : 1; seed <= (only > 0 ? only : SEEDS); seed++) {
      try (TestSet set = TestSet.of(3).initiate()) {
        checkRandomFaults(set, RandomGeneratorFactory.of("L64X128MixRandom").create(seed));
      } catch (AssertionError failed) {
        throw new AssertionError("failed with -Dseed=" + seed + ": " + failed, failed);
      }
    }
  }

  private static void checkRandomFaults(TestSet set, RandomGenerator random) {
    TestMember primary = set.primary();
    for (int step = 0; step < 120; step++) {
      TestMember one = set.member(random.nextInt(3));
      switch (random.nextInt(12)) {
        case 0 -> set.breakConnections(one);
        case 1 -> one.stallDisk(true);
        case 2 -> one.stallDisk(false);
        case 3 -> set.advance(500);
        case 4 -> {
          if (one != primary) {
            one.kill();
            one.restart();
          }
        }
        default -> {
          primary.begin(
              "test",
              "{insert: 'c', documents: [{_id: %d, t: '%s'}], writeConcern: {w: 1}}"
                  .formatted(step, TEXT));
          set.advance(random.nextInt(3));
        }
      }
      checkProgress(set, primary);
    }
    set.members().forEach(each -> each.stallDisk(false));
    set.advance(5000);
    assertThat(set.primary()).isSameAs(primary);
    assertEqual(set);
  }

  private static void checkProgress(TestSet set, TestMember primary) {
    OpTime committed = primary.committed();
    assertThat(set.members().stream().filter(each -> !committed.isAfter(each.durable())).count())
        .isGreaterThanOrEqualTo(2);
    for (TestMember each : set.members()) {
      assertThat(each.committed()).isLessThanOrEqualTo(committed);
      assertThat(progress(each).stable()).isLessThanOrEqualTo(each.durable());
    }
  }
}
