// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static io.tapdb.server.process.HeapTrim.MIN_GROWTH;
import static io.tapdb.server.process.HeapTrim.REST;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.server.process.HeapTrim.Old;
import org.junit.jupiter.api.Test;

class HeapTrimTest {
  private static final long GIB = 1L << 30;

  private final HeapTrim trim = new HeapTrim();

  @Test
  void aSmallHeapHasToGrowByAFixedAmount() {
    assertThat(trim.isDue(new Old(0, 100, 100 + MIN_GROWTH - 1, 0), 0)).isFalse();
    assertThat(trim.isDue(new Old(0, 100, 100 + MIN_GROWTH, 0), 0)).isTrue();
  }

  @Test
  void aLargeOneByHalfOfWhatWasLive() {
    assertThat(trim.isDue(new Old(0, 2 * GIB, 3 * GIB - 1, 0), 0)).isFalse();
    assertThat(trim.isDue(new Old(0, 2 * GIB, 3 * GIB, 0), 0)).isTrue();
  }

  @Test
  void aHeapThatCannotShrinkIsLeftAlone() {
    assertThat(trim.isDue(new Old(GIB, 0, GIB, 0), 0)).isFalse();
  }

  @Test
  void eachPauseIsFollowedByARestInProportionToIt() {
    assertThat(trim.isDue(new Old(0, 0, GIB, 300), 1000)).isFalse();
    assertThat(trim.isDue(new Old(0, 0, GIB, 300), 1000 + 300 * REST - 1)).isFalse();
    assertThat(trim.isDue(new Old(0, 0, GIB, 300), 1000 + 300 * REST)).isTrue();

    assertThat(trim.isDue(new Old(0, 0, GIB, 310), 100_000)).isFalse();
    assertThat(trim.isDue(new Old(0, 0, GIB, 310), 100_000 + 10 * REST)).isTrue();
  }
}
