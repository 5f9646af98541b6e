// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.util.OptionalLong;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Sizes the level below level 0 after what flushes merge into it. Belongs to the flushing thread.
 *
 * <p>A large level suits updates, which then pass one level less. But inserts merge only their
 * index keys, a small part of the data. A large level would hold all of those, and be rewritten for
 * every few flushes. Worse, RocksDB merges all of level 0 into one file while it is below a
 * twentieth of that level. Such a file spans the ends of the tables, so that the records which are
 * inserted later overlap it, and are rewritten too.
 */
final class FirstLevel {
  static final long MIN_BYTES = 32L << 20;
  private static final long MAX_BYTES = 256L << 20;

  /** The level takes what so many flushes merge. */
  private static final int FLUSHES = 16;

  /** One flush moves the mean by this fraction. */
  private static final int WEIGHT = 8;

  private long bytes = MIN_BYTES;
  private long meanMerged;

  /**
   * Notes a flush.
   *
   * @param merged the size of its entries that lie among earlier ones, before compression
   * @return the new size, if the present one is wrong by a factor of two
   */
  OptionalLong after(long merged) {
    meanMerged += (merged - meanMerged) / WEIGHT;
    long wanted = Math.clamp(FLUSHES * meanMerged, MIN_BYTES, MAX_BYTES);
    if (wanted < 2 * bytes && 2 * wanted > bytes) {
      return OptionalLong.empty();
    }
    bytes = wanted > bytes ? 2 * bytes : bytes / 2;
    return OptionalLong.of(bytes);
  }

  static void resize(RocksDB db, long bytes) {
    try {
      db.setOptions(MutableColumnFamilyOptions.builder().setMaxBytesForLevelBase(bytes).build());
    } catch (RocksDBException unwritten) {
      // the flush has succeeded, any size works, and the next flush meets the same disk
    }
  }
}
