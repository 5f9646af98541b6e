// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.forming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.election.forming.Formation;
import io.tapdb.sim.report.Violation;
import io.tapdb.sim.set.SetSimulation;
import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: nodes with a list form one set and never two, and the simulator would notice a second. */
@Tag("full")
class FormingSimulationTest {
  private static void run(long seeds) {
    for (long seed = 1; seed <= seeds; seed++) {
      FormingSimulation.run(SetSimulation.Settings.of(seed));
    }
  }

  @Test
  void oneSetForms() {
    run(12);
  }

  @Test
  @Tag("soak")
  void oneSetFormsInManyRuns() {
    run(Soak.scale(500, 36));
  }

  @Test
  void aSeedRepeatsItself() {
    SetSimulation.Settings settings = SetSimulation.Settings.of(1).withMembers(3);

    assertThat(FormingSimulation.run(settings)).isEqualTo(FormingSimulation.run(settings));
  }

  @Test
  void foundingOnTheWordOfAMajorityIsFound() {
    Mutant.of(
            Formation.class,
            "decide(rulesOutASet(earlier, later))",
            "decide(later.reports().size() > later.silent().size())")
        .run(
            () ->
                assertThatThrownBy(() -> run(60))
                    .isInstanceOf(Violation.class)
                    .hasMessageContainingAll("OneSet", "--forming"));
  }
}
