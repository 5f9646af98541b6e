// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

class CopyWindowTest {
  private static final int CHUNK = 2 << 20;
  private static final long HEAP = 1L << 30;
  private static final int CHUNKS = 500;

  private CopyWindow window = new CopyWindow(HEAP, CHUNK);

  /** The time of a copy through a line with that round trip, which takes so long for a chunk. */
  private long copy(long trip, long each) {
    Deque<Long> asked = new ArrayDeque<>();
    long now = 0;
    for (int arrived = 0; arrived < CHUNKS; arrived++) {
      while (asked.size() < window.chunks()) {
        asked.add(now);
      }
      now = Math.max(now, asked.peek() + trip) + each;
      window.arrived(asked.remove(), now);
    }
    return now;
  }

  @Test
  void aDistantSourceIsCopiedNearlyAtTheRateOfTheLine() {
    assertThat(copy(40, 4)).isLessThan(CHUNKS * 4L * 11 / 10);
  }

  @Test
  void aSlowLineGetsNoLongQueue() {
    assertThat(copy(1, 2000)).isEqualTo(CHUNKS * 2000L + 1);
    assertThat(window.chunks()).isLessThanOrEqualTo(CopyWindow.MIN_CHUNKS + 2);
  }

  @Test
  void theHeapAndAMaximumBoundIt() {
    var unused = copy(1000, 1);
    assertThat(window.chunks()).isEqualTo(CopyWindow.MAX_CHUNKS);
    window = new CopyWindow(HEAP / 4, CHUNK);
    unused = copy(1000, 1);
    assertThat(window.chunks()).isEqualTo(8);
  }
}
