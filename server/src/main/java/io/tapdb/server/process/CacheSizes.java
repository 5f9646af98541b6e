// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

/**
 * How a node divides its cache.
 *
 * @param pageBytes for the record cache, from which documents and index keys are read
 * @param blockBytes for RocksDB's block cache: the indexes and filters of its files, time series,
 *     and the blocks from which pages are being made
 */
record CacheSizes(long pageBytes, long blockBytes) {
  /** For a node that the launcher has not started. */
  static final long DEFAULT_BYTES = 64L << 20;

  private static final long MIN_BLOCK_BYTES = 32L << 20;

  static CacheSizes of(long bytes) {
    long blocks = Math.max(bytes / 8, Math.min(bytes / 2, MIN_BLOCK_BYTES));
    return new CacheSizes(bytes - blocks, blocks);
  }
}
