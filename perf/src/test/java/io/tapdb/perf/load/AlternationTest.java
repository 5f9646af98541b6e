// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AlternationTest {
  @Test
  void aSteadyDriftFavorsNeitherSide() throws IOException, InterruptedException {
    AtomicInteger drifting = new AtomicInteger(100);
    Alternation turns =
        new Alternation()
            .with("a", drifting::incrementAndGet)
            .with("b", drifting::incrementAndGet)
            .run(4);
    assertThat(turns.median("a")).isEqualTo(turns.median("b")).isEqualTo(104.5);
    assertThat(turns.ratio("a", "b").median()).isBetween(0.999, 1.001);
  }

  @Test
  void aRatioPairsTheValuesOfTheSameRound() {
    Alternation turns = new Alternation();
    for (double speed : new double[] {5, 1, 3}) {
      turns.add("fast", 2 * speed);
      turns.add("slow", speed);
    }
    PairedRatio ratio = turns.ratio("fast", "slow");
    assertThat(ratio.min()).isEqualTo(ratio.max()).isEqualTo(2);
    assertThat(turns.sides()).containsExactly("fast", "slow");
  }
}
