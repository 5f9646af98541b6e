// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.PrefetchingScan;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scans of RocksDB that are long enough to get a second thread. */
class LongScansTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);
  private static final int RECORDS = 12_000;
  private static final int RECORD_BYTES = 1000;

  @TempDir private Path directory;
  private long flushes;
  private int stretches;

  private RocksStableStore open() throws IOException {
    return RocksStableStore.open(directory, 8 << 20);
  }

  private static byte[] record(long id) {
    return Arrays.copyOf(Tables.recordKey(id), RECORD_BYTES);
  }

  private void keepOnly(RocksStableStore store, LongPredicate kept) throws IOException {
    FlushRows rows = new FlushRows();
    LongStream.range(0, RECORDS)
        .forEach(id -> rows.put(TABLE, Tables.recordKey(id), kept.test(id) ? record(id) : null));
    store.flush(rows, new OpTime(++flushes, 1));
  }

  /** Hands its work to that executor, and counts it. */
  private Optional<PrefetchingScan.Prefetcher> prefetcher(Executor executor) {
    return Optional.of(
        new PrefetchingScan.Prefetcher() {
          @Override
          public void execute(Runnable work) {
            stretches++;
            executor.execute(work);
          }

          @Override
          public void close() {}
        });
  }

  private EntryCursor scan(StableSnapshot state, Executor executor) {
    return ((RocksSnapshot) state).scanOnce(TABLE, KeyRange.ALL, () -> prefetcher(executor));
  }

  private static void assertReads(EntryCursor opened, LongPredicate kept) {
    List<Long> ids = new ArrayList<>();
    try (EntryCursor scan = opened) {
      while (scan.next()) {
        ids.add(Tables.recordId(scan.key()));
        assertThat(Arrays.equals(scan.value(), record(ids.getLast()))).isTrue();
      }
    }
    assertThat(ids).isEqualTo(LongStream.range(0, RECORDS).filter(kept).boxed().toList());
  }

  @Test
  void eachReadsItsOwnStateAlsoPastManyDeletedRecords() throws IOException {
    LongPredicate left = id -> id < 6000 || id % 2000 > 700;
    try (RocksStableStore store = open()) {
      keepOnly(store, id -> true);
      try (StableSnapshot before = store.snapshot()) {
        keepOnly(store, left);
        try (StableSnapshot after = store.snapshot()) {
          assertReads(scan(before, Runnable::run), id -> true);
          assertReads(scan(after, Runnable::run), left);
          assertReads(before.scanOnce(TABLE, KeyRange.ALL), id -> true);
          assertReads(after.scanOnce(TABLE, KeyRange.ALL), left);
        }
      }
    }
    assertThat(stretches).isGreaterThan(4);
  }

  /** A cursor on a released snapshot would read freed memory, or a later state. */
  @Test
  void aPrefetcherThatBeginsAfterTheSnapshotIsClosedReadsNothing() throws IOException {
    List<Runnable> asked = new ArrayList<>();
    try (RocksStableStore store = open()) {
      keepOnly(store, id -> true);
      StableSnapshot state = store.snapshot();
      try (EntryCursor scan = scan(state, asked::add)) {
        long read = 0;
        for (; asked.isEmpty(); read++) {
          assertThat(scan.next()).isTrue();
        }
        state.close();
        keepOnly(store, id -> id % 2 == 0);
        asked.getFirst().run();
        while (scan.next()) {
          assertThat(Tables.recordId(scan.key())).isEqualTo(read++);
        }
        assertThat(read).isEqualTo(RECORDS);
      }
    }
  }
}
