// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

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
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stays cached of a read depends on the size of its collection. */
class LargeCollectionsTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);
  private static final int IDS = Tables.id(21, Tables.POINT);
  private static final int RECORDS = 5000;
  private static final int RECORD_BYTES = 1000;
  private static final long CACHE_BYTES = 8 << 20;
  private static final long LARGE = 10 * CACHE_BYTES;

  @TempDir private Path directory;

  private final CaffeineCache cache = new CaffeineCache(1 << 20);
  private RocksStableStore stable;
  private VersionStore store;
  private long entry;

  private static byte[] record(long id) {
    return Arrays.copyOf(Tables.recordKey(id), RECORD_BYTES);
  }

  /** The index has the even numbers. */
  private static byte[] key(long id) {
    return Tables.recordKey(2 * id);
  }

  private void load(long countedBytes) throws IOException {
    stable = RocksStableStore.open(directory, CACHE_BYTES);
    store = new VersionStore(stable, new HeapSpillStore(), cache, StoreSettings.ofHeap(1 << 28));
    OpTime at = new OpTime(++entry, 1);
    for (long id = 0; id < RECORDS; id++) {
      store.put(TABLE, Tables.recordKey(id), at, record(id));
      store.put(IDS, key(id), at, Tables.recordKey(id));
    }
    store.count(TABLE, RECORDS, countedBytes, RECORDS, 0);
    flush(at);
  }

  private void flush(OpTime at) throws IOException {
    store.publish(at);
    store.seal();
    store.maintenance().advanceStable(at);
    store.maintenance().maintain(0);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    stable.close();
  }

  private byte[] read(long id) {
    try (Snapshot reader = store.open()) {
      return reader.record(TABLE, id);
    }
  }

  private void assertCached(long id, boolean expected) {
    try (StableSnapshot blocks = stable.snapshot()) {
      byte[] key = Tables.recordKey(id);
      assertThat(cache.get(TABLE, key) != null).isEqualTo(expected);
      assertThat(catchThrowable(() -> blocks.getFromMemory(TABLE, key)))
          .isSameAs(expected ? null : WouldBlock.INSTANCE);
    }
  }

  /** Looks a key up as a query does, and tells whether it is then in a page. */
  private boolean seek(byte[] key, byte[] expected) {
    try (Snapshot reader = store.open()) {
      assertThat(reader.indexEntry(IDS, key, TABLE)).isEqualTo(expected);
      cache.remove(IDS, key);
      return isCached(key);
    }
  }

  private boolean isCached(byte[] key) {
    long hits = cache.statistics().get("hits");
    try (Snapshot hurried = store.open().memoryOnly()) {
      hurried.idEntry(IDS, key, TABLE);
    } catch (WouldBlock notCached) {
      return false;
    }
    return cache.statistics().get("hits") > hits;
  }

  @Test
  void aRecordOfASmallOneIsCachedAtOnce() throws IOException {
    load(CACHE_BYTES);
    assertThat(read(1000)).isEqualTo(record(1000));
    assertCached(1000, true);
    assertThat(seek(key(1000), Tables.recordKey(1000))).isFalse();
  }

  @Test
  void aRecordOfALargeOneIsCachedByItsSecondRead() throws IOException {
    load(LARGE);
    assertThat(read(1000)).isEqualTo(record(1000));
    assertCached(1000, false);
    assertThat(read(1000)).isEqualTo(record(1000));
    assertCached(1000, true);
  }

  @Test
  void aSeekInALargeOneCachesTheKeysOnBothSides() throws IOException {
    load(LARGE);
    try (Snapshot hurried = store.open().memoryOnly()) {
      assertThatThrownBy(() -> hurried.prepareSeek(IDS, key(1000), TABLE))
          .isSameAs(WouldBlock.INSTANCE);
      try (Snapshot patient = store.open()) {
        patient.prepareSeek(IDS, key(1000), TABLE);
      }

      for (long id = 800; id <= 1200; id++) {
        hurried.prepareSeek(IDS, key(id), TABLE);
        assertThat(hurried.indexEntry(IDS, key(id), TABLE)).isEqualTo(Tables.recordKey(id));
      }
      assertThat(hurried.idEntry(IDS, Tables.recordKey(2001), TABLE)).isNull();
    }
  }

  @Test
  void keysThatFlushesKeepChangingAreReadOneByOne() throws IOException {
    load(LARGE);
    assertThat(seek(key(1000), Tables.recordKey(1000))).isTrue();
    OpTime at = new OpTime(++entry, 1);
    store.put(IDS, key(1000), at, null);
    flush(at);

    assertThat(seek(key(1000), null)).isFalse();
    assertThat(seek(key(1001), Tables.recordKey(1001))).isFalse();
  }

  @Test
  void aSeekAmongManyRemovedKeysStopsReadingAheadForAWhile() throws IOException {
    load(LARGE);
    OpTime at = new OpTime(++entry, 1);
    for (long id = 1000; id < 3000; id++) {
      store.put(IDS, key(id), at, null);
    }
    // an open snapshot keeps compaction from dropping the removals
    try (StableSnapshot before = stable.snapshot()) {
      flush(at);

      assertThat(seek(key(2000), null)).isFalse();
      assertThat(seek(key(4000), Tables.recordKey(4000))).isFalse();
      assertThat(before.get(IDS, key(2000))).isNotNull();
    }
  }

  @Test
  void seeksAndChangesInAnyOrderFindWhatWasWritten() throws IOException {
    load(LARGE);
    Map<Long, byte[]> expected = new HashMap<>();
    for (long id = 0; id < RECORDS; id++) {
      expected.put(2 * id, Tables.recordKey(id));
    }
    SplittableRandom random = new SplittableRandom(1);
    for (int step = 1; step <= 3000; step++) {
      long number = random.nextLong(2 * RECORDS + 100);
      if (step % 200 == 0) {
        OpTime at = new OpTime(++entry, 1);
        expected.put(number, random.nextBoolean() ? null : Tables.recordKey(step));
        store.put(IDS, Tables.recordKey(number), at, expected.get(number));
        flush(at);
      }
      seek(Tables.recordKey(number), expected.get(number));
    }
  }
}
