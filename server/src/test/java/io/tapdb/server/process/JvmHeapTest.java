// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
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

  @Test
  void collectionsShrinkItOnlyWhileTheyMay() {
    JvmHeap heap = new JvmHeap();
    heap.keepSize(true);
    long grown;
    try {
      List<byte[]> passing = new ArrayList<>(List.of(new byte[400 << 20]));
      grown = committedAfterCollections(heap, 1);
      assertThat(grown).isGreaterThan(passing.removeFirst().length);
      assertThat(committedAfterCollections(heap, 4)).isGreaterThanOrEqualTo(grown);
    } finally {
      heap.keepSize(false);
    }
    // without the launcher's flags, it shrinks in four steps
    assertThat(committedAfterCollections(heap, 4)).isLessThan(grown);
  }

  private static long committedAfterCollections(JvmHeap heap, int collections) {
    for (int i = 0; i < collections; i++) {
      heap.collect();
    }
    return heap.serialOld().orElseThrow().committedBytes();
  }
}
