// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentMissesTest {
  private static final int SLOTS = 1 << 12;

  private final RecentMisses misses = new RecentMisses(SLOTS);

  private long repeated(int keys) {
    return IntStream.range(0, keys).filter(key -> misses.repeats(KeyHash.of(key))).count();
  }

  @Test
  void mostOfFewKeysAreRemembered() {
    assertThat(repeated(SLOTS / 8)).isZero();
    assertThat(repeated(SLOTS / 8)).isGreaterThan(SLOTS / 10);
  }

  @Test
  void aPassOverManyKeysForgetsThemBeforeItReturns() {
    assertThat(repeated(16 * SLOTS) + repeated(16 * SLOTS)).isLessThan(SLOTS / 100);
  }
}
