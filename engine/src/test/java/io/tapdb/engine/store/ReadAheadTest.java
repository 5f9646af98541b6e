// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.WouldBlock;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Scattered fetches of records and of their ids, in a collection that the cache could hold. */
class ReadAheadTest {
  private static final int RECORDS = Tables.id(20, Tables.RECORDS);
  private static final int IDS = Tables.id(21, Tables.POINT);
  private static final int COUNT = 2 * ReadAhead.MIN_RECORDS;

  private static final class Scene {
    final CaffeineCache cache;
    final VersionStore store;
    final Map<Long, byte[]> now = new HashMap<>();
    private long entry;

    Scene(long cacheBytes) throws IOException {
      cache = new CaffeineCache(cacheBytes);
      StoreSettings settings = StoreSettings.ofHeap(1 << 28);
      store = new VersionStore(new HeapStableStore(), new HeapSpillStore(), cache, settings);
      write(LongStream.range(0, COUNT).toArray(), false);
      store.count(RECORDS, COUNT, COUNT * 8L, COUNT, 0);
      flush();
    }

    void write(long[] ids, boolean removes) {
      OpTime at = new OpTime(++entry, 1);
      for (long id : ids) {
        byte[] value = removes ? null : Tables.recordKey(entry * COUNT + id);
        store.put(RECORDS, Tables.recordKey(id), at, value);
        store.put(IDS, Tables.recordKey(id), at, value);
        now.put(id, value);
      }
    }

    void flush() throws IOException {
      store.publish(store.lastPut());
      store.seal();
      store.maintenance().advanceStable(store.published());
      store.maintenance().maintain(0);
    }

    /** Fetches a record of each page, and returns how many were not cached. */
    long fetch(int slot) {
      long before = cache.statistics().get("misses");
      try (Snapshot snapshot = store.open()) {
        for (long id = slot; id < COUNT; id += 64) {
          assertThat(snapshot.record(RECORDS, id)).isEqualTo(now.get(id));
        }
      }
      return cache.statistics().get("misses") - before;
    }
  }

  @Test
  void aQueryReadsPagesFromItsThirdMissOn() throws IOException {
    Scene scene = new Scene(1 << 22);
    assertThat(scene.fetch(0)).isEqualTo(COUNT / 64);
    assertThat(scene.fetch(1)).isEqualTo(2);
  }

  @Test
  void aReaderThatMustNotWaitReadsAFewPagesFromTheMemoryOfTheStore() throws IOException {
    Scene scene = new Scene(1 << 22);
    try (Snapshot snapshot = scene.store.open().memoryOnly()) {
      // two misses first; this store answers only those without waiting
      assertThat(snapshot.record(RECORDS, COUNT + 64)).isNull();
      assertThat(snapshot.record(RECORDS, COUNT + 128)).isNull();
      for (long id = 0; id < CachedBase.MAX_PAGES_WITHOUT_WAITING * 64; id++) {
        assertThat(snapshot.record(RECORDS, id)).isEqualTo(scene.now.get(id));
      }
      assertThatThrownBy(() -> snapshot.record(RECORDS, COUNT - 1)).isSameAs(WouldBlock.INSTANCE);
    }
  }

  @Test
  void notIfTheCollectionIsLargerThanTheCache() throws IOException {
    Scene scene = new Scene(COUNT * 7L);
    scene.fetch(0);
    assertThat(scene.fetch(1)).isEqualTo(COUNT / 64);
  }

  @Test
  void pagesThatAFlushRemovesArePaidForBySingleReads() throws IOException {
    Scene scene = new Scene(1 << 22);
    scene.fetch(0);
    scene.write(LongStream.range(0, COUNT / 64).map(page -> page * 64).toArray(), false);
    scene.flush();
    for (int slot = 1; slot <= ReadAhead.PRICE + 1; slot++) {
      assertThat(scene.fetch(slot)).isEqualTo(COUNT / 64);
    }
    assertThat(scene.fetch(63)).isEqualTo(2);
  }

  @Test
  void idsAreReadInPagesToo() throws IOException {
    Scene scene = new Scene(1 << 22);
    try (Snapshot snapshot = scene.store.open()) {
      for (long id = 0; id < COUNT; id += 7) {
        assertThat(snapshot.idEntry(IDS, Tables.recordKey(id), RECORDS))
            .isEqualTo(scene.now.get(id));
      }
    }
    assertThat(scene.cache.statistics().get("misses")).isLessThan(COUNT / 200);
  }

  @Test
  void idsAfterTheGreatestAreSoonNotLookedUp() throws IOException {
    Scene scene = new Scene(1 << 22);
    try (Snapshot snapshot = scene.store.open()) {
      for (long id = COUNT; id < COUNT + 100; id++) {
        assertThat(snapshot.get(IDS, Tables.recordKey(id))).isNull();
      }
      assertThat(scene.cache.statistics()).containsEntry("misses", (long) TableEnd.MISSES);
      assertThat(snapshot.get(IDS, Tables.recordKey(COUNT - 1))).isNotNull();
      assertThat(snapshot.get(RECORDS, Tables.recordKey(COUNT - 1))).isNotNull();
    }
  }

  @Test
  void everySnapshotFindsTheIdsOfItsOwnState() {
    Seeds.forEach(
        10,
        random -> {
          Scene scene = new Scene(1 << 22);
          Map<Snapshot, Map<Long, byte[]>> open = new LinkedHashMap<>();
          for (int step = 0; step < 12; step++) {
            scene.write(random.longs(5, 0, COUNT + 20).toArray(), random.nextBoolean());
            scene.flush();
            open.put(scene.store.open(), new HashMap<>(scene.now));
            open.forEach(
                (snapshot, state) ->
                    random
                        .longs(100, 0, COUNT + 20)
                        .forEach(id -> check(snapshot, id, state.get(id))));
            try (Snapshot newest = scene.store.open()) {
              scene.now.forEach((id, value) -> check(newest, id, value));
            }
          }
          open.keySet().forEach(Snapshot::close);
        });
  }

  private static void check(Snapshot snapshot, long id, byte[] value) {
    assertThat(snapshot.idEntry(IDS, Tables.recordKey(id), RECORDS)).isEqualTo(value);
  }
}
