// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class DiskReadsTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);

  @TempDir Path directory;

  @Test
  void oneSlowLookupMakesNoSlowDiskButSeveralDo() {
    try (DiskReads reads = new DiskReads()) {
      reads.noteLookup(1_000_000_000);
      assertThat(reads.areSlow()).isFalse();
      note(reads, 5, 1_000_000);
      assertThat(reads.areSlow()).isTrue();
      note(reads, 20, 20_000);
      assertThat(reads.areSlow()).isFalse();
    }
  }

  private static void note(DiskReads reads, int count, long nanos) {
    for (int i = 0; i < count; i++) {
      reads.noteLookup(nanos);
    }
  }

  @Test
  void readsRunAtOnceAndKeepTheirStateAfterItIsClosed() throws IOException {
    byte[] key = Tables.recordKey(1);
    List<CompletableFuture<byte[]>> found = new ArrayList<>();
    try (RocksStableStore store = RocksStableStore.open(directory, 1 << 20)) {
      store.flush(new FlushRows().put(TABLE, key, new byte[] {1}), new OpTime(1, 1));
      Phaser together = new Phaser(33);
      try (StableSnapshot state = store.snapshot()) {
        for (int i = 0; i < 32; i++) {
          CompletableFuture<byte[]> value = new CompletableFuture<>();
          found.add(value);
          Runnable read =
              () -> {
                together.arriveAndAwaitAdvance();
                value.complete(state.get(TABLE, key));
              };
          assertThat(state.tryReadBeside(read)).isTrue();
        }
        assertThat(state.tryReadBeside(() -> {})).as("with all threads taken").isFalse();
      }
      store.flush(new FlushRows().put(TABLE, key, null), new OpTime(2, 1));
      assertThat(store.statistics()).containsEntry("openSnapshots", 1L);
      together.arrive();
    }
    assertThat(found).allSatisfy(value -> assertThat(value.getNow(null)).containsExactly(1));
  }
}
