// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.replica.data.DamageRecord;
import io.tapdb.replica.data.Lineage;
import io.tapdb.replica.fitness.Fitness;
import io.tapdb.replica.sync.FitnessReports;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: ordinary lives find each way in which healing and read errors did harm in 0.8.0. */
@Tag("release")
class PlantedHealingFaultsTest {
  @Test
  void leavingASetThatNeedsTheMemberIsFound() {
    MutantLives.with(Feature.HEALING, FaultKind.STORE_DAMAGE)
        .from(18)
        .assertFound(
            Mutant.of(Fitness.class, "Need need = Need.of(now);", "Need need = Need.NONE;"),
            Guarantee.AVAILABILITY,
            Guarantee.ADVICE);
  }

  @Test
  void leavingTogetherWithAnotherMemberIsFound() {
    MutantLives.with(Feature.HEALING, FaultKind.STORE_DAMAGE)
        .from(48)
        .assertFound(
            Mutant.of(
                Fitness.class,
                "Need need = Need.of(now);",
                "Need need = now.own().report().announced() ? Need.NONE : Need.among(now, peer -> true);"),
            Guarantee.AVAILABILITY,
            Guarantee.ADVICE);
  }

  @Test
  void aCopyWithoutRoomIsFound() {
    MutantLives.with(Feature.HEALING, FaultKind.STORE_DAMAGE, FaultKind.LOW_DISK_SPACE)
        .from(15)
        .assertFound(
            Mutant.of(Fitness.class, "repair.bytes() > limits.roomBytes()", "false"),
            Guarantee.HEALING);
  }

  @Test
  void copyingAMemberThatIsKnownToDifferIsFound() {
    MutantLives.with(
            Feature.HEALING,
            FaultKind.STORE_DAMAGE,
            FaultKind.SILENT_CORRUPTION,
            Feature.COMPARISONS)
        .from(38)
        .assertFound(
            Mutant.of(Fitness.class, "peer -> !now.isDivergent(peer.member()));", "peer -> true);")
                .and(Fitness.class, "now.isDivergent(begun.source())", "false"),
            Guarantee.HEALING);
  }

  @Test
  void aCopyThatCountsAsASecondWitnessIsFound() {
    MutantLives.with(Feature.RESYNCS, FaultKind.SILENT_CORRUPTION)
        .from(79)
        .assertFound(
            Mutant.of(Lineage.class, "copy.map(Copy::source).orElse(\"\")", "\"\""),
            Guarantee.HEALING);
  }

  @Test
  void givingUpAStoreForOldOplogEntriesIsFound() {
    MutantLives.with(Feature.HEALING, FaultKind.OPLOG_DAMAGE)
        .from(16)
        .assertFound(
            Mutant.of(
                FitnessReports.class,
                "data.damage().has(Damage.Kind.STORE)",
                "!data.damage().all().isEmpty()"),
            Guarantee.HEALING,
            Guarantee.ADVICE);
  }

  @Test
  void takingAReadErrorForDamageAtOnceIsFound() {
    MutantLives.with(FaultKind.READ_ERROR)
        .from(4)
        .assertFound(
            Mutant.of(
                DamageRecord.class, "cause != null && cause.isContradiction()", "cause != null"),
            Guarantee.HEALING);
  }

  @Test
  void neverFlushingAgainAfterAReadErrorIsFound() throws ClassNotFoundException {
    MutantLives.with(FaultKind.READ_ERROR)
        .from(24)
        .assertFound(
            Mutant.of(
                Class.forName("io.tapdb.replica.data.FlushPause"),
                "!paused || untilReopened || isDamaged(cause)",
                "true"),
            Guarantee.HEALING,
            Guarantee.HEALTH);
  }

  @Test
  void aMarkThatSurvivesACleanScrubIsFound() throws ClassNotFoundException {
    MutantLives.with(FaultKind.STORE_DAMAGE, Feature.SCRUBS)
        .from(13)
        .assertFound(
            Mutant.of(
                Class.forName("io.tapdb.replica.scrub.FileWalk"),
                "clearMarks(file.name()::equals);",
                ""),
            Guarantee.HEALING);
  }
}
