// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.port.NodeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Goal: other machines cannot flood the log, and different causes still show. */
class RepeatedWarningsTest {
  private final AtomicLong nanos = new AtomicLong();
  private final List<NodeLog.Event> log = new ArrayList<>();
  private final RepeatedWarnings warnings = new RepeatedWarnings(log::add, nanos::get);

  @Test
  void aRepetitionWaitsForTheNextMinute() {
    warnings.warn(1, "m", "a:1", "x");
    warnings.warn(1, "m", "a:2", "x");
    warnings.warn(1, "m", "a:3", "y");
    assertThat(log).hasSize(2);
    for (int host = 0; host < 1000; host++) {
      warnings.warn(1, "m", host + ":1", "x");
    }
    assertThat(log).hasSize(50);
    nanos.set(TimeUnit.MINUTES.toNanos(1));
    warnings.warn(1, "m", "a:4", "x");
    assertThat(log).hasSize(51);
  }
}
