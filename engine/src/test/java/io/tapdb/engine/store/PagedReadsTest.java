// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Scans and fetches of records through cached pages, compared with a sorted map. */
class PagedReadsTest {
  private static final int RECORDS = Tables.id(20, Tables.RECORDS);
  private static final int IDS = 700;
  private static final StoreSettings ROOMY =
      new StoreSettings(1 << 24, 1 << 25, 1 << 26, 1 << 26, 1000);

  private static final class Scene {
    final CaffeineCache cache;
    final VersionStore store;
    final NavigableMap<Long, byte[]> now = new TreeMap<>();
    private long entry;

    Scene(long cacheBytes) {
      cache = new CaffeineCache(cacheBytes);
      store = new VersionStore(new HeapStableStore(), new HeapSpillStore(), cache, ROOMY);
    }

    /** Writes a range of records; a negative length deletes them. */
    void write(long from, long to, int length) {
      OpTime at = new OpTime(++entry, 1);
      for (long id = from; id < to; id++) {
        byte[] value = length < 0 ? null : new byte[length];
        if (length > 1) {
          value[0] = (byte) id;
          value[length - 1] = (byte) entry;
        }
        store.put(RECORDS, Tables.recordKey(id), at, value);
        now.compute(id, (key, before) -> value);
      }
      store.publish(at);
    }

    void flush() throws IOException {
      store.seal();
      store.maintenance().advanceStable(store.published());
      store.maintenance().maintain(0);
    }

    long cachedEntries() {
      return cache.statistics().get("entries");
    }

    void scanAll(boolean caches) {
      try (Snapshot snapshot = store.open();
          EntryCursor all =
              caches
                  ? snapshot.scanAndCache(RECORDS, KeyRange.ALL, false)
                  : snapshot.scan(RECORDS, KeyRange.ALL, false)) {
        now.forEach((id, value) -> requireNext(all, id, value));
        assertThat(all.next()).isFalse();
      }
    }
  }

  private static void requireNext(EntryCursor cursor, long id, byte[] value) {
    assertThat(cursor.next()).isTrue();
    assertThat(Tables.recordId(cursor.key())).isEqualTo(id);
    assertThat(cursor.value()).isEqualTo(value);
  }

  @Test
  void everySnapshotShowsItsOwnStateWhateverIsCached() {
    Seeds.forEach(25, PagedReadsTest::live);
  }

  private static void live(RandomGenerator random) throws IOException {
    Scene scene = new Scene(random.nextBoolean() ? 6000 : 1 << 20);
    Map<Snapshot, NavigableMap<Long, byte[]>> open = new LinkedHashMap<>();
    for (int step = 0; step < 120; step++) {
      long from = random.nextLong(1, IDS);
      long to = from + 1 + (random.nextBoolean() ? 0 : random.nextInt(200));
      List<Snapshot> all = new ArrayList<>(open.keySet());
      switch (random.nextInt(8)) {
        case 0 -> scene.write(from, to, random.nextInt(10) == 0 ? 3000 : random.nextInt(30));
        case 1 -> scene.write(from, to, random.nextInt(3) == 0 ? -1 : 5);
        case 2 -> scene.flush();
        case 3 -> open.put(scene.store.open(), new TreeMap<>(scene.now));
        case 4 -> scene.scanAll(true);
        default -> {
          if (!all.isEmpty()) {
            Snapshot some = all.get(Math.max(0, all.size() - 1 - random.nextInt(4)));
            scan(some, open.get(some), random);
            for (long id = from; id < to; id++) {
              assertThat(some.record(RECORDS, id)).isEqualTo(open.get(some).get(id));
            }
          }
        }
      }
    }
    open.keySet().forEach(Snapshot::close);
  }

  private static void scan(Snapshot of, NavigableMap<Long, byte[]> state, RandomGenerator random) {
    long next = random.nextLong(IDS) & (random.nextBoolean() ? -64 : -1);
    long end = random.nextBoolean() ? Long.MAX_VALUE : next + random.nextLong(IDS);
    KeyRange range =
        new KeyRange(Tables.recordKey(next), end == Long.MAX_VALUE ? null : Tables.recordKey(end));
    try (EntryCursor cursor = of.scanAndCache(RECORDS, range, false)) {
      for (Long id = state.ceilingKey(next); id != null && id < end; id = state.ceilingKey(next)) {
        requireNext(cursor, id, state.get(id));
        next = id + 1;
        if (random.nextInt(100) == 0 && next + 100 < end) {
          next += random.nextInt(100);
          cursor.seek(Tables.recordKey(next));
        }
      }
      assertThat(cursor.next()).isFalse();
    }
  }

  @Test
  void onlyQueriesCacheWhatTheyScanAndAFlushRemovesThePagesThatItChanges() throws IOException {
    Scene scene = new Scene(1 << 20);
    scene.write(1, 640, 10);
    scene.flush();
    scene.scanAll(false);
    assertThat(scene.cachedEntries()).isZero();
    scene.scanAll(true);
    assertThat(scene.cachedEntries()).isEqualTo(10);

    scene.write(100, 101, 20);
    scene.flush();
    assertThat(scene.cachedEntries()).isEqualTo(9);
    try (Snapshot snapshot = scene.store.open().memoryOnly()) {
      assertThat(snapshot.record(RECORDS, 300)).isEqualTo(scene.now.get(300L));
    }
    assertThat(scene.cache.statistics()).containsEntry("hits", 1L).containsEntry("misses", 0L);
  }

  @Test
  void aScanOfMoreThanTheCacheHoldsLeavesItAlone() throws IOException {
    Scene scene = new Scene(6000);
    scene.write(1, 640, 10);
    scene.store.count(RECORDS, 639, 6390, 639, 0);
    scene.write(1, 2, 10);
    scene.flush();
    scene.scanAll(true);
    assertThat(scene.cachedEntries()).isZero();
  }

  @Test
  void fetchingNeighboursCachesTheirPageAndScatteredFetchesDoNot() throws IOException {
    Scene scene = new Scene(1 << 20);
    scene.write(1, 640, 10);
    scene.flush();
    try (Snapshot snapshot = scene.store.open()) {
      for (long id = 10; id < 640; id += 64) {
        assertThat(snapshot.record(RECORDS, id)).isNotNull();
      }
      assertThat(scene.cache.heldBytes()).isLessThan(10 * 300);
      for (long id = 128; id < 192; id++) {
        assertThat(snapshot.record(RECORDS, id)).isEqualTo(scene.now.get(id));
      }
    }
    assertThat(scene.cachedEntries()).isEqualTo(10 + 2 + 1);
  }
}
