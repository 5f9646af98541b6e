// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.election.VoteRecord;
import io.tapdb.invariant.InvariantViolation;
import io.tapdb.testkit.Seeds;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Random changes, legal or not: a refused one changes nothing, and the rules hold after each. */
class TermStateTest {
  private static final int SEEDS = 200;
  private static final int STEPS = 200;
  private static final int MEMBERS = 4;

  private record Snapshot(long term, VoteRecord vote, int primary, int leader, long timeout) {
    static Snapshot of(TermState state) {
      return new Snapshot(
          state.term(),
          state.lastVote(),
          state.primaryId(),
          state.leaderId(),
          state.timeoutStart());
    }
  }

  /** One random change; returns whether the rules allow it. */
  private static boolean isLegal(int kind, long term, Snapshot before) {
    return switch (kind) {
      case 0 -> term > before.term();
      case 1 -> term == before.term() && term > before.vote().term();
      case 2 -> term == before.term();
      default -> true;
    };
  }

  private static void change(TermState state, int kind, long term, int id, long now) {
    switch (kind) {
      case 0 -> state.enterTerm(term);
      case 1 -> state.recordVote(new VoteRecord(term, id));
      case 2 -> state.primarySeen(term, id, now);
      case 3 -> state.primaryLost(id);
      case 4 -> state.primaryResigned(id);
      default -> state.restartTimeout(now);
    }
  }

  private static void requireRules(Snapshot before, Snapshot after) {
    assertThat(after.term()).isGreaterThanOrEqualTo(before.term());
    assertThat(after.vote().term()).isBetween(before.vote().term(), after.term());
    assertThat(after.timeout()).isGreaterThanOrEqualTo(before.timeout());
    assertThat(after.primary()).isIn(TermState.NOBODY, after.leader());
    if (after.term() > before.term()) {
      assertThat(after.leader()).isEqualTo(TermState.NOBODY);
    }
  }

  private static void walk(RandomGenerator random) {
    TermState state = new TermState(random.nextInt(3), VoteRecord.NONE);
    Set<Long> votedIn = new HashSet<>();
    for (int now = 1; now <= STEPS; now++) {
      Snapshot before = Snapshot.of(state);
      int kind = random.nextInt(6);
      long term = before.term() + random.nextInt(-2, 3);
      int id = random.nextInt(MEMBERS);
      if (isLegal(kind, term, before)) {
        change(state, kind, term, id, now);
        requireRules(before, Snapshot.of(state));
        assertThat(kind != 1 || votedIn.add(term)).as("first vote in %d", term).isTrue();
      } else {
        long at = now;
        assertThatThrownBy(() -> change(state, kind, term, id, at))
            .isInstanceOf(InvariantViolation.class);
        assertThat(Snapshot.of(state)).isEqualTo(before);
      }
    }
  }

  @Test
  void theTermOnlyRisesWithOneVoteAndNoPrimaryOfAnother() {
    Seeds.forEach(SEEDS, TermStateTest::walk);
  }

  @Test
  void aPrimaryThatIsDownIsStillTheLeaderOfItsTerm() {
    TermState state = new TermState(3, new VoteRecord(3, 1));
    assertThat(state.primarySeen(3, 1, 10)).isTrue();
    assertThat(state.primarySeen(3, 1, 20)).isFalse();
    assertThat(state.primarySince()).isEqualTo(10);
    state.primaryLost(2);
    assertThat(state.primaryId()).isEqualTo(1);
    state.primaryLost(1);
    assertThat(state.primaryId()).isEqualTo(TermState.NOBODY);
    assertThat(state.leaderId()).isEqualTo(1);
    state.primaryResigned(1);
    assertThat(state.leaderId()).isEqualTo(TermState.NOBODY);
  }

  @Test
  void aSecondVoteIsStopped() {
    TermState state = new TermState(3, new VoteRecord(3, 1));

    assertThatThrownBy(() -> state.recordVote(new VoteRecord(3, 2)))
        .isInstanceOf(InvariantViolation.class)
        .hasMessageContaining("a member votes once in a term");
  }
}
