// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.io.IOException;

/**
 * Disk space for layers that do not fit into memory: those that may not be flushed yet, and flushed
 * ones that are still read. Its content is discarded at a restart and rebuilt from the log.
 */
public interface SpillStore extends AutoCloseable {
  /**
   * Iterates over versions written to or read from disk, in order of table and key, newest first;
   * there is one for each key and timestamp.
   */
  interface Versions {
    boolean next();

    int table();

    byte[] key();

    long timestamp();

    /** The value, or null for a removal. */
    byte[] value();
  }

  /** A layer on disk. */
  interface Spilled extends AutoCloseable {
    /**
     * The newest version of the key at or before the timestamp.
     *
     * @return null if there is none; otherwise an array of one element, which is null for a removal
     */
    byte[][] find(int table, byte[] key, long readTimestamp);

    /** Iterates over the keys with a version at that timestamp; removed ones have a null value. */
    EntryCursor cursor(int table, KeyRange range, boolean reverse, long readTimestamp);

    /** Frees its disk space. */
    @Override
    void close();
  }

  /** Writes a layer to disk. */
  Spilled spill(Versions versions) throws IOException;

  /**
   * Sets whether layers may use the space that is otherwise reserved for flushes. Only for layers
   * that are rebuilt at a restart and do not fit into memory: they fitted on the disk before.
   */
  default void useReserve(boolean allowed) {}

  /** How much more it could take. */
  default long freeBytes() {
    return Long.MAX_VALUE;
  }

  /** What it takes outside the heap. */
  default Footprint offHeap() {
    return Footprint.NONE;
  }

  @Override
  void close();
}
