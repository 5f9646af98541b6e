// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import static io.tapdb.engine.store.cache.CacheScene.IDS;
import static io.tapdb.engine.store.cache.CacheScene.INDEX;
import static io.tapdb.engine.store.cache.CacheScene.RECORDS;
import static io.tapdb.engine.store.cache.CacheScene.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.ByteRanges;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.io.RocksStableStore;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lookups, scans and seeks of old and new snapshots through the cache, beside a sorted map. */
class CachedReadsTest {
  private static final int KEYS = 3000;

  private record Open(int table, Snapshot snapshot, NavigableMap<Integer, byte[]> state) {}

  @Test
  void everySnapshotShowsItsOwnStateWhateverIsCached() {
    Seeds.forEach(
        40, random -> live(random, PageCache.onHeap(size(random)), new HeapStableStore()));
  }

  @Test
  void theSameHoldsOffTheHeapAndOverFiles(@TempDir Path directory) {
    Seeds.forEach(
        3,
        random ->
            live(
                random,
                PageCache.offHeap(size(random), 1 << 20),
                RocksStableStore.open(Files.createTempDirectory(directory, "store"), 1 << 20)));
  }

  private static long size(RandomGenerator random) {
    return random.nextBoolean() ? 8L << 20 : random.nextLong(4, 40) * Frames.BYTES;
  }

  private static void live(RandomGenerator random, PageCache cache, StableStore stable)
      throws IOException {
    int table = List.of(RECORDS, IDS, INDEX).get(random.nextInt(3));
    List<Open> open = new ArrayList<>();
    try (CacheScene scene = new CacheScene(cache, stable)) {
      for (int step = 0; step < 200; step++) {
        int from = random.nextInt(KEYS);
        int to = from + 1 + (random.nextBoolean() ? 0 : random.nextInt(900));
        switch (open.isEmpty() ? 4 : random.nextInt(13)) {
          case 0 -> scene.write(table, from, to, length(random, to - from));
          case 1 -> scene.write(table, from, to, random.nextBoolean() ? -1 : 5);
          case 2, 3 -> scene.flush();
          case 4, 5 ->
              open.add(new Open(table, scene.store.open(), new TreeMap<>(scene.now(table))));
          case 6 -> scene.scan(table, random.nextBoolean());
          case 7, 8 -> lookUp(recent(open, random), random);
          default -> scan(cache, recent(open, random), random);
        }
      }
      open.forEach(each -> each.snapshot().close());
    }
    assertThat(cache.footprint().bytes()).isZero();
    assertThat(cache.directoryFootprint().bytes()).isZero();
  }

  private static int length(RandomGenerator random, int keys) {
    if (keys > 1) {
      return random.nextBoolean() ? 0 : random.nextInt(300);
    }
    return random.nextInt(8) == 0
        ? Page.MAX_VALUE_BYTES + random.nextInt(2)
        : random.nextInt(40_000);
  }

  private static Open recent(List<Open> open, RandomGenerator random) {
    return open.get(Math.max(0, open.size() - 1 - random.nextInt(7) / 3));
  }

  private static void lookUp(Open open, RandomGenerator random) {
    for (int number : random.ints(40, 0, KEYS + 1000).toArray()) {
      requireSame(
          open.snapshot().get(open.table(), key(open.table(), number)), open.state().get(number));
    }
  }

  private static void requireSame(byte[] found, byte[] expected) {
    if (!Arrays.equals(found, expected)) {
      assertThat(found).isEqualTo(expected);
    }
  }

  /** Now and then the page is evicted between the step and the copy. */
  private static void copyRange(
      PageCache cache, ByteRanges value, byte[] expected, RandomGenerator random) {
    boolean evicts = random.nextInt(300) == 0;
    if (evicts) {
      cache.clear();
    }
    int to = random.nextInt(expected.length + 1);
    int from = random.nextInt(to + 1);
    byte[] copy = Arrays.copyOf(expected, value.length());
    Arrays.fill(copy, from, to, (byte) 0);
    if (value.copy(from, to, copy)) {
      assertThat(evicts).isFalse();
      requireSame(copy, expected);
    }
  }

  /** Steps, seeks in both directions, loses its page, and perhaps stops early. */
  private static void scan(PageCache cache, Open open, RandomGenerator random) {
    int table = open.table();
    int least = random.nextInt(4) == 0 ? 0 : random.nextInt(KEYS);
    int end = random.nextInt(4) == 0 ? 2 * KEYS : least + random.nextInt(1500);
    boolean reverse = random.nextBoolean();
    KeyRange range =
        new KeyRange(
            least == 0 ? null : key(table, least), end == 2 * KEYS ? null : key(table, end));
    int steps = random.nextBoolean() ? 2 * KEYS : random.nextInt(300);
    int seekEvery = random.nextBoolean() ? 3 : 1000;
    int low = least;
    int high = end;
    try (EntryCursor cursor = open.snapshot().scanAndCache(table, range, reverse)) {
      if (random.nextBoolean()) {
        cursor.deferValues();
      }
      for (int step = 0; step < steps; step++) {
        if (random.nextInt(500) == 0) {
          cache.clear();
        }
        NavigableMap<Integer, byte[]> rest = open.state().subMap(low, true, high, false);
        Map.Entry<Integer, byte[]> next = reverse ? rest.lastEntry() : rest.firstEntry();
        assertThat(cursor.next()).isEqualTo(next != null);
        if (next == null) {
          return;
        }
        requireSame(cursor.key(), key(table, next.getKey()));
        if (cursor.deferred() != null) {
          copyRange(cache, cursor.deferred(), next.getValue(), random);
        }
        requireSame(cursor.value(), next.getValue());
        int jump = random.nextInt(seekEvery) == 0 ? random.nextInt(-10, 200) : 0;
        if (reverse) {
          high = Math.clamp(next.getKey() - (long) jump, least, end);
        } else {
          low = Math.clamp(next.getKey() + 1L + jump, least, end);
        }
        if (jump != 0) {
          cursor.seek(key(table, reverse ? high : low));
        }
      }
    }
  }
}
