// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.Tables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

class RocksOptionsTest {
  private static final int RECORDS = Tables.id(Tables.FIRST_FREE, Tables.RECORDS);

  @TempDir Path directory;

  /** Flushes are ingested while snapshots are open, and RocksDB would write them again. */
  @Test
  void whatIsInsertedIsNotWrittenAgainBecauseSnapshotsEnd() throws RocksDBException {
    try (RocksOptions options = new RocksOptions(1 << 20);
        RocksDB store = RocksDB.open(options.options(), directory.resolve("store").toString())) {
      store.pauseBackgroundWork();
      Snapshot last = store.getSnapshot();
      for (int flush = 0; flush < 5; flush++) {
        ingest(options, store, flush);
        Snapshot next = store.getSnapshot();
        store.releaseSnapshot(last);
        last = next;
      }
      assertThat(store.getLongProperty("rocksdb.compaction-pending")).isZero();
      store.releaseSnapshot(last);
      store.continueBackgroundWork();
    }
  }

  /** RocksDB would delay every write, and with it the whole thread. */
  @Test
  @Timeout(60)
  void aTableIsDroppedHoweverManyFilesWaitToBeMerged() throws RocksDBException {
    try (RocksOptions options = RocksOptions.forStableStore(1 << 20, 100);
        WriteBatch batch = new WriteBatch();
        WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
        FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
      options.options().setDisableAutoCompactions(true);
      try (RocksDB store = RocksDB.open(options.options(), directory.resolve("store").toString())) {
        for (int flush = 0; flush < 50; flush++) {
          ingest(options, store, 0);
        }
        String newFiles = store.getProperty("rocksdb.num-files-at-level0");
        assertThat(Integer.parseInt(newFiles)).isGreaterThan(36);

        batch.deleteRange(RocksKeys.first(RECORDS), RocksKeys.first(RECORDS + 1));
        store.write(unlogged, batch);
        store.flush(wait);

        assertThat(store.get(RocksKeys.key(RECORDS, Tables.recordKey(1)))).isNull();
      }
    }
  }

  @Test
  void theManifestIsRenewedWhileItIsSmall() throws RocksDBException {
    // each file is noted with its smallest and its largest key
    byte[] key = new byte[256 << 10];
    Path path = directory.resolve("store");
    try (RocksOptions options = new RocksOptions(1 << 20);
        FlushOptions wait = new FlushOptions().setWaitForFlush(true);
        RocksDB store = RocksDB.open(options.options(), path.toString())) {
      for (int flush = 0; flush < 30; flush++) {
        store.put(key, new byte[] {1});
        store.flush(wait);
        // the limit grows with the live files, so they must not pile up behind a slow compaction
        store.compactRange();
      }
      assertThat(store.getLiveFiles(false).manifestFileSize).isLessThan(12L << 20);
    }
  }

  private void ingest(RocksOptions options, RocksDB store, int flush) throws RocksDBException {
    List<String> written = new ArrayList<>();
    try (SstWriter out =
            new SstWriter(options, () -> directory.resolve("flush" + flush).toString(), written);
        IngestExternalFileOptions whole = new IngestExternalFileOptions()) {
      for (int i = 0; i < 10_000; i++) {
        long id = flush * 10_000L + i;
        out.put(RocksKeys.key(RECORDS, Tables.recordKey(id)), new byte[100]);
      }
      out.endFile();
      store.ingestExternalFile(written, whole);
    }
  }
}
