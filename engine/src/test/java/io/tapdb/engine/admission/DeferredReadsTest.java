// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeferredReadsTest {
  @Test
  void roomGoesToTheOldestAndAnIdlePoolToTheNewestUntried() {
    DeferredReads<String> reads = new DeferredReads<>();
    reads.add("of a burst", true);
    reads.add("report", false);
    reads.add("later report", false);
    reads.add("newcomer", true);
    assertThat(reads.next(task -> false, false)).isNull();
    assertThat(reads.next(task -> false, true)).isEqualTo("newcomer");
    assertThat(reads.next(task -> true, true)).isEqualTo("report");
    assertThat(reads.next(task -> false, true)).isEqualTo("of a burst");
    assertThat(reads.next(task -> false, true)).as("a long one needs room").isNull();
    assertThat(reads.all()).containsExactly("later report");
  }
}
