// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadCountsTest {
  @ParameterizedTest
  @CsvSource({"1, 512, 2, 16", "16, 512, 8, 16", "64, 1024, 16, 32", "64, 8192, 16, 64"})
  void threadsGrowWithTheProcessorsAsFarAsTheHeapAffords(
      int processors, long heapMegabytes, int loops, int workers) {
    assertThat(ThreadCounts.of(processors, 16, heapMegabytes << 20))
        .isEqualTo(new ThreadCounts(loops, workers));
  }
}
