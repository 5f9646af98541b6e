// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.config.Configs;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that lead only while no fully fit member can. Member 0 has the highest priority. */
class LastResortTest {
  private static final Event LAST_RESORT =
      new Event.FitnessChanged(OpTime.NULL, true, true, false, false);
  private static final Event DISK_FULL =
      new Event.FitnessChanged(OpTime.NULL, true, true, true, false);
  private static final Event STUCK = new Event.FitnessChanged(OpTime.NULL, true, true, false, true);
  private static final int SEEDS = 8;

  private VirtualSet set;

  /** Starts a set with these priorities and waits until member 0 leads. */
  private void led(long seed, int... priorities) {
    MemberOptions[] options =
        Arrays.stream(priorities)
            .mapToObj(MemberOptions.ORDINARY::withPriority)
            .toArray(MemberOptions[]::new);
    set = new VirtualSet(seed, options.length).started(Configs.of(options));
    set.run(30_000);
    assertThat(leader()).isZero();
  }

  private int leader() {
    return set.writable() == null ? -1 : set.writable().id;
  }

  /** The members that have led since the term, in order. */
  private List<Integer> leadersAfter(long term) {
    return set.leaders.keySet().stream().filter(each -> each > term).map(set.leaders::get).toList();
  }

  private long term() {
    return set.writable().core.term();
  }

  private void lastResort(int... ids) {
    Arrays.stream(ids).forEach(id -> set.node(id).on(LAST_RESORT));
    set.run(2_500);
  }

  private void fillBriefly(int id) {
    set.node(id).on(DISK_FULL);
    set.run(5_000);
    set.node(id).on(Event.FitnessChanged.FULL);
    set.run(55_000);
  }

  private void write() {
    set.writable().append(set.nextEntry(term()));
  }

  private void stepDown() {
    set.writable().on(new Event.StepDownAsked(set.wire.token(reply -> {}), 60, 10, false));
  }

  @Test
  void aPrimaryMakesWayAndTakesOverOnlyWhenItIsFitAgain() {
    led(1, 3, 2, 1);
    long term = term();
    lastResort(0);
    assertThat(leader()).isEqualTo(1);
    set.run(60_000);
    assertThat(leadersAfter(term)).containsExactly(1);

    set.node(0).on(Event.FitnessChanged.FULL);
    set.run(15_000);
    assertThat(leadersAfter(term)).containsExactly(1, 0);
  }

  @Test
  void aDiskAtItsLimitCostsOneHandover() {
    led(1, 3, 2, 1);
    long term = term();
    for (int flush = 0; flush < 3; flush++) {
      fillBriefly(0);
    }
    assertThat(leadersAfter(term)).containsExactly(1);
    set.run(600_000);
    assertThat(leadersAfter(term)).containsExactly(1, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLastResortHandsBackAfterTheHoldDownOrWhenItIsStuck(boolean isStuck) {
    led(1, 3, 2, 0);
    lastResort(1);
    fillBriefly(0);
    assertThat(leader()).isEqualTo(1);
    set.node(1).on(isStuck ? STUCK : LAST_RESORT);
    set.run(isStuck ? 1_000 : 600_000);
    assertThat(leader()).isZero();
  }

  @Test
  void twoDisksAtTheirLimitsHandOverToTheThird() {
    led(1, 3, 2, 1);
    long term = term();
    fillBriefly(0);
    fillBriefly(1);
    assertThat(leadersAfter(term)).containsExactly(1, 2);
  }

  @Test
  void aFullDiskRunsAfterOtherLastResortsAfterASplitVote() {
    led(1, 3, 2, 1);
    set.node(1).on(DISK_FULL);
    lastResort(2);
    long term = term();
    set.node(0).alive = false;
    for (int id = 1; id <= 2; id++) {
      set.node(id).on(new Event.StepUpAsked(set.wire.token(reply -> {}), true));
    }
    set.run(20_000);
    assertThat(set.leaders).containsEntry(term + 2, 2);
  }

  @Test
  void aFullDiskMakesWayEvenForALastResort() {
    led(1, 3, 2, 1);
    long term = term();
    lastResort(1, 2);
    set.node(0).on(DISK_FULL);
    set.run(60_000);
    assertThat(leadersAfter(term)).containsExactly(1);
  }

  @Test
  void aFullDiskLeadsUntilAMajorityHasLastingRoom() {
    led(1, 3, 2, 1);
    set.transcript.setLength(0);
    for (int round = 0; round < 4; round++) {
      set.node(2).on(DISK_FULL);
      set.run(5_000);
      set.node(0).on(DISK_FULL);
      set.node(2).on(Event.FitnessChanged.FULL);
      set.run(10_000);
    }
    assertThat(set.transcript).doesNotContain("holds writes");
    set.run(15_000);
    assertThat(leader()).isEqualTo(1);
  }

  @Test
  void aFullDiskMakesWayWithoutAFirstEntry() {
    SingleCore bench = SingleCore.of(3).elected();
    bench.beats(1, MemberState.SECONDARY, 1, SingleCore.FIRST);
    bench.beats(2, MemberState.SECONDARY, 1, SingleCore.FIRST);
    assertThat(bench.on(DISK_FULL).only(Effect.StepDown.class).reason()).contains("disk is full");
    assertThat(bench.has(Effect.AskStepUp.class)).isTrue();
  }

  @Test
  void aPrimaryHoldsNoWritesWhileNobodyIsFitterAndNear() {
    led(1, 3, 2, 1, 0);
    set.node(2).lagging = true;
    write();
    set.transcript.setLength(0);
    lastResort(1);
    lastResort(0);
    set.run(60_000);
    assertThat(leader()).isZero();
    assertThat(set.transcript).doesNotContain("holds writes");

    set.node(2).lagging = false;
    set.run(500);
    assertThat(leader()).isEqualTo(2);
  }

  @Test
  void aPrimaryStaysIfTheFitMemberDoesNotCatchUpOrHasJustBeenFrozen() {
    led(1, 3, 2, 0);
    long term = term();
    write();
    set.run(100);
    set.node(1).lagging = true;
    write();
    lastResort(0);
    assertThat(leader()).isZero();

    set.node(1).lagging = false;
    set.node(0).on(Event.FitnessChanged.FULL);
    set.run(40_000);
    set.node(1).on(new Event.FreezeAsked(set.wire.token(reply -> {}), 600));
    lastResort(0);
    assertThat(leader()).isZero();
    assertThat(leadersAfter(term)).isEmpty();
  }

  @Test
  void aPrimaryThatMadeWayInVainRunsAgainAtOnce() {
    led(1, 3, 2, 0, 0, 0);
    for (int other = 2; other < 5; other++) {
      set.wire.cut.add("1>" + other);
    }
    set.run(15_000);
    long term = term();
    lastResort(0);
    assertThat(leadersAfter(term)).containsExactly(0);
    assertThat(leader()).isZero();
  }

  @Test
  void aHandoverWaitsAMomentForAFitMember() {
    led(1, 3, 2, 1);
    long term = term();
    lastResort(1);
    set.node(2).lagging = true;
    write();
    stepDown();
    set.run(1_000);
    set.node(2).lagging = false;
    set.run(500);
    assertThat(leadersAfter(term)).containsExactly(2);
  }

  @Test
  void aHandoverGoesToALastResortIfNoOtherCatchesUp() {
    led(1, 3, 2, 1);
    lastResort(1);
    set.node(2).lagging = true;
    write();
    stepDown();
    set.run(2_200);
    assertThat(leader()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFitMemberWinsAnElection(boolean withEvidence) {
    for (int seed = 0; seed < SEEDS; seed++) {
      led(seed, 3, 2, 1);
      long term = term();
      lastResort(1);
      lose(withEvidence);
      set.run(20_000);
      assertThat(leadersAfter(term)).containsExactly(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLastResortIsElectedSoonIfTheFitMemberLacksEntries(boolean withEvidence) {
    led(1, 3, 2, 1);
    lastResort(1);
    set.node(2).lagging = true;
    write();
    set.run(100);
    lose(withEvidence);
    set.run(withEvidence ? 1_500 : 16_000);
    assertThat(leader()).isEqualTo(1);
  }

  @Test
  void lastResortsAloneElectWithoutDelay() {
    led(1, 3, 2, 1);
    lastResort(1, 2);
    lose(true);
    set.run(400);
    assertThat(leader()).isPositive();
  }

  private void lose(boolean withEvidence) {
    if (withEvidence) {
      set.kill(set.node(0));
    } else {
      set.node(0).alive = false;
    }
  }

  @Test
  void aRequestToStepUpIsRefusedBesideAFitPrimary() {
    led(1, 3, 2, 1);
    lastResort(1);
    List<Object> replies = new ArrayList<>();
    set.node(1).on(new Event.StepUpAsked(set.wire.token(replies::add), false));
    set.run(1_000);
    assertThat(replies).singleElement().isInstanceOf(Effect.Refuse.class);
    assertThat(leader()).isZero();
  }

  @Test
  void aShutdownIsNotRefusedWhileThePrimaryTriesToMakeWay() {
    SingleCore bench = SingleCore.of(3).leading().on(LAST_RESORT);
    assertThat(bench.has(Effect.HoldWrites.class)).isTrue();
    assertThat(bench.on(new Event.ShutdownAsked(7, 1, true)).has(Effect.Refuse.class)).isFalse();
    assertThat(bench.after(1_000).only(Effect.Confirm.class).token()).isEqualTo(7);
  }

  @Test
  void aPrimaryThatNeverCatchesUpIsReplacedAfterTwiceTheUsualTime() {
    SingleCore bench = SingleCore.of(3).met().wrote(OpTime.of(50, 1, 0)).on(LAST_RESORT);
    bench.on(new Event.TermSeen(1));
    long begun = bench.now;
    while (!bench.has(Effect.AskVote.class) && bench.now < begun + 100_000) {
      bench.beats(2, MemberState.SECONDARY, 1, SingleCore.FIRST);
      bench.beats(1, MemberState.PRIMARY, 1, SingleCore.FIRST).after(1_000);
    }
    assertThat(bench.now - begun)
        .isEqualTo(2L * bench.config.settings().timeouts().catchUpTakeoverDelayMillis());
  }

  @Test
  void heartbeatsNameOnlyALastResort() {
    SingleCore bench = SingleCore.of(3);
    assertThat(reply(bench).toBson()).doesNotContainKey("lastResort");
    HeartbeatReply sent = reply(bench.on(LAST_RESORT));
    assertThat(HeartbeatReply.parse(sent.toBson()).standing().lastResort()).isTrue();
  }

  private static HeartbeatReply reply(SingleCore bench) {
    return bench.asked(1, 0, -1).only(Effect.AnswerHeartbeat.class).reply();
  }
}
