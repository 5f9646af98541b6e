// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.bson.ByteRanges;

/** Iterates over the entries of one table in key order, in one direction. Used by one thread. */
public interface EntryCursor extends AutoCloseable {
  /** Steps to the next entry; false after the last one. */
  boolean next();

  byte[] key();

  /** The value of the entry; null if a layer marks the key as removed. */
  byte[] value();

  /**
   * Lets {@link #next} leave values in the cache. The caller asks for them only while the snapshot
   * is open.
   */
  default void deferValues() {}

  /**
   * The value of the entry if it was left in the cache, until the next step; otherwise null. {@link
   * #value} gives it in any case.
   */
  default ByteRanges deferred() {
    return null;
  }

  /**
   * Seeks, so that {@link #next} moves to the first entry at or after the bound or, in reverse, to
   * the last one before it. The bound must lie within the range. It may be one that has been
   * passed, since a merge reads ahead in its layers.
   */
  void seek(byte[] bound);

  /**
   * Has {@link #next} call back now and then while it steps over removed entries. If the callback
   * throws, the cursor can only be closed. In a cursor of the stable store, the callback may ask
   * for the {@link #key} that it will look at next.
   */
  default void whileSkipping(Runnable check) {}

  @Override
  default void close() {}
}
