// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.election.ModelState.Limits;
import io.tapdb.election.ModelState.Rules;
import io.tapdb.election.ModelState.Violation;
import io.tapdb.oplog.Divergence.Verdict;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that no sequence of elections, writes, rollbacks and crashes among three members ever
 * gives a term two leaders or loses a committed entry. It explores the states of a {@link
 * ModelState} breadth first: all of them within small limits, and a fixed number of them within
 * larger ones. Broken rules show that the explorer finds them.
 */
class VoteExplorerTest {
  private static final int MAX = 150_000;
  private static final int MAX_AT_LENGTH = 600_000;

  /** Explores up to so many states; returns whether these were all. */
  private static boolean explore(ModelState start, Rules rules, Limits limits, int max) {
    Set<ModelState> seen = new HashSet<>();
    Queue<ModelState> open = new ArrayDeque<>();
    open.add(start);
    seen.add(start);
    while (!open.isEmpty() && seen.size() < max) {
      for (ModelState next : open.remove().successors(rules, limits)) {
        if (seen.add(next)) {
          open.add(next);
        }
      }
    }
    return open.isEmpty();
  }

  private static void exploreAll(ModelState start, Limits limits) {
    assertThat(explore(start, Rules.REAL, limits, MAX_AT_LENGTH)).as("%s", limits).isTrue();
  }

  @Test
  void aTermHasOneLeaderAndItHasAllCommittedEntries() {
    exploreAll(ModelState.initiated(), new Limits(2, 3));
    exploreAll(ModelState.forked(), new Limits(3, 2));
  }

  @Test
  @Tag("full")
  void theSameHoldsForTheFirstStatesOfLargerModels() {
    explore(ModelState.initiated(), Rules.REAL, new Limits(3, 4), MAX);
    explore(ModelState.forked(), Rules.REAL, new Limits(4, 3), MAX);
  }

  @Test
  @Tag("soak")
  void theSameHoldsForManyMoreStates() {
    exploreAll(ModelState.initiated(), new Limits(2, 4));
    exploreAll(ModelState.initiated(), new Limits(3, 2));
    exploreAll(ModelState.forked(), new Limits(3, 3));
    explore(ModelState.initiated(), Rules.REAL, new Limits(3, 4), MAX_AT_LENGTH);
    explore(ModelState.forked(), Rules.REAL, new Limits(4, 4), MAX_AT_LENGTH);
  }

  @Test
  void aVoterThatForgetsItsVoteIsFoundOut() {
    Rules forgetful =
        new Rules(
            (voter, request) ->
                VoteRules.answer(
                    new Voter(
                        voter.config(),
                        false,
                        voter.term(),
                        VoteRecord.NONE,
                        voter.lastWritten(),
                        voter.healthyPrimary()),
                    request),
            Quorum::advanceCommitPoint,
            Rules.REAL.meeting());
    assertThatThrownBy(() -> explore(ModelState.initiated(), forgetful, new Limits(2, 3), MAX))
        .isInstanceOf(Violation.class)
        .hasMessageContaining("two lead in term");
  }

  @Test
  void aVoterThatDoesNotCompareEntriesIsFoundOut() {
    Rules careless =
        new Rules(
            (voter, request) ->
                voter.lastVote().term() < request.term() && voter.term() <= request.term()
                    ? new VoteAnswer.Granted(
                        request.term(),
                        Optional.of(new VoteRecord(request.term(), request.candidateIndex())))
                    : new VoteAnswer.Refused(voter.term(), "voted"),
            Quorum::advanceCommitPoint,
            Rules.REAL.meeting());
    assertThatThrownBy(() -> explore(ModelState.initiated(), careless, new Limits(2, 3), MAX))
        .isInstanceOf(Violation.class)
        .hasMessageContaining("leads without");
  }

  @Test
  void aPrimaryThatCommitsTheEntriesOfOthersIsFoundOut() {
    Rules hasty =
        new Rules(
            VoteRules::answer, (present, onMajority, firstOwn) -> onMajority, Rules.REAL.meeting());
    assertThatThrownBy(() -> explore(ModelState.forked(), hasty, new Limits(4, 3), MAX))
        .isInstanceOf(Violation.class);
  }

  @Test
  void aFollowerThatTakesTheLongerLogForTheNewerIsFoundOut() {
    Rules simple =
        new Rules(
            VoteRules::answer,
            Quorum::advanceCommitPoint,
            (own, source, common) -> {
              if (source.hasLast()) {
                return Verdict.FOLLOW;
              }
              boolean longer = source.last().seconds() > own.last().seconds();
              return longer ? Verdict.ROLL_BACK : Verdict.SOURCE_BEHIND;
            });
    assertThatThrownBy(() -> explore(ModelState.initiated(), simple, new Limits(2, 3), MAX))
        .isInstanceOf(Violation.class)
        .hasMessageContaining("gives up what is in");
  }
}
