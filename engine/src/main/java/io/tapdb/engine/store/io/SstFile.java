// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.Tables;
import java.util.Arrays;

/**
 * What is known of one file of a store without reading its entries.
 *
 * @param first its first key
 * @param last its last key
 * @param oldest the least sequence number of its entries; 0 if one is older than all snapshots
 * @param newest the greatest
 * @param bytes its size on disk
 */
record SstFile(
    String name,
    int level,
    byte[] first,
    byte[] last,
    long oldest,
    long newest,
    long bytes,
    Counts counts) {
  /** Stands for the table of a file that has several, and of the store's own metadata. */
  static final int NO_TABLE = -1;

  /**
   * The numbers of a file.
   *
   * @param entries all of them, tombstones too
   * @param deletions the tombstones, those of ranges too
   * @param valueBytes the size of its values before compression
   */
  record Counts(long entries, long deletions, long droppedRanges, long valueBytes) {}

  /** The table to which all its keys belong, or {@link #NO_TABLE}. */
  int onlyTable() {
    return tableOf(first) == tableOf(last) ? tableOf(first) : NO_TABLE;
  }

  private static int tableOf(byte[] key) {
    return key.length < RocksKeys.PREFIX ? NO_TABLE : RocksKeys.table(key);
  }

  boolean hasTimeSeries() {
    return isSeries(tableOf(first)) || isSeries(tableOf(last));
  }

  private static boolean isSeries(int table) {
    return table != NO_TABLE && Tables.isSeriesOrder(table);
  }

  boolean overlaps(byte[] low, byte[] high) {
    return Arrays.compareUnsigned(first, high) <= 0 && Arrays.compareUnsigned(low, last) <= 0;
  }

  /**
   * About which part of its entries a snapshot with that sequence number sees, from 0 to 1. A file
   * into which new entries are merged all the time is never seen as a whole.
   */
  double seenAt(long sequence) {
    if (newest <= sequence) {
      return 1;
    }
    return oldest == 0 || oldest > sequence ? 0 : (sequence + 1.0 - oldest) / (newest + 1 - oldest);
  }
}
