// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/**
 * The options with which the node's RocksDB stores are opened, and the objects to be closed with
 * them.
 *
 * <p>LZ4 blocks of 16 KiB are as fast to read as uncompressed ones and take half the disk space; a
 * Bloom filter makes lookups of missing keys, which every insert does, nearly free.
 */
final class RocksOptions implements AutoCloseable {
  private static final int BLOCK_BYTES = 16 * 1024;
  private static final int BLOOM_BITS = 10;

  /**
   * Small, because new data usually overlap only the last file of a table, which is then rewritten
   * by compaction. Files of deeper levels are larger.
   */
  private static final long FILE_BYTES = 2L << 20;

  private static final int FILE_GROWTH = 4;

  /**
   * The age, in seconds, from which a file is compacted just to drop what only snapshots needed.
   * Flushes are ingested while snapshots are open, so RocksDB would otherwise rewrite all inserted
   * data at once, under the highest load.
   */
  private static final String REWRITE_AFTER = "300";

  /** The number of open files of a store that is small or rarely read. */
  static final int FEW_OPEN_FILES = 128;

  /**
   * The memory for the index and filter of an open file is usually less. It is used in addition to
   * the block cache and should not exceed it.
   */
  private static final long BYTES_PER_OPEN_FILE = 64 << 10;

  /**
   * The size from which the MANIFEST, to which every flush appends, is written from scratch. A
   * checkpoint copies it while flushes wait, and it is in every backup and initial sync.
   */
  private static final long MANIFEST_BYTES = 4L << 20;

  private static final int NEVER = Integer.MAX_VALUE;

  private final Cache blockCache;
  private final BloomFilter filter;
  private final Options options;

  RocksOptions(long blockCacheBytes) {
    this(blockCacheBytes, FEW_OPEN_FILES);
  }

  /**
   * Options for a store that ingests files.
   *
   * <p>The few other writes, which drop tables, must not wait for compaction: {@link FlushThrottle}
   * limits the number of files.
   */
  static RocksOptions forStableStore(long blockCacheBytes, int openFiles) {
    long affordable = Math.max(4 * FEW_OPEN_FILES, blockCacheBytes / BYTES_PER_OPEN_FILE);
    RocksOptions settings =
        new RocksOptions(blockCacheBytes, (int) Math.min(openFiles, affordable));
    settings
        .options()
        .setLevel0SlowdownWritesTrigger(NEVER)
        .setLevel0StopWritesTrigger(NEVER)
        .setSoftPendingCompactionBytesLimit(0)
        .setHardPendingCompactionBytesLimit(0);
    return settings;
  }

  private RocksOptions(long blockCacheBytes, int openFiles) {
    RocksDB.loadLibrary();
    blockCache = new LRUCache(blockCacheBytes);
    filter = new BloomFilter(BLOOM_BITS, false);
    BlockBasedTableConfig table =
        new BlockBasedTableConfig()
            .setBlockSize(BLOCK_BYTES)
            .setBlockCache(blockCache)
            .setFilterPolicy(filter)
            .setFormatVersion(6);
    options =
        withLateRewriting()
            .setCreateIfMissing(true)
            .setAtomicFlush(true)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setTableFormatConfig(table)
            .setMaxBackgroundJobs(2)
            .setLevelCompactionDynamicLevelBytes(true)
            .setMaxOpenFiles(openFiles)
            .setTargetFileSizeBase(FILE_BYTES)
            .setTargetFileSizeMultiplier(FILE_GROWTH)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setKeepLogFileNum(2)
            .setMaxManifestFileSize(MANIFEST_BYTES)
            .setBytesPerSync(1 << 20);
  }

  /** The Java API has no method for this setting. */
  private static Options withLateRewriting() {
    Properties settings = new Properties();
    settings.setProperty("bottommost_file_compaction_delay", REWRITE_AFTER);
    try (DBOptions database = new DBOptions();
        ColumnFamilyOptions family =
            ColumnFamilyOptions.getColumnFamilyOptionsFromProps(settings)) {
      return new Options(database, family);
    }
  }

  Options options() {
    return options;
  }

  Cache blockCache() {
    return blockCache;
  }

  @Override
  public void close() {
    options.close();
    filter.close();
    blockCache.close();
  }
}
