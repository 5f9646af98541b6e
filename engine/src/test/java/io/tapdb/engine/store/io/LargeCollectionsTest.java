// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.CaffeineCache;
import io.tapdb.engine.store.HeapSpillStore;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stays cached of a single record depends on the size of its collection. */
class LargeCollectionsTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);
  private static final int RECORDS = 3000;
  private static final int RECORD_BYTES = 1000;
  private static final long CACHE_BYTES = 8 << 20;

  @TempDir private Path directory;

  private static byte[] record(long id) {
    return Arrays.copyOf(Tables.recordKey(id), RECORD_BYTES);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyASmallOneKeepsTheNeighboursToo(boolean large) throws IOException {
    try (RocksStableStore stable = RocksStableStore.open(directory, CACHE_BYTES)) {
      VersionStore store =
          new VersionStore(
              stable,
              new HeapSpillStore(),
              new CaffeineCache(1 << 20),
              StoreSettings.ofHeap(1 << 28));
      OpTime at = new OpTime(1, 1);
      for (long id = 0; id < RECORDS; id++) {
        store.put(TABLE, Tables.recordKey(id), at, record(id));
      }
      store.count(TABLE, RECORDS, large ? 10 * CACHE_BYTES : CACHE_BYTES, RECORDS, 0);
      store.publish(at);
      store.seal();
      store.maintenance().advanceStable(at);
      store.maintenance().maintain(0);
      try (Snapshot reader = store.open();
          StableSnapshot blocks = stable.snapshot()) {
        assertThat(reader.record(TABLE, 1000)).isEqualTo(record(1000));
        assertThat(reader.memoryOnly().record(TABLE, 1000)).isEqualTo(record(1000));
        byte[] key = Tables.recordKey(1000);
        if (large) {
          assertThatThrownBy(() -> blocks.getFromMemory(TABLE, key)).isInstanceOf(WouldBlock.class);
        } else {
          assertThat(blocks.getFromMemory(TABLE, key)).isEqualTo(record(1000));
        }
      } finally {
        store.close();
      }
    }
  }
}
