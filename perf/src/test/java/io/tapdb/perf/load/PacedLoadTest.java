// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.Delays;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class PacedLoadTest {
  @Test
  void everyOperationIsCountedInTheSecondInWhichItWasDue() throws InterruptedException {
    List<Histogram> latencies = new PacedLoad(100, 2).run(() -> {});
    assertThat(latencies).extracting(Histogram::getTotalCount).containsExactly(100L, 100L);
  }

  @Test
  void operationsDelayedByASlowReplyCountAsSlow() throws InterruptedException {
    // 32 threads at 50 ms per operation complete 640 per second, so the last of 1000 is half a
    // second late
    Histogram latencies =
        new PacedLoad(1000, 1).run(() -> Delays.inject(Duration.ofMillis(50))).get(0);
    assertThat(latencies.getMaxValue()).isGreaterThan(400_000_000);
  }

  @Test
  void aFailureEndsTheRun() {
    PacedLoad load = new PacedLoad(100, 1);
    assertThatThrownBy(
            () ->
                load.run(
                    () -> {
                      throw new IllegalStateException("refused");
                    }))
        .hasRootCauseMessage("refused");
  }
}
