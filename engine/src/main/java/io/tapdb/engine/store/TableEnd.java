// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;
import java.util.Arrays;

/**
 * The greatest key of a table in one state of the stable store. Most new documents have a greater
 * {@code _id} than all before, so a batch of inserts need not look each one up. Used by one thread.
 */
final class TableEnd {
  /** Finding the end costs about as much as so many lookups. */
  static final int MISSES = 8;

  private final StableSnapshot base;
  private int table = -1;
  private int misses;
  private boolean known;

  /** Null for an empty table. */
  private byte[] last;

  TableEnd(StableSnapshot base) {
    this.base = base;
  }

  /** Whether the key is known to be after all that the table has. */
  boolean isBeyond(int ofTable, byte[] key) {
    return known && ofTable == table && (last == null || Arrays.compareUnsigned(key, last) > 0);
  }

  /** Notes that a key was not found; may read from disk. */
  void missed(int ofTable) {
    if (ofTable != table) {
      table = ofTable;
      misses = 0;
      known = false;
    }
    if (++misses == MISSES) {
      try (EntryCursor keys = base.scan(table, KeyRange.ALL, true)) {
        keys.whileSkipping(WouldBlock.RAISE);
        last = keys.next() ? keys.key() : null;
        known = true;
      } catch (WouldBlock manyRemoved) {
        // lookups are cheaper than stepping over them
      }
    }
  }
}
