// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import static io.tapdb.engine.admission.RecordLeases.LEASE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordLeasesTest {
  private final RecordLeases<String> two = new RecordLeases<>(256L << 20);

  private void takeBoth() {
    assertThat(two.take("a", 0)).isZero();
    assertThat(two.take("b", 10)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"64, 2", "512, 4", "4096, 32"})
  void aBurstGetsAsManyLeasesAsTheHeapAllows(long megabytes, long expected) {
    RecordLeases<Integer> leases = new RecordLeases<>(megabytes << 20);
    assertThat(IntStream.range(0, 64).filter(task -> leases.take(task, 0) == 0).count())
        .isEqualTo(expected);
  }

  @Test
  void aReleasedLeaseGoesToTheTaskThatHasWaitedLongest() {
    takeBoth();
    assertThat(two.take("c", 20)).isPositive();
    assertThat(two.take("d", 30)).isPositive();
    two.release("b");
    assertThat(two.take("d", 40)).isPositive();
    assertThat(two.take("c", 40)).isZero();
    assertThat(two.take("d", 40)).isPositive();
  }

  @Test
  void aTaskWaitsNoLongerThanTheOldestLeaseLasts() {
    takeBoth();
    assertThat(two.take("c", 20)).isEqualTo(LEASE_NANOS - 20);
    assertThat(two.take("c", LEASE_NANOS)).isZero();
    assertThat(two.take("d", LEASE_NANOS)).isEqualTo(10);
  }

  @Test
  void aTaskThatGivesUpKeepsNobodyWaiting() {
    takeBoth();
    assertThat(two.take("c", 20)).isPositive();
    assertThat(two.take("d", 30)).isPositive();
    two.release("c");
    two.release("a");
    assertThat(two.take("d", 40)).isZero();
  }
}
