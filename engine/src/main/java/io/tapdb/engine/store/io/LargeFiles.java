// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.rocksdb.FlushOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * The size of the files that compaction writes while some tables have {@link LongKeys}. It is kept
 * among the store's own metadata, which other versions pass over: after a restart, and in a copy,
 * the first compaction would otherwise cut a large file into hundreds.
 *
 * @param bytes the size of a file; 0 for the usual sizes
 * @param tables those for whose sake the files are large
 */
record LargeFiles(long bytes, Set<Integer> tables) {
  static final LargeFiles NONE = new LargeFiles(0, Set.of());

  private static final byte[] KEY = {0, 0};
  private static final long MIN_BYTES = 32L << 20;
  private static final long MAX_BYTES = 512L << 20;

  /** With so many keys in a file, those at its ends take a thousandth of its size in memory. */
  private static final int KEYS_PER_FILE = 4096;

  /** RocksDB's own ratio of the largest compaction to a file. */
  private static final int FILES_PER_COMPACTION = 25;

  static LargeFiles read(RocksDB db) throws RocksDBException {
    byte[] stored = db.get(KEY);
    if (stored == null) {
      return NONE;
    }
    ByteBuffer in = ByteBuffer.wrap(stored);
    long bytes = in.getLong();
    Set<Integer> tables = new HashSet<>();
    while (in.hasRemaining()) {
      tables.add(in.getInt());
    }
    return new LargeFiles(bytes, tables);
  }

  /** Returns a size that also suits keys of that length in those tables. */
  LargeFiles with(long keyLength, Collection<Integer> more) {
    Set<Integer> all = new HashSet<>(tables);
    all.addAll(more);
    long suitable = Math.clamp(Long.highestOneBit(keyLength) * KEYS_PER_FILE, MIN_BYTES, MAX_BYTES);
    return new LargeFiles(Math.max(bytes, suitable), all);
  }

  /** Returns the usual sizes if these are the last of its tables. */
  LargeFiles without(Collection<Integer> dropped) {
    Set<Integer> left = new HashSet<>(tables);
    return left.removeAll(dropped) && left.isEmpty() ? NONE : new LargeFiles(bytes, left);
  }

  /** Sets the size for a store that is about to be opened. */
  void applyTo(Options options) {
    options
        .setTargetFileSizeBase(bytes)
        .setTargetFileSizeMultiplier(1)
        .setMaxCompactionBytes(FILES_PER_COMPACTION * bytes);
  }

  /** Stores the size, and sets it for the compactions that begin from now on. */
  void store(RocksDB db) throws RocksDBException {
    ByteBuffer out = ByteBuffer.allocate(Long.BYTES + Integer.BYTES * tables.size()).putLong(bytes);
    tables.forEach(out::putInt);
    try (WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
        FlushOptions wait = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
      db.put(unlogged, KEY, out.array());
      db.flush(wait);
    }
    // the usual sizes return with the next start, when the dropped keys have been compacted away
    if (bytes > 0) {
      db.setOptions(
          MutableColumnFamilyOptions.builder()
              .setTargetFileSizeBase(bytes)
              .setTargetFileSizeMultiplier(1)
              .setMaxCompactionBytes(FILES_PER_COMPACTION * bytes)
              .build());
    }
  }
}
