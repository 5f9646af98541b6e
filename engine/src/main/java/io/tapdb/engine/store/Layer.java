// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * The versions of one range of timestamps, for all tables. Reads search the layers before the
 * stable store. Complete once it is sealed.
 */
interface Layer {
  /**
   * The version of the key visible at that timestamp, or null if this layer has none.
   *
   * @param table its kind determines how the key is looked up
   */
  Version find(int table, byte[] key, long readTimestamp);

  /** Like {@link #find} for a record. */
  Version findRecord(int table, long recordId, long readTimestamp);

  /** Like {@link #findRecord}, but may cut a record to that length instead of copying all of it. */
  default Version peekRecord(int table, long recordId, long readTimestamp, int length) {
    return findRecord(table, recordId, readTimestamp);
  }

  /** Iterates over the visible entries of a table; null if this layer has none of that table. */
  EntryCursor cursor(int table, KeyRange range, boolean reverse, long readTimestamp);

  /** Whether a {@link #cursor} on an index begins without reading or sorting anything. */
  default boolean opensAtOnce(int table) {
    return false;
  }

  /** False if none of its records is a {@link RecordPatch}. */
  default boolean mayHavePatches() {
    return true;
  }

  /** Where the layer below ends. Only versions that are not logged have that very timestamp. */
  default long startTimestamp() {
    return 0;
  }

  /** The newest timestamp in the layer, or, while it is empty, the one after which it began. */
  long lastTimestamp();

  /** Approximate size in bytes. */
  long heapBytes();

  /** Its size before it was written to disk, or 0. */
  default long diskBytes() {
    return 0;
  }

  /** Whether reads never wait for a disk. */
  default boolean isInMemory() {
    return true;
  }

  /** False if the key is certainly not in this layer, decided without reading from disk. */
  default boolean mayHave(int table, byte[] key) {
    return true;
  }

  /** Called when another view uses this layer. */
  default void retain() {}

  /** Called when a view that used this layer has been released. */
  default void release() {}

  /** Whether the last view that used this layer has been released. */
  default boolean isReleased() {
    return false;
  }
}
