// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.testkit.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lives find what 0.9.0 did about a member that takes no connections. */
@Tag("release")
class PlantedNetworkFaultsTest {
  @Test
  void aPrimaryNeedsNoWayIn() throws ClassNotFoundException {
    MutantLives.with(FaultKind.CLOSED_PORT)
        .from(31)
        .assertFound(
            Mutant.of(
                Class.forName("io.tapdb.election.core.WayIn"),
                "1 + fetchers(isOut) < core.config().writeMajority()",
                "false"),
            Guarantee.AVAILABILITY);
  }

  @Test
  void aMemberWithAClosedPortIsReportedAsDown() throws ClassNotFoundException {
    MutantLives.with(FaultKind.CLOSED_PORT)
        .from(25)
        .assertFound(
            Mutant.of(
                Class.forName("io.tapdb.election.core.Obstacles"),
                "sign != MemberView.NEVER",
                "false"),
            Guarantee.HEALTH);
  }
}
