// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.store.Compaction;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What deleted entries cost in RocksDB: the steps of scans, and disk space. */
class DeletedEntriesTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);
  private static final int OTHER = Tables.id(21, Tables.RECORDS);
  private static final int ROWS = 4000;
  private static final long ALMOST_NOTHING = 10_000;

  @TempDir Path directory;
  private final Random random = new Random(1);
  private RocksStableStore store;
  private long flushes;

  @BeforeEach
  void open() throws IOException {
    store = RocksStableStore.open(directory.resolve("base"), 8 << 20);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void write(int table, long from, long to, boolean present) throws IOException {
    FlushRows rows = new FlushRows();
    for (long id = from; id < to; id++) {
      byte[] value = new byte[50];
      random.nextBytes(value);
      rows.put(table, Tables.recordKey(id), present ? value : null);
    }
    store.flush(rows, new OpTime(++flushes, 1));
  }

  private List<Long> ids(StableSnapshot state, KeyRange range, boolean reverse) {
    List<Long> found = new ArrayList<>();
    try (EntryCursor cursor = state.scan(TABLE, range, reverse)) {
      while (cursor.next()) {
        found.add(Tables.recordId(cursor.key()));
      }
    }
    return found;
  }

  private List<Long> ids(boolean reverse) {
    try (StableSnapshot now = store.snapshot()) {
      return ids(now, KeyRange.ALL, reverse);
    }
  }

  private long fileBytes() {
    return store.statistics().get("totalFileBytes");
  }

  @Test
  void scansMissNothingWhateverIsDeletedAndWrittenAgain() throws IOException {
    List<StableSnapshot> states = new ArrayList<>();
    List<NavigableSet<Long>> models = new ArrayList<>();
    NavigableSet<Long> model = new TreeSet<>();
    for (int round = 0; round < 24; round++) {
      boolean present = round % 3 != 1;
      long from = random.nextInt(ROWS);
      long to = from + 1 + random.nextInt(round % 3 == 2 ? 3 : ROWS / (present ? 4 : 1));
      write(TABLE, from, to, present);
      for (long id = from; id < to; id++) {
        var unused = present ? model.add(id) : model.remove(id);
      }
      states.add(store.snapshot());
      models.add(new TreeSet<>(model));
      for (int scan = 0; scan < 8; scan++) {
        int at = scan < 6 ? round : random.nextInt(states.size());
        long low = random.nextInt(ROWS);
        long high = low + 1 + random.nextInt(ROWS);
        NavigableSet<Long> inside = models.get(at).subSet(low, true, high, false);
        KeyRange range = new KeyRange(Tables.recordKey(low), Tables.recordKey(high));
        boolean reverse = random.nextBoolean();
        assertThat(ids(states.get(at), range, reverse))
            .isEqualTo(List.copyOf(reverse ? inside.descendingSet() : inside));
      }
    }
    states.forEach(StableSnapshot::close);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSeekAmongThemFindsTheNextValueEvenIfItIsInterrupted(boolean reverse) throws IOException {
    write(TABLE, 0, ROWS, true);
    try (StableSnapshot history = store.snapshot()) {
      write(TABLE, 1, ROWS - 1, false);
      try (StableSnapshot now = store.snapshot();
          EntryCursor cursor = now.scan(TABLE, KeyRange.ALL, reverse)) {
        assertThat(cursor.next()).isTrue();
        cursor.seek(Tables.recordKey(ROWS / 2));
        cursor.whileSkipping(
            () -> {
              throw new IllegalArgumentException("killed");
            });
        assertThatThrownBy(cursor::next).hasMessage("killed");
        cursor.whileSkipping(() -> {});
        assertThat(cursor.next()).isTrue();
        assertThat(Tables.recordId(cursor.key())).isEqualTo(reverse ? 0 : ROWS - 1);
        assertThat(cursor.next()).isFalse();
      }
      assertThat(ids(history, KeyRange.ALL, reverse)).hasSize(ROWS);
    }
  }

  @Test
  void theirSpaceComesBackWhenNoSnapshotNeedsThemEvenAfterARestart() throws IOException {
    write(TABLE, 0, ROWS, true);
    write(OTHER, 0, ROWS, true);
    long full = fileBytes();
    try (StableSnapshot history = store.snapshot()) {
      write(TABLE, 0, ROWS, false);
      store.reclaim();
      assertThat(fileBytes()).isGreaterThan(full);
      assertThat(ids(history, KeyRange.ALL, false)).hasSize(ROWS);
    }
    close();
    open();

    store.reclaim();
    assertThat(fileBytes()).isLessThan(full / 2 + ALMOST_NOTHING);

    store.dropTables(List.of(OTHER));
    store.reclaim();
    assertThat(fileBytes()).isLessThan(ALMOST_NOTHING);
  }

  @Test
  void filesThatADropCouldNotDeleteGoWithALaterOne() throws IOException {
    byte[] key = Tables.recordKey(100 * ROWS);
    // files that overlap each other fill the levels from below, and the last stays at level 0
    for (int i = 0; store.statistics().get("filesAtLevel0") == 0 || i < 3; i++) {
      write(TABLE, 0, 10 * ROWS, true);
    }
    StableSnapshot history = store.snapshot();
    try (history) {
      store.dropBefore(TABLE, key);
      assertThat(store.hasFilesBefore(TABLE, key)).isTrue();
      assertThat(store.hasFilesBefore(OTHER, key)).isFalse();
      while (store.hasFilesBefore(TABLE, key)) {
        store.dropBefore(TABLE, key);
      }
      assertThat(store.sizeOf(List.of(TABLE))).isLessThan(1 << 20);
      assertThat(ids(false)).isEmpty();
    }
  }

  @Test
  void aFewAreCompactedOnlyOnRequest() throws IOException {
    write(TABLE, 0, ROWS, true);
    write(TABLE, 0, ROWS / 20, false);
    long before = fileBytes();
    store.reclaim();
    assertThat(fileBytes()).isEqualTo(before);
    assertThat(store.deletedBytes(List.of(TABLE))).isBetween(before / 25, before / 8);

    Compaction compaction = store.compact(List.of(TABLE));

    Eventually.until("the compaction is done", () -> isDone(compaction));
    assertThat(fileBytes()).isLessThan(before - before / 25);
    assertThat(ids(false)).hasSize(ROWS - ROWS / 20);
  }

  @Test
  void nothingIsCompactedWhileTheStoreCloses() {
    store.prepareClose();
    assertThatThrownBy(store.compact(List.of(TABLE))::isDone).hasMessageContaining("cancelled");
  }

  @Test
  void closingInTheMiddleOfCompactionsLosesNothing() throws IOException {
    write(TABLE, 0, ROWS, true);
    for (int round = 1; round <= 5; round++) {
      write(TABLE, 0, round * 100L, false);
      Compaction running = store.compact(List.of(TABLE, OTHER, TABLE));
      Compaction waiting = store.compact(List.of(TABLE));
      close();
      running.cancel();
      waiting.cancel();
      open();
      assertThat(ids(false)).hasSize(ROWS - round * 100).startsWith(round * 100L);
    }
  }

  @Test
  void indexesAndFiltersAreInTheCache() throws IOException {
    write(TABLE, 0, 10 * ROWS, true);
    assertThat(ids(false)).hasSize(10 * ROWS);
    // the filter alone has 50,000 bytes
    assertThat(store.statistics().get("tableReaderBytes")).isLessThan(15_000);
    assertThat(store.statistics().get("blockCachePinnedBytes")).isLessThan(15_000);
  }

  private static boolean isDone(Compaction compaction) {
    try {
      return compaction.isDone();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  void theSpaceOfReplacedBlocksComesBackToo() throws IOException {
    int series = Tables.id(23, Tables.SERIES);
    write(series, 0, ROWS, true);
    long once = fileBytes();
    write(series, 0, ROWS, true);
    write(series, 0, ROWS, true);

    store.reclaim();

    assertThat(fileBytes()).isLessThan(once + ALMOST_NOTHING);
  }

  @Test
  void theFilesOfALargeTableGoWholeOnceNoEarlierSnapshotIsOpen() throws IOException {
    FlushRows rows = new FlushRows();
    for (long id = 0; id < 40; id++) {
      byte[] value = new byte[1 << 20];
      random.nextBytes(value);
      rows.put(TABLE, Tables.recordKey(id), value);
    }
    store.flush(rows, new OpTime(++flushes, 1));
    try (StableSnapshot history = store.snapshot()) {
      write(OTHER, 0, 10, true);
      assertThat(store.prepareDrop(List.of(TABLE))).isFalse();
      assertThat(store.prepareDrop(List.of(OTHER))).as("a small one").isTrue();
      assertThat(ids(history, KeyRange.ALL, false)).hasSize(40);
    }

    try (StableSnapshot now = store.snapshot()) {
      assertThat(store.prepareDrop(List.of(TABLE))).isTrue();
      assertThat(fileBytes()).isLessThan(ALMOST_NOTHING);
      assertThat(now.get(OTHER, Tables.recordKey(0))).isNotNull();
    }
  }
}
