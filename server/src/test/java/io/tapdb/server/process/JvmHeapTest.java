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
}
