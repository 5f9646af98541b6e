// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tapdb.sim.PlantedFaults;
import io.tapdb.sim.report.Coverage;
import io.tapdb.testkit.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: no two members lead in one term, no member votes twice, and a healed set elects a primary.
 * Method: elections without data, which are fast enough for many seeds.
 */
class ElectionSimulationTest {
  private static final int SEEDS = 100;

  /** Seeds that once failed; they are always run. */
  private static final int[] FOUND_ONCE = {12_106};

  private static final int SOAK_SEEDS = 10_000;
  private static final int SECONDS = 90;
  private static final int SEEDS_TO_FIND_A_BUG = 40;

  @Test
  @Tag("full")
  void electionsAreSafeAndEnd() {
    Coverage total = run(1, SEEDS);
    for (int seed : FOUND_ONCE) {
      run(seed, 1);
    }
    System.out.println("sim: elections: " + total);
    assertThat(total.of(Coverage.Event.ELECTION)).isGreaterThan(2 * SEEDS);
  }

  @Test
  @Tag("soak")
  void electionsAreSafeAndEndInManySeeds() {
    System.out.println("sim: many elections: " + run(10_000, Soak.scale(SOAK_SEEDS, SEEDS)));
  }

  private static Coverage run(int first, int seeds) {
    Coverage total = new Coverage();
    for (int seed = first; seed < first + seeds; seed++) {
      ElectionSimulation simulation = new ElectionSimulation(seed);
      Throwable problem = catchThrowable(() -> simulation.run(SECONDS));
      assertThat(problem).as("seed %d", seed).isNull();
      total.add(simulation.coverage());
    }
    return total;
  }

  @Test
  @Tag("full")
  void votingTwiceIsFound() {
    PlantedFaults.votingTwice().run(ElectionSimulationTest::assertTwoVotesAreFound);
  }

  private static void assertTwoVotesAreFound() {
    for (int seed = 1; seed <= SEEDS_TO_FIND_A_BUG; seed++) {
      ElectionSimulation simulation = new ElectionSimulation(seed);
      Throwable problem = catchThrowable(() -> simulation.run(SECONDS));
      if (problem != null) {
        assertThat(problem).isInstanceOf(AssertionError.class);
        assertThat(problem.getMessage()).containsAnyOf("both lead in term", "voted for");
        return;
      }
    }
    throw new AssertionError("not found in " + SEEDS_TO_FIND_A_BUG + " seeds");
  }
}
