// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a flush gives up compressing a table that does not shrink, and notices when it does again.
 */
class FlushCompressionTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);
  private static final int ROWS = 4096;

  @TempDir Path directory;
  private long id;

  /** Flushes 4 MiB, and returns what they take. */
  private long flush(RocksStableStore store, boolean random) throws IOException {
    FlushRows rows = new FlushRows();
    for (int i = 0; i < ROWS; i++) {
      byte[] value = new byte[1024];
      if (random) {
        new SplittableRandom(id).nextBytes(value);
      }
      rows.put(TABLE, Tables.recordKey(++id), value);
    }
    long before = store.sizeOf(List.of(TABLE));
    store.flush(rows, new OpTime(id, 1));
    return store.sizeOf(List.of(TABLE)) - before;
  }

  @Test
  void theEndOfOneFlushDecidesForTheNext() throws IOException {
    try (RocksStableStore store = RocksStableStore.open(directory.resolve("base"), 8 << 20)) {
      assertThat(flush(store, true)).isGreaterThan(3 << 20);
      assertThat(flush(store, false)).isGreaterThan(2 << 20);
      assertThat(flush(store, false)).isLessThan(1 << 20);
    }
  }
}
