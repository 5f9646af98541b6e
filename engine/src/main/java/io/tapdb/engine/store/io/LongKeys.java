// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.Compaction;
import io.tapdb.engine.store.KeyRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Bounds the memory in which RocksDB keeps whole keys for as long as their files exist.
 *
 * <p>It keeps two copies of the first and the last key of each file, its <em>ends</em>, outside any
 * cache. A file has a few megabytes, so with keys of that length every key is an end. When the ends
 * take a third of the limit, their tables are merged into {@link LargeFiles}, and flushes wait for
 * that while the limit is exceeded.
 *
 * <p>It also pins the top of each file's index, which has as much of a key as tells it from the
 * next one, and a compaction holds several copies of that for the file that it writes. No merge
 * helps against many keys that differ only after megabytes. So if the limit is still exceeded, the
 * store asks its writers for no more long keys.
 */
final class LongKeys {
  /** Shorter keys are never refused: they take less than a hundredth of their files in memory. */
  static final int SHORT_BYTES = 4 << 10;

  private static final int COPIES = 2;

  /** How many copies of the top of an index a compaction holds until its file is complete. */
  private static final int WRITTEN_COPIES = 6;

  /** The size of most files that are not {@link LargeFiles}. */
  private static final long USUAL_FILE_BYTES = 8L << 20;

  /** Writes that wait for memory must not wait for as long as a large table is merged. */
  private static final long MAX_WAIT_MILLIS = 30_000;

  private static final long STEP_MILLIS = 10;

  /** The long keys at the ends of all files. */
  private static final class Ends {
    final SortedSet<Integer> tables = new TreeSet<>();
    long bytes;
    int longest;

    /** The size of their files, and of the last keys, which are also in the tops of the indexes. */
    long fileBytes;

    long lastBytes;

    void add(byte[] first, byte[] last, long size) {
      add(first);
      add(last);
      lastBytes += last.length;
      fileBytes += Math.max(first.length, last.length) > SHORT_BYTES ? size : 0;
    }

    private void add(byte[] key) {
      if (key.length > SHORT_BYTES) {
        tables.add(RocksKeys.table(key));
        bytes += (long) COPIES * key.length;
        longest = Math.max(longest, key.length);
      }
    }
  }

  private final RocksDB db;
  private final Path directory;
  private final RocksGauges gauges;
  private final Compactor compactor;
  private final long limit;
  private LargeFiles files;

  /** Null unless a merge has been requested and its end has not been seen. */
  private Compaction merge;

  /** What the ends took after the last merge, or the least since; another would leave as much. */
  private long merged;

  /** What a compaction of the files with long ends would hold. */
  private volatile long compactionBytes;

  private volatile long endBytes;
  private volatile boolean full;

  LongKeys(RocksDB db, Path directory, RocksGauges gauges, Compactor compactor, long limit)
      throws RocksDBException {
    this.db = db;
    this.directory = directory;
    this.gauges = gauges;
    this.compactor = compactor;
    this.limit = limit;
    this.files = LargeFiles.read(db);
  }

  /**
   * Measures a store that has just been opened, whose MANIFEST has little else than the ends. If
   * they are too large to be listed in the heap, it merges all tables.
   */
  synchronized void start() {
    try {
      long listed = manifestBytes();
      if (listed > limit) {
        endBytes = COPIES * listed;
        beginMerge(files.with(Integer.MAX_VALUE, List.of()), List.of(KeyRange.ALL));
      }
    } catch (IOException | RocksDBException failure) {
      // a store must open on a full disk too
      full = true;
    }
    look();
  }

  /** The longest key that writers should add now. */
  int maxKeyLength() {
    return full ? SHORT_BYTES : Integer.MAX_VALUE;
  }

  /** What the long keys at the ends of files took when they were last measured. */
  long endBytes() {
    return endBytes;
  }

  /** Measures, and waits for a merge while the limit is exceeded. */
  void awaitRoom() {
    look();
    try {
      for (long waited = 0; isMerging() && isExceeded(); waited += STEP_MILLIS) {
        if (waited >= MAX_WAIT_MILLIS) {
          full = true;
          return;
        }
        Thread.sleep(STEP_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Measures, and begins a merge if that is due. */
  synchronized void look() {
    if (isMerging()) {
      return;
    }
    try {
      Ends ends = measure();
      merged = Math.min(merged, ends.bytes);
      if (ends.bytes > Math.max(limit / 3, merged + limit / 6) && compactionBytes <= limit) {
        beginMerge(
            files.with(ends.longest, ends.tables),
            ends.tables.stream().map(RocksKeys::whole).toList());
      } else {
        full = isExceeded();
      }
    } catch (IOException | RocksDBException failure) {
      // the next flush meets the same disk, and reports it
      full = isExceeded();
    }
  }

  /** Notes that these tables are gone, and returns how much memory their files may still hold. */
  synchronized long noteDropped(List<Integer> tables) throws RocksDBException {
    keep(files.without(tables));
    return full ? limit : endBytes;
  }

  private synchronized boolean isMerging() {
    try {
      if (merge != null && merge.isDone()) {
        merge = null;
        merged = measure().bytes;
        full = isExceeded();
      }
    } catch (IOException failedOrCancelled) {
      merge = null;
      merged = endBytes;
      full = isExceeded();
    }
    return merge != null;
  }

  private boolean isExceeded() {
    return endBytes + gauges.pinnedBytes() + compactionBytes > limit;
  }

  private void beginMerge(LargeFiles into, List<KeyRange> ranges) throws RocksDBException {
    keep(into);
    merge = compactor.request(ranges);
  }

  private void keep(LargeFiles next) throws RocksDBException {
    if (!next.equals(files)) {
      next.store(db);
      files = next;
    }
  }

  /** The MANIFEST has all ends, so the files are listed only while it is large. */
  private Ends measure() throws IOException {
    Ends ends = new Ends();
    if (COPIES * manifestBytes() > limit / 3) {
      for (LiveFileMetaData file : Garbage.listFiles(db)) {
        ends.add(file.smallestKey(), file.largestKey(), file.size());
      }
    }
    endBytes = ends.bytes;
    compactionBytes = ends.fileBytes == 0 ? 0 : compactionBytes(ends);
    return ends;
  }

  private long compactionBytes(Ends ends) {
    double inOneFile = Math.max(files.bytes(), USUAL_FILE_BYTES) / (double) ends.fileBytes;
    long tops = Math.max(0, gauges.indexTopBytes() - ends.lastBytes);
    return (long) (WRITTEN_COPIES * tops * Math.min(1, inOneFile));
  }

  private long manifestBytes() throws IOException {
    return Files.size(directory.resolve(Files.readString(directory.resolve("CURRENT")).strip()));
  }
}
