// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * The versions of one table in one memtable: one writer, the commit lane, and many readers.
 *
 * <p>A read uses a timestamp that was published before it began. What it returns is a copy.
 */
sealed interface Section permits TreeSection, RunSection {
  /** The version of the key at that timestamp, or null. */
  Version find(byte[] key, long readTimestamp);

  /** The newest version of the key with all older ones, or null. */
  VersionChain versions(byte[] key);

  /**
   * Adds a version, or replaces the one that the key has at that timestamp; writer only.
   *
   * @param value a blob, or {@link Arena#NONE} to remove the key
   */
  void put(byte[] key, long timestamp, int value);

  /** Adds keys of an index that is being built; writer only. */
  void fill(SortedRun keys, long timestamp);

  /** Iterates over the keys that have a version at that timestamp. */
  EntryCursor cursor(KeyRange range, boolean reverse, long readTimestamp);

  /**
   * Whether the key, or one with that prefix in a range table, has a version after the timestamp.
   */
  boolean hasNewer(byte[] prefix, long timestamp);
}
