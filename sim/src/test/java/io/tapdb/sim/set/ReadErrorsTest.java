// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.ReplicaNode;
import io.tapdb.replica.data.DamageRecord;
import io.tapdb.sim.member.Strategies;
import io.tapdb.sim.report.Coverage;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: a set gets over read errors that pass, and the simulator notices if it does not. */
@Tag("full")
class ReadErrorsTest {
  private static final int SECONDS = 30;

  private static SetSimulation.Settings withReadErrors(SetSimulation.Settings settings) {
    return settings.withSeconds(SECONDS).with(SetSimulation.Feature.READ_ERRORS);
  }

  @Test
  void aNewPrimaryThatMeetsOneBeforeItHasAppliedAllGoesOn() {
    SetSimulation.Settings settings =
        SetSimulation.Settings.of(7100188).with(SetSimulation.Feature.READ_ERRORS);
    assertThat(SetSimulation.run(settings).faults()).isPositive();
  }

  @Test
  void theyLeaveNoTrace() {
    Coverage total = new Coverage();
    for (long seed = 1; seed <= Long.getLong("seeds", 3); seed++) {
      total.add(SetSimulation.run(withReadErrors(SetSimulation.Settings.of(seed))).coverage());
    }
    assertThat(total.missing(Coverage.Event.OF_READ_ERRORS)).isEmpty();
  }

  @Test
  void takingAReadErrorForDamageAtOnceIsFound() {
    assertFound(
        node -> {
          DamageRecord damage = node.data().damage();
          damage.onSuspect(damage::found);
        },
        "IntactIsNotDamaged");
  }

  @Test
  void flushesThatStayStoppedAreFound() {
    assertFound(
        node ->
            node.data().damage().onSuspect(any -> node.data().engine().maintenance().stopFlushes()),
        "ReadErrorsPass");
  }

  private static void assertFound(Consumer<ReplicaNode> bug, String invariant) {
    PlantedBugsTest.assertFound(
        settings -> withReadErrors(settings).withStrategies(Strategies.HONEST.afterStart(bug)),
        invariant);
  }
}
