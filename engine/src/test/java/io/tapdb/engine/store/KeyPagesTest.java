// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans of an index through cached pages, compared with a sorted map. */
class KeyPagesTest {
  private static final int INDEX = Tables.id(20, Tables.RANGE);
  private static final int NEIGHBOUR = Tables.id(21, Tables.RANGE);
  private static final int IDS = Tables.id(22, Tables.POINT);
  private static final int KEYS = 1500;
  private static final StoreSettings ROOMY =
      new StoreSettings(1 << 24, 1 << 25, 1 << 26, 1 << 26, 1000);

  private record Open(int table, Snapshot snapshot, NavigableMap<Integer, byte[]> state) {}

  private static final class Scene {
    final CaffeineCache cache;
    final VersionStore store;
    final NavigableMap<Integer, byte[]> now = new TreeMap<>();
    int table = INDEX;
    private long entry;

    Scene(long cacheBytes) {
      cache = new CaffeineCache(cacheBytes);
      store = new VersionStore(new HeapStableStore(), new HeapSpillStore(), cache, ROOMY);
    }

    /** Writes a range of keys; a negative length deletes them. */
    void write(int from, int to, int length) {
      OpTime at = new OpTime(++entry, 1);
      byte[] value = length < 0 ? null : ByteBuffer.allocate(8 + length).putLong(entry).array();
      for (int number = from; number < to; number++) {
        store.put(table, key(number), at, value);
        store.put(NEIGHBOUR, key(number + 1), at, new byte[1]);
        now.compute(number, (key, before) -> value);
      }
      store.publish(at);
    }

    void flush() throws IOException {
      store.seal();
      store.maintenance().advanceStable(store.published());
      store.maintenance().maintain(0);
    }

    int count(int table, boolean reverse) {
      int count = 0;
      try (Snapshot snapshot = store.open();
          EntryCursor all = snapshot.scanAndCache(table, KeyRange.ALL, reverse)) {
        while (all.next()) {
          count++;
        }
      }
      return count;
    }

    long pages() {
      return cache.statistics().get("entries");
    }
  }

  /** An odd number is the very next key after the even one before it. */
  private static byte[] key(int number) {
    return ByteBuffer.allocate(4 + number % 2).putInt(number / 2).array();
  }

  @Test
  void everySnapshotShowsItsOwnStateWhateverIsCached() {
    Seeds.forEach(25, KeyPagesTest::live);
  }

  private static void live(RandomGenerator random) throws IOException {
    Scene scene = new Scene(random.nextInt(3) == 0 ? 20_000 : 1 << 22);
    scene.table = random.nextBoolean() ? INDEX : IDS;
    List<Open> open = new ArrayList<>();
    for (int step = 0; step < 200; step++) {
      int from = random.nextInt(KEYS);
      int to = from + 1 + (random.nextBoolean() ? 0 : random.nextInt(400));
      switch (open.isEmpty() ? 3 : random.nextInt(12)) {
        case 0 -> scene.write(from, to, to == from + 1 ? random.nextInt(20_000) : 0);
        case 1 -> scene.write(from, to, random.nextBoolean() ? -1 : 5);
        case 2 -> scene.flush();
        case 3, 4 -> open.add(new Open(scene.table, scene.store.open(), new TreeMap<>(scene.now)));
        case 5 -> scene.count(NEIGHBOUR, random.nextBoolean());
        default -> scan(open.get(Math.max(0, open.size() - 1 - random.nextInt(7) / 3)), random);
      }
    }
    open.forEach(each -> each.snapshot().close());
  }

  /** Steps, seeks, and perhaps stops early. */
  private static void scan(Open open, RandomGenerator random) {
    int low = random.nextInt(4) == 0 ? -1 : random.nextInt(KEYS);
    int high = random.nextInt(4) == 0 ? 2 * KEYS : Math.max(0, low) + random.nextInt(700);
    boolean reverse = random.nextBoolean();
    KeyRange range = new KeyRange(low < 0 ? null : key(low), high == 2 * KEYS ? null : key(high));
    int steps = random.nextBoolean() ? Integer.MAX_VALUE : random.nextInt(300);
    int seekEvery = random.nextBoolean() ? 3 : 300;
    try (EntryCursor cursor = open.snapshot().scanAndCache(open.table(), range, reverse)) {
      for (int step = 0; step < steps; step++) {
        NavigableMap<Integer, byte[]> rest = open.state().subMap(low, true, high, false);
        Map.Entry<Integer, byte[]> next = reverse ? rest.lastEntry() : rest.firstEntry();
        assertThat(cursor.next()).isEqualTo(next != null);
        if (next == null) {
          return;
        }
        assertThat(cursor.key()).isEqualTo(key(next.getKey()));
        assertThat(cursor.value()).isEqualTo(next.getValue());
        int jump = random.nextInt(seekEvery) == 0 ? random.nextInt(30) : -1;
        if (reverse) {
          high = Math.max(Math.max(0, low), next.getKey() - Math.max(0, jump));
        } else {
          low = Math.min(high, next.getKey() + 1 + Math.max(0, jump));
        }
        if (jump >= 0) {
          cursor.seek(key(reverse ? high : low));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFlushRemovesOnlyThePagesThatItChanges(boolean ofIds) throws IOException {
    Scene scene = new Scene(1 << 20);
    scene.table = ofIds ? IDS : INDEX;
    scene.write(0, 1000, 0);
    scene.flush();
    assertThat(scene.count(scene.table, false)).isEqualTo(1000);
    assertThat(scene.pages()).isEqualTo(4);
    assertThat(scene.count(scene.table, true)).isEqualTo(1000);
    assertThat(scene.pages()).isEqualTo(4);
    scene.write(300, 301, -1);
    scene.write(5000, 5001, 0);
    scene.flush();
    assertThat(scene.pages()).isEqualTo(2);
    assertThat(scene.count(scene.table, true)).isEqualTo(1000);
    assertThat(scene.pages()).isEqualTo(4);
  }

  @Test
  void evictedPagesAreGone() throws IOException {
    Scene scene = new Scene(1 << 20);
    scene.write(0, 1000, 0);
    scene.flush();
    scene.count(INDEX, false);
    KeyRange all = new KeyRange(new byte[0], null);
    long flush = scene.store.currentFlush();
    assertThat(scene.store.keyPages().atStartOf(INDEX, all, false, flush)).isNotNull();
    scene.cache.limitTo(0);
    assertThat(scene.store.keyPages().atStartOf(INDEX, all, false, flush)).isNull();
  }
}
