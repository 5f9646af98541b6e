// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.election.CatchUpRules;
import io.tapdb.election.EvidenceRules;
import io.tapdb.election.HealingFloor;
import io.tapdb.election.Quorum;
import io.tapdb.election.Relearning;
import io.tapdb.election.VoteRules;
import io.tapdb.election.config.ConfigCommitment;
import io.tapdb.election.message.Amnesia;
import io.tapdb.oplog.Divergence;
import io.tapdb.testkit.Mutant;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The protocol keeps its invariants within the bounds of each {@link Model}; broken rules do not.
 */
class ExplorerTest {
  private static void explore(Model model, boolean isLarge) {
    int states = model.explore(isLarge);
    System.out.println("explorer: " + model + " has " + states + " states");
    assertThat(states).isGreaterThan(1000);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FIVE_MEMBERS")
  void smallBounds(Model model) {
    explore(model, false);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("release")
  void largeBounds(Model model) {
    explore(model, true);
  }

  /** Runs on the faulty code. */
  static final class Exploration implements BiConsumer<String, Boolean> {
    @Override
    public void accept(String model, Boolean isLarge) {
      var unused = Model.valueOf(model).explore(isLarge);
    }
  }

  @SuppressWarnings("unchecked")
  private static void finds(Mutant mutant, Model model, boolean isLarge, String violation) {
    BiConsumer<String, Boolean> faulty = mutant.create(BiConsumer.class, Exploration.class);
    assertThatThrownBy(() -> faulty.accept(model.name(), isLarge))
        .satisfies(found -> System.out.println(found.getMessage()))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(violation);
  }

  private static void finds(Mutant mutant, Model model, String violation) {
    finds(mutant, model, false, violation);
  }

  /** The rule of version 0.9.0, which forgets votes too. */
  @Test
  void findsAMemberThatVotesOnceItHasCopiedAnySource() {
    finds(
        Mutant.of(VoteRules.class, "voter.lastVote().isForgotten()", "false"),
        Model.LOST_DISKS,
        "a term has two leaders");
  }

  @Test
  @Tag("full")
  void findsTheWriteThatAStaleSourceLoses() {
    finds(
        Mutant.of(Relearning.class, "!floor.isAfter(durable)", "true"),
        Model.LOST_DISKS,
        "a leader lacks a committed entry");
  }

  @Test
  @Tag("full")
  void findsAMemberThatAcknowledgesInATermThatItHadLeft() {
    finds(Mutant.of(Amnesia.class, "this != ASKING", "true"), Model.LOST_DISKS, "");
  }

  @Test
  @Tag("full")
  void findsAMemberThatLearnsFromThePrimaryAlone() {
    finds(
        Mutant.of(Relearning.class, "config.voterCount() - config.voteMajority()", "0"),
        Model.LOST_DISKS,
        "");
  }

  @Test
  @Tag("release")
  void findsAMemberThatForgetsAVoteWhichStillCounts() {
    finds(
        Mutant.of(Relearning.class, "each.isLate() ||", "true ||"),
        Model.FIVE_MEMBERS,
        "a term has two leaders");
  }

  @Test
  @Tag("full")
  void findsAFloorThatAnyMemberSets() {
    finds(
        Mutant.of(HealingFloor.class, "witnesses.containsAll(voters)", "!witnesses.isEmpty()"),
        Model.LOST_OPLOGS,
        "a leader lacks a committed entry");
  }

  @Test
  @Tag("full")
  void findsAReadThatOldReportsConfirm() {
    finds(
        Mutant.of(Quorum.class, "answeredRound >= roundOfRead", "true"),
        Model.NEW_SET,
        "a linearizable read misses");
  }

  @Test
  @Tag("full")
  void findsAVoterThatTakesTheCandidatesWordForADeath() {
    finds(
        Mutant.of(EvidenceRules.class, "? Verdict.PROBE", "? Verdict.GRANT"),
        Model.NEW_SET,
        "one member's word replaces");
  }

  @Test
  @Tag("full")
  void findsACatchUpThatNeverGivesUp() {
    finds(
        Mutant.of(CatchUpRules.class, "? stalled", "? Long.MAX_VALUE"),
        Model.FORKED_LOGS,
        "a leader waits for ever");
  }

  @Test
  @Tag("full")
  void findsASecondVoteInATerm() {
    finds(
        Mutant.of(VoteRules.class, "last.term() == request.term()", "false"),
        Model.NEW_SET,
        "a term has two leaders");
  }

  @Test
  @Tag("full")
  void findsAVoterThatDoesNotCompareEntries() {
    finds(
        Mutant.of(VoteRules.class, "voter.lastWritten().isAfter(candidate)", "false"),
        Model.NEW_SET,
        "a leader lacks a committed entry");
  }

  @Test
  @Tag("full")
  void findsAPrimaryThatCommitsTheEntriesOfOthers() {
    finds(
        Mutant.of(Quorum.class, "onMajority.compareTo(firstOwn) >= 0", "true"),
        Model.FORKED_LOGS,
        true,
        "");
  }

  @Test
  @Tag("full")
  void findsAFollowerThatTakesTheLongerLogForTheNewer() {
    finds(
        Mutant.of(
                Divergence.class,
                "!source.last().isAfter(own.last())",
                "source.last().seconds() <= own.last().seconds()")
            .and(Divergence.class, "!own.kept().isAfter(common)", "true"),
        Model.NEW_SET,
        "a committed entry is rolled back");
  }

  @Test
  @Tag("full")
  void findsAConfigurationThatReplacesAnUncommittedOne() {
    finds(
        Mutant.of(ConfigCommitment.class, "held >= config.voteMajority()", "true"),
        Model.RECONFIGURED,
        "");
  }
}
