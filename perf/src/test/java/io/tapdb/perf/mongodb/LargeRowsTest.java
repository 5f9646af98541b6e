// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LargeRowsTest {
  private static final long MIB = 1 << 20;

  @Test
  void documentsHaveTheSizeByWhichTheyAreCounted() {
    LargeRows.table(100)
        .documents()
        .get()
        .forEachRemaining(
            each ->
                assertThat(each.getByteBuffer().remaining()).isEqualTo(LargeRows.DOCUMENT_BYTES));
  }

  @Test
  void whatTheServerTakesIsTakenFromTheCacheOfFilesUpToAReserve() {
    String machine = "MemFree: 1024 kB\nMemAvailable:    1048576 kB\n";
    assertThat(HeldMemory.surplus(2048 * MIB, machine, "")).isEqualTo(-1024 * MIB);
    assertThat(HeldMemory.surplus(2048 * MIB, machine, "RssAnon:\t 1572864 kB\n"))
        .isEqualTo(512 * MIB);
    assertThat(HeldMemory.surplus(2048 * MIB, machine, "RssAnon:\t 4000000 kB\n"))
        .isEqualTo((1024 - 128) * MIB);
  }
}
