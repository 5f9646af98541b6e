// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LatenciesTest {
  private static final long MILLI = 1_000_000;

  @Test
  void aRequestCountsByWhenItWasDue() {
    Latencies latencies = new Latencies();
    latencies.countBetween(10 * MILLI, 20 * MILLI);
    latencies.add("early", 9 * MILLI, 15 * MILLI);
    latencies.add("read", 10 * MILLI, 11 * MILLI);
    latencies.add("write", 19 * MILLI, 519 * MILLI);
    latencies.add("late", 20 * MILLI, 900 * MILLI);
    assertThat(latencies.p99Seconds()).isEqualTo(0.5);
    assertThat(latencies.summary())
        .startsWith("2 requests")
        .endsWith("p99 of write 500.0, read 1.0");
  }
}
