// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.load.Targets;
import io.tapdb.testkit.Delays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OnOffComparisonTest {
  private static final int PAIRS = 100;

  /** A load that slows down continuously, with rates that vary by a few per cent. */
  private static OnOffComparison load(double costPercent, double noisePercent) {
    Random random = new Random(4);
    OnOffComparison load = new OnOffComparison();
    for (int i = 0; i < PAIRS; i++) {
      double rate = 10_000 - 50 * i;
      double with =
          rate * (1 - costPercent / 100) * (1 + noisePercent / 100 * random.nextGaussian());
      load.add(with, rate * (1 + noisePercent / 100 * random.nextGaussian()));
    }
    return load;
  }

  private static int verdict(OnOffComparison load) {
    Targets targets = new Targets(false);
    load.judge(targets, "cost", 2);
    return targets.exitCode();
  }

  @Test
  void theCostIsFoundUnderALoadThatChanges() {
    assertThat(load(5, 0).costPercent()).isCloseTo(5, within(0.001));
    assertThat(load(5, 3).costPercent()).isCloseTo(5, within(1.5));
    assertThat(load(5, 3).marginPercent()).isBetween(0.4, 1.6);
  }

  @Test
  void aFewSpellsThatWentWrongChangeNothing() {
    OnOffComparison load = load(1, 0);
    for (int i = 0; i < PAIRS / 10; i++) {
      load.add(100, 10_000);
    }
    assertThat(load.costPercent()).isCloseTo(1, within(0.001));
  }

  @Test
  void aCostIsJudgedOnlyIfItStandsOutOfTheNoise() {
    assertThat(verdict(load(0, 3))).isZero();
    assertThat(verdict(load(8, 3))).isEqualTo(1);
    assertThat(verdict(load(-40, 30))).as("surely no cost, however much").isZero();
    assertThat(verdict(load(0, 30))).isEqualTo(2);
    assertThat(verdict(new OnOffComparison())).isEqualTo(2);
  }

  @Test
  void spellsOfBothKindsTakeTurns() {
    List<Boolean> switched = new ArrayList<>();
    try (BusyClients clients = new BusyClients(1, () -> Delays.inject(Duration.ofNanos(100_000)))) {
      OnOffComparison load = new OnOffComparison().measure(clients, 2, 0.02, switched::add);
      assertThat(load.toString()).contains("costs");
    }
    assertThat(switched).containsExactly(true, false, false, true);
  }
}
