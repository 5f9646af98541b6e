// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import org.rocksdb.CompressionType;

/** How a store compresses the files that it writes. It reads those of every kind. */
public enum BlockCompressor {
  NONE(CompressionType.NO_COMPRESSION, 16 << 10),

  /** Blocks of 4 KiB would save 6 µs of a read, but take a seventh more space. */
  LZ4(CompressionType.LZ4_COMPRESSION, 16 << 10),

  /**
   * Large blocks save a ninth more; a dictionary would too, but each open file would keep its own
   * in memory.
   */
  ZSTD(CompressionType.ZSTD_COMPRESSION, 64 << 10);

  final CompressionType type;
  final int blockBytes;

  BlockCompressor(CompressionType type, int blockBytes) {
    this.type = type;
    this.blockBytes = blockBytes;
  }

  /** The one for a name of MongoDB's, in which a better one of the same kind stands for two. */
  public static BlockCompressor named(String name) {
    return switch (name) {
      case "none" -> NONE;
      case "lz4", "snappy" -> LZ4;
      case "zstd", "zlib" -> ZSTD;
      default -> throw new IllegalArgumentException("no block compressor is called " + name);
    };
  }
}
