// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import static io.tapdb.backup.source.BackupRequests.BATCH_BYTES;
import static io.tapdb.backup.source.BackupRequests.MAX_BATCH_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchSizeTest {
  private static final long MILLI = 1_000_000;

  /** The size after that many batches on a line. */
  private static int after(int batches, long roundTripMillis, long bytesPerMilli) {
    int bytes = BATCH_BYTES;
    for (int batch = 0; batch < batches; batch++) {
      long took = roundTripMillis + bytes / bytesPerMilli;
      bytes = BatchSize.after(bytes, took * MILLI, roundTripMillis * MILLI);
    }
    return bytes;
  }

  @Test
  void aLongFastLineGetsTheLargestBatchesAtOnce() {
    assertThat(after(1, 80, 25_000)).isEqualTo(MAX_BATCH_BYTES);
    assertThat(after(20, 80, 25_000)).isEqualTo(MAX_BATCH_BYTES);
  }

  @Test
  void aShortOrSlowOneKeepsTheUsualSize() {
    assertThat(after(20, 0, 1_000_000)).isEqualTo(BATCH_BYTES);
    assertThat(after(20, 1, 125_000)).isEqualTo(BATCH_BYTES);
    assertThat(after(20, 80, 1000)).isEqualTo(BATCH_BYTES);
    assertThat(BatchSize.after(BATCH_BYTES, 0, 0)).isEqualTo(BATCH_BYTES);
  }
}
