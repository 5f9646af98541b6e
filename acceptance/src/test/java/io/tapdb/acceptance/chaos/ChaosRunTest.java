// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Soak;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Goal: a set of processes keeps its guarantees whatever happens to its members. Method: {@link
 * ChaosRun}. The soak form uses a random seed, or that of {@code -Dseed=N}; the output tells how to
 * repeat a run.
 */
@Tag("release")
class ChaosRunTest {
  private static final long SEED = 20_261_120;

  private static int run(long seed, String... more) {
    CommandLine chaos =
        new CommandLine(new ChaosCommand()).setCaseInsensitiveEnumValuesAllowed(true);
    String[] arguments = Arrays.copyOf(more, more.length + 1);
    arguments[more.length] = "--seed=" + Long.getLong("seed", seed);
    return chaos.execute(arguments);
  }

  private static String minutes(int full) {
    return Double.toString(Soak.scale(full * 60, 30) / 60.0);
  }

  @Test
  void aSetKeepsItsGuaranteesUnderFaults() {
    assertThat(run(SEED, "--minutes=0.25", "--shape=pss", "--auth")).isZero();
  }

  @Test
  @Tag("soak")
  void linkedSetsAreEqualAfterAnHourOfFaults() {
    long seed = RandomGenerator.getDefault().nextLong(1, 1_000_000);
    String minutes = "--minutes=" + System.getProperty("minutes", minutes(60));
    assertThat(run(seed, "--links", minutes, "--shape=pss", "--rate=40", "--peace=10")).isZero();
  }

  @Test
  @Tag("soak")
  void setsOfAllShapesKeepThemForAnHour() {
    RandomGenerator random = RandomGenerator.getDefault();
    long seed = random.nextLong(1, 1_000_000);
    String minutes = "--minutes=" + minutes(20);
    for (SetKind kind : SetKind.values()) {
      String auth = "--auth=" + random.nextBoolean();
      assertThat(run(seed, minutes, "--shape=" + kind, auth)).as("%s", kind).isZero();
    }
  }
}
