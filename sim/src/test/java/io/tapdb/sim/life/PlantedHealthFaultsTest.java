// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.commands.replset.ReplSetHealthCommand;
import io.tapdb.replica.fitness.Fitness;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lives find the faults that the reports and the advice of 0.8.0 had. */
@Tag("release")
class PlantedHealthFaultsTest {
  @Test
  void thePrimaryReportsNoDamageOfOthers() {
    MutantLives.with(FaultKind.STORE_DAMAGE)
        .from(13)
        .assertFound(
            Mutant.of(
                ReplSetHealthCommand.class,
                "ofMembers.addAll(FitnessFindings.ofOthers(view, answers));",
                ""),
            Guarantee.HEALTH);
  }

  @Test
  void aMemberWithoutASourceAdvisesARestore() {
    MutantLives.with(Feature.HEALING, FaultKind.STORE_DAMAGE, FaultKind.LASTING_PARTITION)
        .from(13)
        .assertFound(
            Mutant.of(
                Fitness.class,
                "Advice.noSource(now)",
                "new HealingState(Step.NO_SOURCE, \"no sound member is in reach, so its files stay as\""
                    + " + \" they are; start a sound member, or restore a backup\")"),
            Guarantee.ADVICE);
  }

  @Test
  void resyncIsAcceptedWithoutRoom() {
    MutantLives.with(Feature.RESYNCS, FaultKind.LOW_DISK_SPACE)
        .from(11)
        .assertFound(
            Mutant.of(Fitness.class, "repair.get().bytes() > now.limits().roomBytes()", "false"),
            Guarantee.ADVICE);
  }

  @Test
  void resyncIsAcceptedWhileTheSetNeedsTheMember() {
    MutantLives.with(Feature.RESYNCS, FaultKind.DEAD_HOST)
        .from(56)
        .assertFound(
            Mutant.of(Fitness.class, "need == Need.MAJORITY && !need.isLasting(now)", "false"),
            Guarantee.ADVICE);
  }
}
