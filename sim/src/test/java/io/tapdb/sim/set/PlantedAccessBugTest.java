// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.sim.member.Strategies;
import io.tapdb.sim.report.Violation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: the simulator notices a member on which a revoked right goes on counting. */
@Tag("release")
class PlantedAccessBugTest {
  /** Members whose connections keep the privileges that they had at their login. */
  private static Dispatcher neverLookingAgain(Dispatcher node) {
    return (connection, database, command, sink) -> {
      Identity user = connection.identity();
      if (user.generation() != Identity.LASTING) {
        connection.identity(
            Identity.user(
                user.name(), user.userId(), user.roles(), user.grants(), Identity.LASTING));
      }
      return node.dispatch(connection, database, command, sink);
    };
  }

  @Test
  void privilegesThatAreNeverLookedUpAgainAreFound() {
    Strategies faulty = Strategies.HONEST.receiving(PlantedAccessBugTest::neverLookingAgain);
    assertThatThrownBy(
            () -> {
              for (long seed = 1; seed <= 10; seed++) {
                SetSimulation.run(
                    SetSimulation.Settings.of(seed).withAuth().withStrategies(faulty));
              }
            })
        .isInstanceOf(Violation.class)
        .hasMessageContainingAll("PrivilegesFollowUsers", "--auth");
  }

  @Test
  void aSeedWithLoginsRepeatsItself() {
    SetSimulation.Settings settings = SetSimulation.Settings.of(3).withSeconds(10).withAuth();
    assertThat(SetSimulation.run(settings).traceHash())
        .isEqualTo(SetSimulation.run(settings).traceHash());
  }
}
