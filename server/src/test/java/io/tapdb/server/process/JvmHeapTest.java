// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JvmHeapTest {
  private final byte[] live = new byte[8 << 20];

  @Test
  void aCollectionReportsWhatIsLive() {
    JvmHeap heap = new JvmHeap();
    long left = heap.collect();
    assertThat(left).isBetween((long) live.length, heap.maxBytes());
  }

  /** The tests run with the serial collector, whose parts are found by their names. */
  @Test
  void aCollectionShowsInTheOldGeneration() {
    JvmHeap heap = new JvmHeap();
    long pausedBefore = heap.serialOld().orElseThrow().pausedMillis();
    heap.collect();
    HeapTrim.Old old = heap.serialOld().orElseThrow();
    assertThat(old.liveBytes()).isBetween((long) live.length, old.usedBytes());
    assertThat(old.pausedMillis()).isGreaterThan(pausedBefore);
  }
}
