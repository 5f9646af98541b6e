// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.util.function.LongSupplier;

/**
 * What an operator decides about the files of a {@link RocksStableStore}.
 *
 * @param blockCacheBytes off-heap memory for cached blocks, indexes, filters and open files
 * @param openFiles how many files it may keep open
 * @param readDelayMicros see {@link ReadDelay}
 */
public record FileSettings(
    long blockCacheBytes, int openFiles, BlockCompressor compressor, LongSupplier readDelayMicros) {
  RocksOptions options() {
    return RocksOptions.forStableStore(blockCacheBytes, openFiles, compressor)
        .withReadDelay(readDelayMicros);
  }
}
