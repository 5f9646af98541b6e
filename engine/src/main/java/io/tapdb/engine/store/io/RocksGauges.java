// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/** Measures a {@link RocksStableStore}: estimated sizes on disk, memory, and RocksDB's counters. */
final class RocksGauges {
  private final RocksDB db;
  private final Garbage garbage;

  RocksGauges(RocksDB db, Garbage garbage) {
    this.db = db;
    this.garbage = garbage;
  }

  long sizeOf(List<Integer> tables) {
    long bytes = 0;
    for (int table : tables) {
      bytes += sizeFrom(table, new byte[0]);
    }
    return bytes;
  }

  long deletedBytes(List<Integer> tables) {
    double[] shares = garbage.deletedShares(tables);
    long bytes = 0;
    for (int i = 0; i < shares.length; i++) {
      bytes += (long) (shares[i] * sizeFrom(tables.get(i), new byte[0]));
    }
    return bytes;
  }

  private long sizeFrom(int table, byte[] key) {
    return sizeBetween(RocksKeys.key(table, key), RocksKeys.first(table + 1));
  }

  long sizeBetween(byte[] first, byte[] behind) {
    try (Slice low = new Slice(first);
        Slice high = new Slice(behind)) {
      return db.getApproximateSizes(
              List.of(new Range(low, high)), SizeApproximationFlag.INCLUDE_FILES)[0];
    }
  }

  /** Finds the key bit by bit in the indexes of the files, without reading rows. */
  byte[] keyOfLast(int table, long bytes) {
    ByteBuffer key = ByteBuffer.allocate(Long.BYTES);
    long fits = -1;
    for (long bit = Long.MIN_VALUE; bit != 0; bit >>>= 1) {
      if (sizeFrom(table, key.putLong(0, fits ^ bit).array()) <= bytes) {
        fits ^= bit;
      }
    }
    return key.putLong(0, fits).array();
  }

  /** Whether a compaction or a flush of RocksDB's own has failed since the store was opened. */
  boolean hasBackgroundErrors() {
    return property("rocksdb.background-errors") > 0;
  }

  long offHeapBytes() {
    return property("rocksdb.block-cache-usage")
        + property("rocksdb.size-all-mem-tables")
        + property("rocksdb.estimate-table-readers-mem");
  }

  /** What the block cache cannot evict. */
  long pinnedBytes() {
    return property("rocksdb.block-cache-pinned-usage");
  }

  /** The size of the tops of all files' indexes. */
  long indexTopBytes() {
    try {
      return Long.parseLong(
          db.getMapProperty("rocksdb.aggregated-table-properties").get("top_level_index_size"));
    } catch (RocksDBException unreadable) {
      // reads report a damaged file
      return 0;
    }
  }

  long filesAtLevel0() {
    return property("rocksdb.num-files-at-level0");
  }

  Map<String, Long> statistics() {
    return Map.of(
        "blockCacheBytes", property("rocksdb.block-cache-usage"),
        "blockCacheLimitBytes", property("rocksdb.block-cache-capacity"),
        "blockCachePinnedBytes", pinnedBytes(),
        "writeBufferBytes", property("rocksdb.size-all-mem-tables"),
        "filesAtLevel0", filesAtLevel0(),
        "pendingCompactionBytes", property("rocksdb.estimate-pending-compaction-bytes"),
        "tableReaderBytes", property("rocksdb.estimate-table-readers-mem"),
        "totalFileBytes", property("rocksdb.total-sst-files-size"),
        "openSnapshots", property("rocksdb.num-snapshots"));
  }

  private long property(String name) {
    try {
      return Long.parseLong(db.getProperty(name));
    } catch (RocksDBException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
