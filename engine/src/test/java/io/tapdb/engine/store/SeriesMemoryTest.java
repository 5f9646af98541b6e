// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.HeapHeld;
import io.tapdb.engine.column.SeriesKey;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.engine.store.io.RocksStableStore;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("full")
@Isolated("measures the heap")
class SeriesMemoryTest {
  private static final int RECORDS = Tables.id(20, Tables.SERIES);
  private static final int ORDER = Tables.seriesOrder(RECORDS);
  private static final int MANY = 300_000;

  private long lastId;

  @Test
  void nothingStaysOnTheHeapForASeriesThatWasWrittenAndRead(@TempDir Path directory)
      throws IOException {
    try (RocksStableStore stable = RocksStableStore.open(directory, 1 << 20)) {
      VersionStore store =
          new VersionStore(
              stable,
              new HeapSpillStore(),
              PageCache.onHeap(1 << 20),
              StoreSettings.ofHeap(1L << 30));
      addSeries(store, 1000);
      long held = HeapHeld.by(() -> addSeries(store, MANY));
      assertThat(held / MANY).as("bytes for each, where the least object has 16").isLessThan(8);
      store.close();
    }
  }

  /** Each with one measurement; then reads all. */
  private VersionStore addSeries(VersionStore store, int count) {
    for (int i = 0; i < count; i++) {
      OpTime at = new OpTime(++lastId, 1);
      byte[] series = new KeyWriter().add(Value.of(lastId), false).end().toByteArray();
      byte[] document = new DocWriter().put("series", lastId).build().toByteArray();
      store.put(RECORDS, Tables.recordKey(lastId), at, document);
      store.put(ORDER, SeriesKey.of(series, 0, lastId), at, document);
      store.publish(at);
    }
    flush(store);
    long rows = 0;
    try (Snapshot snapshot = store.open();
        EntryCursor all = snapshot.scanAndCache(ORDER, KeyRange.ALL, false)) {
      while (all.next()) {
        rows++;
      }
    }
    assertThat(rows).isEqualTo(lastId);
    // the pool keeps the flushed memtable's chunks until they have been idle
    store.pool().trim(ChunkPool.IDLE_MILLIS);
    store.pool().trim(2 * ChunkPool.IDLE_MILLIS);
    return store;
  }

  private static void flush(VersionStore store) {
    store.seal();
    store.maintenance().advanceStable(store.published());
    try {
      while (store.maintenance().maintain(0)) {
        store.maintenance().dropHistory();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
