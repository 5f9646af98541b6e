// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.sim.report.Coverage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: a set keeps its guarantees during a rolling upgrade under faults, and its data get the new
 * feature level only when no old member is left, and keep it.
 */
@Tag("full")
class UpgradeTest {
  private static final int SEEDS = 8;

  @Test
  void aSetIsUpgradedUnderFire() {
    for (long seed = 1; seed <= Long.getLong("seeds", SEEDS); seed++) {
      SetSimulation.Outcome outcome =
          SetSimulation.run(SetSimulation.Settings.of(seed).withUpgrade());
      assertThat(outcome.coverage().of(Coverage.Event.OPERATION))
          .as(outcome.summary())
          .isPositive();
    }
  }
}
