// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static io.tapdb.server.process.HeapTrim.BUSY_GROWTH;
import static io.tapdb.server.process.HeapTrim.BUSY_MILLIS;
import static io.tapdb.server.process.HeapTrim.MIN_GROWTH;
import static io.tapdb.server.process.HeapTrim.REST;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.server.process.HeapTrim.Old;
import org.junit.jupiter.api.Test;

class HeapTrimTest {
  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;

  private final HeapTrim trim = new HeapTrim(true);

  @Test
  void aSmallHeapHasToGrowByAFixedAmount() {
    assertThat(trim.isDue(old(0, 100, 100 + MIN_GROWTH - 1, 0), 0)).isFalse();
    assertThat(trim.isDue(old(0, 100, 100 + MIN_GROWTH, 0), 0)).isTrue();
  }

  @Test
  void aLargeOneByHalfOfWhatWasLive() {
    assertThat(trim.isDue(old(0, 2 * GIB, 3 * GIB - 1, 0), 0)).isFalse();
    assertThat(trim.isDue(old(0, 2 * GIB, 3 * GIB, 0), 0)).isTrue();
  }

  @Test
  void aHeapThatCannotShrinkIsLeftAlone() {
    assertThat(trim.isDue(old(GIB, 0, GIB, 0), 0)).isFalse();
  }

  @Test
  void eachPauseIsFollowedByARestInProportionToIt() {
    assertThat(trim.isDue(old(0, 0, GIB, 300), 1000)).isFalse();
    assertThat(trim.isDue(old(0, 0, GIB, 300), 1000 + 300 * REST - 1)).isFalse();
    assertThat(trim.isDue(old(0, 0, GIB, 300), 1000 + 300 * REST)).isTrue();

    assertThat(trim.isDue(old(0, 0, GIB, 310), 100_000)).isFalse();
    assertThat(trim.isDue(old(0, 0, GIB, 310), 100_000 + 10 * REST)).isTrue();
  }

  @Test
  void aHeapThatGrowsFastKeepsItsSizeUntilTheLoadHasPassed() {
    assertThat(trim.isDue(old(0, 0, GIB, 0), 1000)).isTrue();
    assertThat(trim.isBusy()).isTrue();

    Old collected = new Old(0, MIB, MIB, GIB, 300);
    assertThat(trim.isDue(collected, 1000 + BUSY_MILLIS - 1)).isFalse();
    assertThat(trim.isBusy()).isTrue();
    assertThat(trim.isDue(collected, 1000 + BUSY_MILLIS)).isTrue();
    assertThat(trim.isBusy()).isFalse();

    // also if the JVM's flags have not let it shrink
    assertThat(trim.isDue(new Old(0, MIB, MIB, GIB, 600), 1_000_000)).isFalse();
  }

  @Test
  void aHeapThatShrinksInStepsIsLeftToTheCollector() {
    HeapTrim stepwise = new HeapTrim(false);
    assertThat(stepwise.isDue(old(0, 0, GIB, 0), 1000)).isTrue();
    assertThat(stepwise.isBusy()).isFalse();
    assertThat(stepwise.isDue(new Old(0, MIB, MIB, GIB, 300), 1000 + BUSY_MILLIS)).isFalse();
  }

  @Test
  void slowGrowthIsNoHeavyLoad() {
    long step = BUSY_GROWTH / 10;
    for (int i = 0; i < 100; i++) {
      var unused = trim.isDue(old(0, 0, i * step, 0), i * BUSY_MILLIS / 8);
      assertThat(trim.isBusy()).isFalse();
    }
  }

  private static Old old(long initial, long live, long used, long pausedMillis) {
    return new Old(initial, live, used, used, pausedMillis);
  }
}
