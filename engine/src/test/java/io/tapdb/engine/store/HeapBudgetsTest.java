// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.HeapHeld;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever is bounded by heap bytes takes about that much, regardless of its entries. */
@Tag("full")
@Isolated("measures the heap")
class HeapBudgetsTest {
  private static final int BUDGET = 24 << 20;

  @ParameterizedTest
  @CsvSource({"RECORDS, 8, 1000", "RANGE, 20, 0", "POINT, 900, 8"})
  void cacheKnowsWhatItHoldsOnTheHeap(String kind, int keyBytes, int valueBytes)
      throws IOException {
    int table = Tables.id(20, kindOf(kind));
    PageCache cache = PageCache.offHeap(2L * BUDGET, BUDGET);
    try (VersionStore store =
        new VersionStore(
            new HeapStableStore(), new HeapSpillStore(), cache, StoreSettings.ofHeap(1L << 30))) {
      OpTime at = new OpTime(1, 1);
      for (int i = 0; i < BUDGET / 2 / (keyBytes + valueBytes + 50); i++) {
        store.put(table, key(i, keyBytes), at, new byte[valueBytes]);
        store.count(table, 1, valueBytes, i, 0);
      }
      store.publish(at);
      store.seal();
      store.maintenance().advanceStable(at);
      store.maintenance().maintain(0);
      long held = HeapHeld.by(() -> readAll(store, table));

      long counted = cache.directoryFootprint().bytes();
      assertThat(held).isLessThan(counted / 10 * 12 + (64 << 10));
      assertThat(counted).isPositive();
    }
  }

  private static VersionStore readAll(VersionStore store, int table) {
    try (Snapshot snapshot = store.open();
        EntryCursor all = snapshot.scanAndCache(table, KeyRange.ALL, false)) {
      while (all.next()) {
        assertThat(all.value()).isNotNull();
      }
    }
    return store;
  }

  @ParameterizedTest
  @CsvSource({"POINT, 13, 8", "POINT, 4000, 8", "RANGE, 20, 0", "RANGE, 900, 0", "RECORDS, 8, 500"})
  void memtableKnowsWhatItHoldsAndLeavesTheHeapEmpty(String kind, int keyBytes, int valueBytes) {
    int table = Tables.id(20, kindOf(kind));
    ChunkPool pool = new ChunkPool(true);
    Memtable memtable = new Memtable(0, pool);

    long held =
        HeapHeld.by(
            () -> {
              for (int i = 0; memtable.heapBytes() < BUDGET; i++) {
                memtable.put(table, key(i, keyBytes), i + 1, new byte[valueBytes]);
              }
              return memtable;
            });

    assertThat(held).isLessThan(BUDGET / 50);
    assertThat(pool.bytes()).isBetween(BUDGET / 10 * 7L, BUDGET / 10 * 12L);
  }

  private static int kindOf(String name) {
    return switch (name) {
      case "POINT" -> Tables.POINT;
      case "RANGE" -> Tables.RANGE;
      default -> Tables.RECORDS;
    };
  }

  private static byte[] key(int number, int length) {
    return ByteBuffer.allocate(length).putInt(length == Long.BYTES ? 4 : 0, number).array();
  }
}
