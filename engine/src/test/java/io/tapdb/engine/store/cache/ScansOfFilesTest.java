// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import static io.tapdb.engine.store.cache.CacheScene.INDEX;
import static io.tapdb.engine.store.cache.CacheScene.OTHER_RECORDS;
import static io.tapdb.engine.store.cache.CacheScene.RECORDS;
import static io.tapdb.engine.store.cache.CacheScene.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.io.RocksStableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans of RocksDB through a full cache: past removed entries, and long ones. */
class ScansOfFilesTest {
  private static final int LONG = 12_000;

  private CacheScene scene;
  private int stops;

  @BeforeEach
  void fillTheCache(@TempDir Path directory) throws IOException {
    scene = new CacheScene(PageCache.onHeap(1 << 20), RocksStableStore.open(directory, 8 << 20));
    scene.write(OTHER_RECORDS, 0, 1000, 1000);
    scene.flush();
    scene.scan(OTHER_RECORDS, false);
  }

  @AfterEach
  void close() {
    scene.close();
  }

  private byte[] first(boolean reverse) {
    try (Snapshot snapshot = scene.store.open();
        EntryCursor keys = snapshot.scanAndCache(INDEX, KeyRange.ALL, reverse)) {
      keys.whileSkipping(() -> stops++);
      return keys.next() ? keys.key() : null;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theReaderOfAQueueStepsOverEachRemovedEntryAboutOnce(boolean reverse) throws IOException {
    int size = 20_000;
    int taken = 1000;
    scene.write(INDEX, 0, size, 0);
    scene.flush();
    try (Snapshot history = scene.store.open()) {
      for (int round = 1; round < size / taken; round++) {
        int from = reverse ? size - round * taken : (round - 1) * taken;
        scene.write(INDEX, from, from + taken, -1);
        scene.flush();
        for (int read = 0; read < 5; read++) {
          scene.read(OTHER_RECORDS, 0, 1000);
          assertThat(first(reverse)).isEqualTo(key(INDEX, reverse ? from - 1 : from + taken));
        }
      }
      assertThat(history.get(INDEX, key(INDEX, size / 2))).isEmpty();
    }

    // each removed entry hides a written one, and the store stops after 500 of either
    assertThat(stops).isBetween(1, 2 * size / 500);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKeyThatIsWrittenAmongRemovedOnesIsFound(boolean reverse) throws IOException {
    scene.write(INDEX, 0, 3000, 0);
    scene.flush();
    scene.write(INDEX, 0, 3000, -1);
    scene.flush();
    assertThat(first(reverse)).isNull();

    scene.write(INDEX, 1500, 1501, 0);
    scene.flush();

    assertThat(first(reverse)).isEqualTo(key(INDEX, 1500));
  }

  @Test
  void lookupsAmongManyRemovedKeysSoonFindThemCached() throws IOException {
    int size = 60_000;
    scene.write(INDEX, 0, size, 0);
    scene.flush();
    try (Snapshot history = scene.store.open()) {
      scene.write(INDEX, 1, size - 1, -1);
      scene.flush();
      scene.cache.clear();

      assertThat(scene.read(INDEX, size / 2, size) + scene.read(INDEX, 0, size))
          .isBetween(2L, 200L);
      assertThat(history.get(INDEX, key(INDEX, size / 2))).isEmpty();
    }
  }

  private static void assertReads(EntryCursor opened, NavigableMap<Integer, byte[]> state) {
    try (EntryCursor scan = opened) {
      state.forEach(
          (id, value) -> {
            assertThat(scan.next()).isTrue();
            assertThat(Tables.recordId(scan.key())).isEqualTo((long) id);
            assertThat(Arrays.equals(scan.value(), value)).isTrue();
          });
      assertThat(scan.next()).isFalse();
    }
  }

  @Test
  void aLongOneDisplacesNothing() throws IOException {
    scene.write(RECORDS, 0, 3 * LONG, 1000);
    scene.flush();
    long evictions = scene.statistic("evictions");

    assertThat(scene.scan(RECORDS, false)).isEqualTo(3 * LONG);
    assertThat(scene.statistic("evictions")).isEqualTo(evictions);
  }

  @Test
  void aLongOneReadsItsOwnStateAlsoPastManyRemovedRecords() throws IOException {
    scene.write(RECORDS, 0, LONG, 1000);
    scene.flush();
    NavigableMap<Integer, byte[]> whole = new TreeMap<>(scene.now(RECORDS));
    try (Snapshot before = scene.store.open()) {
      for (int from = 6000; from < LONG; from += 2000) {
        scene.write(RECORDS, from, from + 700, -1);
      }
      scene.flush();
      try (Snapshot after = scene.store.open()) {
        assertReads(after.scanAndCache(RECORDS, KeyRange.ALL, false), scene.now(RECORDS));
        assertReads(after.scan(RECORDS, KeyRange.ALL, false), scene.now(RECORDS));
        assertReads(before.scanAndCache(RECORDS, KeyRange.ALL, false), whole);
        assertReads(before.scan(RECORDS, KeyRange.ALL, false), whole);
      }
    }
  }

  /** A cursor on a released state would read freed memory, or a later state. */
  @Test
  void aPrefetcherThatBeginsAfterTheSnapshotIsClosedReadsNothing() throws IOException {
    scene.write(RECORDS, 0, LONG, 1000);
    scene.flush();
    NavigableMap<Integer, byte[]> whole = new TreeMap<>(scene.now(RECORDS));
    Snapshot snapshot = scene.store.open();
    EntryCursor scan = snapshot.scan(RECORDS, KeyRange.ALL, false);
    assertThat(scan.next()).isTrue();
    snapshot.close();
    scene.write(RECORDS, 0, LONG, 7);
    scene.flush();
    scene.store.maintenance().dropHistory();

    assertReads(scan, whole.tailMap(0, false));
  }
}
