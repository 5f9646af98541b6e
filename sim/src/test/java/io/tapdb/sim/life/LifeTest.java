// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.PairCoverage;
import io.tapdb.sim.set.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A set keeps its guarantees with many features and faults at once. */
class LifeTest {
  private static Life.Outcome play(LifePlan plan) {
    return Life.play(plan, line -> {});
  }

  @ParameterizedTest
  @ValueSource(longs = {5, 32})
  void aShortLifeKeepsTheGuarantees(long seed) {
    assertThat(play(LifePlan.draw(seed).withDays(1)).pairs().reached()).isPositive();
  }

  @Test
  void aLifeReplaysFromItsSeed() {
    LifePlan plan = LifePlan.draw(2).withDays(1);

    assertThat(play(plan).summary()).isEqualTo(play(plan).summary());
  }

  @Test
  @Tag("full")
  void everyFeatureReplays() {
    LifePlan plan =
        new LifePlan(1, 1, EnumSet.allOf(Feature.class), EnumSet.allOf(FaultKind.class));

    assertThat(play(plan).summary()).isEqualTo(play(plan).summary());
  }

  @Test
  @Tag("full")
  void longerLivesKeepTheGuarantees() {
    PairCoverage pairs = new PairCoverage();
    LongStream.rangeClosed(4, 7)
        .parallel()
        .mapToObj(seed -> play(LifePlan.draw(seed).withDays(4)))
        .toList()
        .forEach(life -> pairs.add(life.pairs()));

    assertThat(pairs.reached()).as(pairs.report()).isGreaterThan(40);
  }

  @Test
  void theOptionsOfAReplayNameWhatTheSeedDoesNotDraw() {
    LifePlan plan = LifePlan.draw(1);

    assertThat(plan.options()).isEqualTo("--life");
    assertThat(plan.withDays(3).withFaults(Set.of(FaultKind.PAUSE, FaultKind.KILL)).options())
        .isEqualTo("--life --steps 3 --faults kill,pause");
    assertThat(plan.withFaults(Set.of()).options()).isEqualTo("--life --no-faults");
  }

  @Test
  void theManualStatesEveryGuarantee() throws IOException {
    Path page = Path.of(System.getProperty("tapdb.root"), "docs/start/guarantees.md");

    assertThat(
            Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("### "))
                .map(line -> line.substring(4).toUpperCase(Locale.ROOT).replace(' ', '_'))
                .map(Guarantee::valueOf))
        .containsExactlyInAnyOrder(Guarantee.values());
  }
}
