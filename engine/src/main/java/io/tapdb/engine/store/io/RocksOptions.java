// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.nio.file.Path;
import java.util.Properties;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The options with which the node's RocksDB stores are opened.
 *
 * <p>A Bloom filter makes lookups of missing keys, which every insert does, nearly free.
 *
 * <p>Indexes and filters are in the block cache, so a store's memory does not grow with its data.
 * They are split into small blocks, which are evicted after those of data.
 */
final class RocksOptions implements AutoCloseable {
  /**
   * A block that shrinks less is stored as it is. RocksDB asks for an eighth, but of packed columns
   * only the headers shrink.
   */
  private static final int MAX_COMPRESSED_PER_KIB = 944;

  private static final int BLOOM_BITS = 10;

  /**
   * Blocks that are read once, as beyond the record cache most are, cannot evict this share of the
   * block cache. Each index or filter that it lacks is one more wait for the disk.
   */
  private static final double PROTECTED_SHARE = 0.8;

  /**
   * Small, because new data usually overlap only the last file of a table, which is then rewritten
   * by compaction. Files of deeper levels are larger.
   */
  private static final long FILE_BYTES = 2L << 20;

  private static final int FILE_GROWTH = 4;

  /**
   * The age, in seconds, from which RocksDB compacts a file just because snapshots were open when
   * it was written: never. That would rewrite all that is inserted, and {@link CompactionPlan}
   * knows which files have waste.
   */
  private static final String REWRITE_AFTER = String.valueOf(Integer.MAX_VALUE);

  /**
   * Level 0 is compacted from so many files on; a flush adds one for each table that it changes.
   */
  private static final int FILES_AT_LEVEL_0 = 8;

  /** The number of open files of a store that is small or rarely read. */
  static final int FEW_OPEN_FILES = 128;

  /** What an open file takes outside the block cache; it is subtracted from the cache's size. */
  private static final long READER_BYTES = 4 << 10;

  /** Open files may take this fraction of the cache. */
  private static final int READERS_SHARE = 16;

  /** A shard of the cache has a lock of its own, and must have room for the largest document. */
  private static final long MIN_SHARD_BYTES = 16L << 20;

  private static final int MAX_SHARDS = 64;

  /** Of each of RocksDB's two memtables, which take only drops and the writes of local data. */
  private static final long WRITE_BUFFER_BYTES = 4L << 20;

  /**
   * The size from which the MANIFEST, to which every flush appends, is written from scratch. A
   * checkpoint copies it while flushes wait, and it is in every backup and initial sync.
   */
  private static final long MANIFEST_BYTES = 4L << 20;

  /** Room for a few files that begin and end with keys of megabytes. */
  private static final long MIN_LONG_KEY_BYTES = 96L << 20;

  /** One of them flushes, and the others compact. */
  private static final int BACKGROUND_JOBS =
      Math.clamp(Runtime.getRuntime().availableProcessors() / 4, 2, 6);

  private static final int NEVER = Integer.MAX_VALUE;

  private final Options options;
  private final Options unfiltered;
  private final long maxBytes;
  private long longKeyBytes;
  private LongSupplier readDelayMicros = () -> 0;

  RocksOptions(long blockCacheBytes) {
    this(blockCacheBytes, FEW_OPEN_FILES, BlockCompressor.LZ4);
  }

  static RocksOptions forStableStore(long blockCacheBytes, int openFiles) {
    return forStableStore(blockCacheBytes, openFiles, BlockCompressor.LZ4);
  }

  /**
   * Options for a store that ingests files.
   *
   * <p>The few other writes, which drop tables, must not wait for compaction: {@link FlushThrottle}
   * limits the number of files.
   */
  static RocksOptions forStableStore(
      long blockCacheBytes, int openFiles, BlockCompressor compressor) {
    long affordable = Math.max(4 * FEW_OPEN_FILES, blockCacheBytes / READERS_SHARE / READER_BYTES);
    RocksOptions settings =
        new RocksOptions(blockCacheBytes, (int) Math.min(openFiles, affordable), compressor);
    settings
        .options()
        .setMaxBytesForLevelBase(FirstLevel.MIN_BYTES)
        .setLevel0FileNumCompactionTrigger(FILES_AT_LEVEL_0)
        .setLevel0SlowdownWritesTrigger(NEVER)
        .setLevel0StopWritesTrigger(NEVER)
        .setSoftPendingCompactionBytesLimit(0)
        .setHardPendingCompactionBytesLimit(0);
    return settings;
  }

  private RocksOptions(long blockCacheBytes, int openFiles, BlockCompressor compressor) {
    RocksDB.loadLibrary();
    maxBytes = blockCacheBytes + 2 * WRITE_BUFFER_BYTES;
    long cacheBytes = Math.max(blockCacheBytes - openFiles * READER_BYTES, blockCacheBytes / 2);
    unfiltered =
        parsed(layout(compressor) + ";no_block_cache=true").setCompressionType(compressor.type);
    longKeyBytes = Math.max(blockCacheBytes, MIN_LONG_KEY_BYTES);
    options =
        parsed(layout(compressor) + ";" + filtersAndCache(cacheBytes))
            .setCreateIfMissing(true)
            // so the system reads ahead of a scan; a single lookup still gets only its block
            .setAdviseRandomOnOpen(false)
            .setAtomicFlush(true)
            .setCompressionType(compressor.type)
            .setWriteBufferSize(WRITE_BUFFER_BYTES)
            .setMaxBackgroundJobs(BACKGROUND_JOBS)
            .setLevelCompactionDynamicLevelBytes(true)
            .setMaxOpenFiles(openFiles)
            .setTargetFileSizeBase(FILE_BYTES)
            .setTargetFileSizeMultiplier(FILE_GROWTH)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setKeepLogFileNum(2)
            .setMaxManifestFileSize(MANIFEST_BYTES)
            .setBytesPerSync(1 << 20);
  }

  /** The Java API has no method for some of these settings. */
  private static Options parsed(String tableSettings) {
    Properties settings = new Properties();
    settings.setProperty("bottommost_file_compaction_delay", REWRITE_AFTER);
    settings.setProperty(
        "compression_opts", "{max_compressed_bytes_per_kb=" + MAX_COMPRESSED_PER_KIB + "}");
    settings.setProperty("block_based_table_factory", "{" + tableSettings + "}");
    try (DBOptions database = new DBOptions();
        ColumnFamilyOptions family =
            ColumnFamilyOptions.getColumnFamilyOptionsFromProps(settings)) {
      return new Options(database, family);
    }
  }

  private static String layout(BlockCompressor compressor) {
    return "format_version=6;index_type=kTwoLevelIndexSearch;block_size=" + compressor.blockBytes;
  }

  private static String filtersAndCache(long cacheBytes) {
    int shards = Math.clamp(cacheBytes / MIN_SHARD_BYTES, 1, MAX_SHARDS);
    int shardBits = Integer.numberOfTrailingZeros(Integer.highestOneBit(shards));
    return String.join(
        ";",
        "filter_policy=bloomfilter:" + BLOOM_BITS,
        "block_cache={capacity=" + cacheBytes,
        "num_shard_bits=" + shardBits,
        "high_pri_pool_ratio=" + PROTECTED_SHARE + "}",
        "cache_index_and_filter_blocks=true",
        "partition_filters=true",
        // files of earlier versions have one large filter, too costly to read again for a lookup
        "metadata_cache_options={top_level_index_pinning=kAll",
        "unpartitioned_pinning=kAll}");
  }

  Options options() {
    return options;
  }

  /** For writing a file without a Bloom filter. */
  Options unfiltered() {
    return unfiltered;
  }

  /** The memory for cached blocks, open files and memtables together. */
  long maxBytes() {
    return maxBytes;
  }

  /** The memory that {@link LongKeys} may hold. */
  long longKeyBytes() {
    return longKeyBytes;
  }

  /** Sets another limit for {@link LongKeys}; for tests. */
  RocksOptions withLongKeyBytes(long bytes) {
    longKeyBytes = bytes;
    return this;
  }

  LongSupplier readDelayMicros() {
    return readDelayMicros;
  }

  RocksOptions withReadDelay(LongSupplier micros) {
    readDelayMicros = micros;
    return this;
  }

  /** Opens or creates a store, with the size of files that it has asked for. */
  RocksDB open(Path directory) throws RocksDBException {
    RocksDB db = RocksDB.open(options, directory.toString());
    LargeFiles files;
    try {
      files = LargeFiles.read(db);
    } catch (RocksDBException damaged) {
      db.close();
      throw damaged;
    }
    if (files.bytes() == 0) {
      return db;
    }
    // this cancels any compaction that has begun with the usual sizes
    db.close();
    files.applyTo(options);
    return RocksDB.open(options, directory.toString());
  }

  @Override
  public void close() {
    options.close();
    unfiltered.close();
  }
}
