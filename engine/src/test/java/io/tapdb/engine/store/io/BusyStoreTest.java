// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The waste of a store that never rests: each flush is large, and the two states before it are
 * still open, as for the history.
 */
class BusyStoreTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);
  private static final int OTHER = Tables.id(22, Tables.RECORDS);
  private static final int MIB = 1 << 20;

  @TempDir Path directory;
  private final Random random = new Random(1);
  private final Deque<StableSnapshot> history = new ArrayDeque<>();
  private final Map<Long, Integer> sizes = new HashMap<>();
  private FlushRows rows = new FlushRows();
  private RocksStableStore store;
  private long flushes;

  @BeforeEach
  void open() throws IOException {
    RocksOptions settings = RocksOptions.forStableStore(8 * MIB, RocksOptions.FEW_OPEN_FILES);
    // several levels, of which none fills up, as in a large store
    settings.options().setMaxBytesForLevelBase(MIB).setDisableAutoCompactions(true);
    store = RocksStableStore.open(directory.resolve("base"), settings);
  }

  @AfterEach
  void close() {
    history.forEach(StableSnapshot::close);
    store.close();
  }

  private byte[] value(int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    return value;
  }

  private void put(long id, int bytes) {
    rows.put(TABLE, Tables.recordKey(id), value(bytes));
    sizes.put(id, bytes);
  }

  private void delete(long id) {
    rows.put(TABLE, Tables.recordKey(id), null);
    sizes.remove(id);
  }

  private long live() {
    return sizes.values().stream().mapToLong(Integer::longValue).sum();
  }

  private long stored() {
    return store.sizeOf(List.of(TABLE));
  }

  private void flush() throws IOException {
    byte[] totals = ByteBuffer.allocate(24).putLong(sizes.size()).putLong(live()).array();
    rows.put(Tables.COUNTERS, CollectionTotals.key(TABLE), totals);
    // the load, which takes little disk space
    rows.put(OTHER, Tables.recordKey(flushes), new byte[4 * MIB]);
    history.add(store.snapshot());
    store.flush(rows, new OpTime(++flushes, 1));
    rows = new FlushRows();
    if (history.size() > 2) {
      history.remove().close();
    }
    store.reclaim();
  }

  private void assertTheWasteGoesWithTheHistory() throws IOException {
    flush();
    flush();
    assertThat(stored()).isLessThan(live() * 5 / 4 + MIB);
    try (StableSnapshot now = store.snapshot()) {
      sizes.forEach((id, size) -> assertThat(now.get(TABLE, Tables.recordKey(id))).hasSize(size));
    }
  }

  @Test
  void aQueueLevelsOff() throws IOException {
    for (long id = 0; id < 200; id++) {
      put(id, MIB / 8);
      if (id >= 20) {
        delete(id - 20);
      }
      if (id % 10 == 9) {
        flush();
        // the history has as much as is live
        assertThat(stored()).isLessThan(2 * live() * 5 / 4 + MIB);
      }
    }
  }

  @Test
  void randomDeletesLeaveAtMostAQuarter() throws IOException {
    for (long id = 0; id < 10_000; id++) {
      put(id, 1000);
    }
    flush();
    for (int round = 0; round < 12; round++) {
      random.longs(1000, 0, 10_000).forEach(this::delete);
      flush();
    }
    assertTheWasteGoesWithTheHistory();
  }

  @Test
  void aFewLargeDocumentsAmongManySmallOnesAreWeighedByTheirBytes() throws IOException {
    for (long id = 0; id < 10_000; id++) {
      put(id, id % 1000 == 0 ? MIB : 100);
    }
    flush();
    for (long id = 0; id < 10_000; id += 1000) {
      delete(id);
    }
    flush();
    assertThat(stored()).as("while the history has them").isGreaterThan(10L * MIB);
    assertTheWasteGoesWithTheHistory();
  }

  @Test
  void soAreDocumentsThatShrink() throws IOException {
    for (int bytes : new int[] {MIB / 8, 100}) {
      for (long id = 0; id < 80; id++) {
        put(id, bytes);
      }
      flush();
    }
    assertTheWasteGoesWithTheHistory();
  }

  @Test
  void aDroppedTableGoes() throws IOException {
    for (long id = 0; id < 80; id++) {
      put(id, MIB / 8);
    }
    flush();
    store.dropTables(List.of(TABLE));
    sizes.clear();
    assertTheWasteGoesWithTheHistory();
  }
}
