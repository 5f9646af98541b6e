// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.sim.member.Durability;
import io.tapdb.sim.report.Violation;
import io.tapdb.testkit.Soak;
import io.tapdb.testkit.TestLauncher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: a node keeps every acknowledged write, whatever its disk loses. Method: many seeds of
 * random writes and crashes, and the same with planted bugs, which must be found.
 */
class SimulationTest {
  private static final int FIRST_SEEDS = 20;
  private static final int SEEDS = 100;
  private static final int SOAK_SEEDS = 3000;
  private static final int SOAK_STEPS = 3000;
  private static final int SEEDS_TO_FIND_A_BUG = 20;

  /** Seeds that once failed; they are always run. */
  private static final long[] FOUND_ONCE = {};

  @Test
  void nothingAcknowledgedIsLost() {
    for (long seed = 1; seed <= FIRST_SEEDS; seed++) {
      Simulation.run(seed, Simulation.STEPS);
    }
    for (long seed : FOUND_ONCE) {
      Simulation.run(seed, Simulation.STEPS);
    }
  }

  @Test
  @Tag("full")
  void nothingAcknowledgedIsLostWithFurtherSeeds() {
    for (long seed = FIRST_SEEDS + 1; seed <= SEEDS; seed++) {
      Simulation.run(seed, Simulation.STEPS);
    }
  }

  @Test
  @Tag("soak")
  void nothingAcknowledgedIsLostInLongRuns() {
    int seeds = Soak.scale(SOAK_SEEDS, 1);
    for (long seed = 1; seed <= seeds; seed++) {
      Simulation.run(1_000_000 + seed, SOAK_STEPS);
    }
    System.out.printf("sim: %d seeds of %d steps%n", seeds, SOAK_STEPS);
  }

  @Test
  void acknowledgingBeforeTheForceIsFound() {
    assertIsFound(
        () -> {
          boolean[] reported = new boolean[1];
          return (oplog, onDurable) -> {
            reported[0] ^= true;
            if (reported[0]) {
              onDurable.accept(oplog.last());
            } else {
              Durability.HONEST.commit(oplog, onDurable);
            }
          };
        });
  }

  @Test
  void notForcingAtAllIsFound() {
    assertIsFound(() -> (oplog, onDurable) -> onDurable.accept(oplog.last()));
  }

  /**
   * The reported entries include those appended during the sync. Most seeds have to find that, or
   * hardly any sync overlaps with writes.
   */
  @Test
  void tellingMoreThanWasForcedIsFound() {
    Durability bug =
        (oplog, onDurable) -> {
          if (oplog.commit()) {
            onDurable.accept(oplog.last());
          }
        };
    assertIsFound(() -> bug);
    assertThat(LongStream.rangeClosed(1, SEEDS_TO_FIND_A_BUG).filter(seed -> finds(seed, bug)))
        .hasSizeGreaterThan(SEEDS_TO_FIND_A_BUG / 2);
  }

  private static boolean finds(long seed, Durability bug) {
    return catchThrowable(() -> Simulation.run(seed, Simulation.STEPS, bug)) != null;
  }

  private static void assertIsFound(Supplier<Durability> bug) {
    for (long seed = 1; seed <= SEEDS_TO_FIND_A_BUG; seed++) {
      long now = seed;
      Violation violation =
          catchThrowableOfType(
              Violation.class, () -> Simulation.run(now, Simulation.STEPS, bug.get()));
      if (violation != null) {
        assertThat(violation).hasMessageContaining("--seed " + seed + " --steps 800");
        Violation again =
            catchThrowableOfType(
                Violation.class, () -> Simulation.run(now, Simulation.STEPS, bug.get()));
        assertThat(again).hasMessage(violation.getMessage());
        return;
      }
    }
    throw new AssertionError("the bug was not found in " + SEEDS_TO_FIND_A_BUG + " seeds");
  }

  @Test
  @Tag("full")
  void aSeedRunsTheSameWayInTwoProcesses() throws Exception {
    String first = output("--seed", "7", "--seeds", "2", "--steps", "1000");
    String second = output("--seed", "7", "--seeds", "2", "--steps", "1000");
    assertThat(first).contains("seed 7: 1000 steps", "seed 8: 1000 steps", "trace ");
    assertThat(second).isEqualTo(first);
  }

  @Test
  @Tag("full")
  void aSeedOfASetRunsTheSameWayInTwoProcesses() throws Exception {
    String first = output("--seed", "7", "--seeds", "2", "--members", "0");
    String second = output("--seed", "7", "--seeds", "2", "--members", "0");
    assertThat(first).contains("seed 7: ", "seed 8: ", "trace ");
    assertThat(second).isEqualTo(first);
  }

  private static String output(String... arguments) throws IOException, InterruptedException {
    List<String> command = TestLauncher.command("sim", List.of());
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return output;
  }
}
