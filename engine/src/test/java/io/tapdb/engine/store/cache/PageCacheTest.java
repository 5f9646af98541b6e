// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import static io.tapdb.engine.store.cache.CacheScene.IDS;
import static io.tapdb.engine.store.cache.CacheScene.INDEX;
import static io.tapdb.engine.store.cache.CacheScene.OTHER_RECORDS;
import static io.tapdb.engine.store.cache.CacheScene.RECORDS;
import static io.tapdb.engine.store.cache.CacheScene.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.Snapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is cached, and what that costs, counted in misses and bytes. */
class PageCacheTest {
  private static final int CACHE_BYTES = 1 << 20;

  /** So many records of {@link #LENGTH} take about as much as the cache has. */
  private static final int FILLING = 1000;

  private static final int LENGTH = 1000;

  private final CacheScene scene = new CacheScene(CACHE_BYTES);

  private void load(int table, int count, int length) throws IOException {
    scene.write(table, 0, count, length);
    scene.flush();
  }

  private static void scramble(ByteBuffer buffer, SplittableRandom random) {
    byte[] noise = new byte[buffer.capacity()];
    random.nextBytes(noise);
    buffer.put(0, noise);
  }

  private long readAtRandom(int table, int keys, int reads) {
    return new SplittableRandom(reads)
        .ints(reads, 0, keys)
        .mapToLong(number -> scene.read(table, number, number + 1))
        .sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 200, 1000, 3000, 30_000})
  void recordsThatAreReadInAnyOrderAreHeldOnceAndWithLittleWaste(int length) throws IOException {
    int count = CACHE_BYTES / 2 / length;
    load(RECORDS, count, length);
    readAtRandom(RECORDS, count, 2000);

    assertThat(scene.read(RECORDS, 0, count)).isZero();
    assertThat(scene.statistic("bytes")).isLessThan(count * (length + 12L) * 6 / 5);
  }

  @Test
  void aCacheThatShrinksNeedsNothingOfWhatItGivesUpAndFillsAgainLater() throws IOException {
    load(RECORDS, FILLING / 2, LENGTH);
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 40; round++) {
      readAtRandom(RECORDS, FILLING / 2, 100 + round);
      long bytes = random.nextInt(CACHE_BYTES * 3 / 4);
      scene.cache.resize(bytes).forEach(unneeded -> scramble(unneeded, random));
      scene.cache.checkInvariants();
      scene.write(RECORDS, round, round + 20, LENGTH);
      scene.flush();
      scene.read(RECORDS, 0, FILLING / 2);
      assertThat(scene.statistic("bytes")).isLessThanOrEqualTo(bytes);
    }
    assertThat(scene.cache.resize(0)).isNotEmpty();
    assertThat(scene.cache.resize(Long.MAX_VALUE)).isEmpty();
    scene.scan(RECORDS, false);

    assertThat(scene.statistic("maxBytes")).isEqualTo(CACHE_BYTES);
    assertThat(scene.read(RECORDS, 0, FILLING / 2)).isZero();
  }

  @Test
  void readersAreRightWhileTheCacheShrinksAndGrows() throws IOException {
    try (CacheScene large = new CacheScene(4 * CACHE_BYTES)) {
      large.write(IDS, 0, 4000, 500);
      large.flush();
      CompletableFuture<Void> reader =
          CompletableFuture.runAsync(
              () -> IntStream.range(0, 5).forEach(round -> large.read(IDS, 0, 4000)));
      SplittableRandom random = new SplittableRandom(1);
      while (!reader.isDone()) {
        large.scan(IDS, false);
        large
            .cache
            .resize(random.nextInt(4 * CACHE_BYTES))
            .forEach(unneeded -> scramble(unneeded, random));
      }
      reader.join();
    }
  }

  @Test
  void keysThatAreSoughtInAnyOrderFillTheirPagesByHalfAtLeast() throws IOException {
    load(IDS, 1200, 100);
    readAtRandom(IDS, 1200, 5000);

    assertThat(scene.read(IDS, 0, 1200)).isZero();
    assertThat(scene.statistic("bytes")).isLessThan(1200 * 116 * 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void whatIsCachedStaysSoWhileItIsWritten(int kind) throws IOException {
    int table = List.of(RECORDS, IDS, INDEX).get(kind);
    load(table, 600, 30);
    scene.scan(table, kind == 2);
    for (int round = 0; round < 20; round++) {
      scene.write(table, 29 * round, 29 * round + 9, round % 3 == 0 ? -1 : 60);
      scene.write(table, 600 + 30 * round, 630 + 30 * round, 30);
      scene.flush();
    }

    assertThat(scene.read(table, 0, 1200)).isZero();
  }

  @Test
  void aSnapshotThatHasTheFlushedLayerReadsThePagesOfThatFlush() throws IOException {
    load(RECORDS, 10, LENGTH);
    scene.scan(RECORDS, false);
    try (Snapshot earlier = scene.store.open()) {
      scene.write(RECORDS, 1, 2, 5);
      try (Snapshot during = scene.store.open()) {
        scene.flush();

        assertThat(during.record(RECORDS, 2)).hasSize(LENGTH);
        assertThat(scene.statistic("misses")).isZero();
        assertThat(earlier.record(RECORDS, 1)).hasSize(LENGTH);
      }
    }
  }

  @Test
  void aConsumedQueueLeavesNoTrailOfEmptyPages() throws IOException {
    scene.scan(RECORDS, false);
    for (int first = 0; first < 3000; first += 100) {
      scene.write(RECORDS, first, first + 100, LENGTH);
      scene.flush();
      scene.write(RECORDS, first, first + 100, -1);
      scene.flush();
    }

    assertThat(scene.statistic("entries")).isEqualTo(1);
  }

  @Test
  void aScanOfMoreThanTheCacheHoldsDisplacesNothing() throws IOException {
    load(RECORDS, FILLING / 2, LENGTH);
    load(OTHER_RECORDS, 10 * FILLING, LENGTH);
    scene.scan(RECORDS, false);

    assertThat(scene.scan(OTHER_RECORDS, false)).isEqualTo(10 * FILLING);
    assertThat(scene.read(RECORDS, 0, FILLING / 2)).isZero();
  }

  @Test
  void aBulkLoadDisplacesNothing() throws IOException {
    load(RECORDS, FILLING / 2, LENGTH);
    scene.scan(RECORDS, false);
    scene.scan(OTHER_RECORDS, false);
    load(OTHER_RECORDS, 10 * FILLING, LENGTH);

    assertThat(scene.read(RECORDS, 0, FILLING / 2)).isZero();
  }

  @Test
  void readsOfThriceTheCacheSeldomReplaceAPage() throws IOException {
    load(RECORDS, 3 * FILLING, LENGTH);
    long misses = readAtRandom(RECORDS, 3 * FILLING, 10_000);

    assertThat(misses).isBetween(6000L, 7500L);
    assertThat(scene.statistic("evictions")).isLessThan(misses / 12);
  }

  @Test
  void readsOfMoreThanTheCacheHoldsFillItGradually() throws IOException {
    load(RECORDS, 10 * FILLING, LENGTH);
    long misses = readAtRandom(RECORDS, 10 * FILLING, 40);

    assertThat(scene.statistic("entries")).isEqualTo(misses / 4).isPositive();
  }

  @Test
  void aNewWorkingSetDisplacesAnOldOne() throws IOException {
    load(RECORDS, FILLING, LENGTH);
    load(OTHER_RECORDS, FILLING / 2, LENGTH);
    scene.scan(RECORDS, false);
    readAtRandom(OTHER_RECORDS, FILLING / 2, 6000);

    assertThat(scene.read(OTHER_RECORDS, 0, FILLING / 2)).isZero();
  }

  @Test
  void anIndexTakesThePlaceOfIdleRecordsAtItsFirstMisses() throws IOException {
    load(IDS, 1200, 30);
    load(RECORDS, 2 * FILLING, LENGTH);
    scene.scan(RECORDS, false);

    assertThat(readAtRandom(IDS, 1200, 3000)).isLessThan(60);
  }

  @Test
  void anIndexSoonTakesThePlaceOfRecordsThatAreReadNowAndThen() throws IOException {
    load(IDS, 2400, 30);
    load(RECORDS, 2 * FILLING, LENGTH);
    readAtRandom(RECORDS, 2 * FILLING, 10_000);

    assertThat(readAtRandom(IDS, 2400, 3000)).isLessThan(80);
  }

  @Test
  void aKeyInDemandGetsIntoACacheWhosePagesAreAllInUse() throws IOException {
    load(RECORDS, FILLING, LENGTH);
    load(OTHER_RECORDS, 1, LENGTH);
    scene.scan(RECORDS, false);

    assertThat(readAtRandom(OTHER_RECORDS, 1, 200)).isBetween(1L, 16L);
  }

  @Test
  void aReaderThatMustNotWaitLeavesPagesToOthersButLearnsThatAKeyIsNew() throws IOException {
    load(IDS, 100, 8);
    load(INDEX, 100, 0);
    try (Snapshot hurried = scene.store.open().memoryOnly()) {
      hurried.scanMemory();
      assertThat(hurried.get(IDS, key(IDS, 100))).isNull();
      assertThatThrownBy(() -> hurried.get(IDS, key(IDS, 5))).isSameAs(WouldBlock.INSTANCE);
      assertThatThrownBy(() -> first(hurried)).isSameAs(WouldBlock.INSTANCE);

      scene.read(IDS, 0, 1);
      scene.scan(INDEX, false);
      assertThat(hurried.get(IDS, key(IDS, 5))).hasSize(8);
      assertThat(first(hurried)).isEqualTo(key(INDEX, 0));
    }
  }

  private static byte[] first(Snapshot snapshot) {
    try (EntryCursor keys = snapshot.scanAndCache(INDEX, KeyRange.ALL, false)) {
      return keys.next() ? keys.key() : null;
    }
  }

  @Test
  void aRecordThatFitsNoPageIsReadOnce() throws IOException {
    load(RECORDS, 100, 10);
    scene.write(RECORDS, 1, 2, Page.MAX_VALUE_BYTES + 1);
    scene.flush();
    try (Snapshot snapshot = scene.store.open()) {
      CountedSource source = new CountedSource(snapshot);

      assertThat(scene.cache.get(source, RECORDS, key(RECORDS, 1), snapshot.timestamp()))
          .isEqualTo(scene.now(RECORDS).get(1));
      assertThat(source.reads).isOne();
    }
  }

  /** Counts the lookups and scans of a snapshot whose entries are all flushed. */
  private static final class CountedSource implements RecordCache.Source {
    private final Snapshot snapshot;
    private int reads;

    CountedSource(Snapshot snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public long timestamp() {
      return snapshot.timestamp();
    }

    @Override
    public boolean isNewest() {
      return true;
    }

    @Override
    public boolean isMemoryOnly() {
      return false;
    }

    @Override
    public CollectionTotals totals(int table) {
      return CollectionTotals.NONE;
    }

    @Override
    public byte[] read(int table, byte[] key) {
      try (EntryCursor found = read(table, KeyRange.prefix(key), false)) {
        return found.next() ? found.value() : null;
      }
    }

    @Override
    public EntryCursor read(int table, KeyRange range, boolean reverse) {
      reads++;
      return snapshot.scan(table, range, reverse);
    }
  }

  @Test
  void whatIsDroppedLeavesTheCache() throws IOException {
    load(RECORDS, 100, LENGTH);
    load(INDEX, 100, 0);
    scene.scan(RECORDS, false);
    scene.scan(INDEX, false);

    scene.store.dropBefore(INDEX, key(INDEX, 60));
    assertThat(scene.scan(INDEX, false)).isEqualTo(40);
    scene.write(IDS, 0, 1, 8);
    scene.store.noteDropped(List.of(RECORDS, INDEX));
    scene.flush();
    assertThat(scene.statistic("bytes")).isZero();
  }

  @Test
  void theObjectsOfPagesStayWithinTheirPartOfTheHeap() throws IOException {
    try (CacheScene tight =
        new CacheScene(PageCache.offHeap(CACHE_BYTES, 2000), new HeapStableStore())) {
      tight.write(RECORDS, 0, FILLING, LENGTH);
      tight.flush();
      tight.read(RECORDS, 0, FILLING);

      assertThat(tight.cache.directoryFootprint().bytes()).isBetween(1000L, 2300L);
    }
  }
}
