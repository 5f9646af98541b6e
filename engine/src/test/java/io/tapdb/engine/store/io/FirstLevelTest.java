// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FirstLevelTest {
  private final FirstLevel level = new FirstLevel();

  /** The sizes that it takes on during a hundred flushes, which merge so many MiB in turn. */
  private List<Long> sizesDuring(long... merged) {
    return IntStream.range(0, 100)
        .mapToObj(flush -> level.after(merged[flush % merged.length] << 20))
        .flatMap(size -> size.stream().mapToObj(bytes -> bytes >> 20))
        .toList();
  }

  @Test
  void itStaysSmallForTheIndexesOfInsertsAndGrowsForUpdates() {
    assertThat(sizesDuring(2)).isEmpty();
    assertThat(sizesDuring(50)).containsExactly(64L, 128L, 256L);
    assertThat(sizesDuring(1)).containsExactly(128L, 64L, 32L);
  }

  @Test
  void unevenFlushesDoNotMakeItSwing() {
    sizesDuring(1, 15);
    assertThat(sizesDuring(1, 15)).isEmpty();
  }
}
