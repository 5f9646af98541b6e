// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.harness.load.Targets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PairedRatioTest {
  /** A load whose cost rises continuously and varies by a few per cent. */
  private static PairedRatio costs(double ratio, double noise, int pairs) {
    Random random = new Random(7);
    PairedRatio costs = new PairedRatio();
    for (int i = 0; i < pairs; i++) {
      double base = 100 + i;
      costs.add(base * ratio * (1 + noise * random.nextGaussian()), base);
    }
    return costs;
  }

  private static int verdict(PairedRatio costs) {
    Targets targets = new Targets(false);
    costs.judgeAtMost(targets, "cost", 1);
    return targets.exitCode();
  }

  @Test
  void theMedianAndItsIntervalAreFound() {
    PairedRatio costs = costs(0.9, 0.03, 100);
    assertThat(costs.median()).isCloseTo(0.9, within(0.01));
    assertThat(costs.min()).isBetween(0.88, costs.median());
    assertThat(costs.max()).isBetween(costs.median(), 0.92);
    PairedRatio two = new PairedRatio();
    two.add(1, 1);
    two.add(3, 1);
    assertThat(two).hasToString("2.000 (1.000 to 3.000, 2 pairs)");
  }

  @Test
  void onePairThatWentWrongChangesLittle() {
    PairedRatio costs = costs(0.9, 0, 9);
    costs.add(100, 1);
    assertThat(costs.median()).isCloseTo(0.9, within(0.001));
  }

  @Test
  void aMissCountsOnlyIfItStandsOutOfTheNoise() {
    assertThat(verdict(costs(0.95, 0.1, 30))).isZero();
    assertThat(verdict(costs(1.2, 0.05, 30))).isEqualTo(1);
    assertThat(verdict(costs(1.02, 0.3, 9))).isEqualTo(2);
    assertThat(verdict(new PairedRatio())).isEqualTo(2);
  }
}
