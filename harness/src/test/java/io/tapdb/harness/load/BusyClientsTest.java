// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.Delays;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BusyClientsTest {
  @Test
  void countsWhatEndsInEachTenthOfASecond() {
    AtomicInteger begun = new AtomicInteger();
    long counted;
    int[] slots;
    try (BusyClients clients =
        new BusyClients(
            2,
            () -> {
              begun.incrementAndGet();
              Delays.inject(Duration.ofMillis(1));
            })) {
      assertThat(clients.rate(0.35)).isPositive();
      slots = clients.slots();
      counted = clients.done();
      assertThat(clients.newLatencies().getTotalCount()).isPositive();
      assertThat(clients.newLatencies().getTotalCount()).isLessThan(counted);
    }
    assertThat(slots).hasSizeGreaterThanOrEqualTo(3);
    assertThat(Arrays.stream(slots).sum()).isPositive().isLessThanOrEqualTo((int) counted);
    int ended = begun.get();
    assertThat(ended).isGreaterThanOrEqualTo((int) counted);
  }

  @Test
  void aFailedClientIsReported() {
    AtomicInteger calls = new AtomicInteger();
    try (BusyClients clients =
        new BusyClients(
            2,
            () -> {
              Delays.inject(Duration.ofNanos(100_000));
              if (calls.incrementAndGet() == 20) {
                throw new IllegalStateException("refused");
              }
            })) {
      assertThatThrownBy(() -> clients.runFor(60)).hasRootCauseMessage("refused");
    }
  }
}
