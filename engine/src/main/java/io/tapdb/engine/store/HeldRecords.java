// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.OpTime;

/**
 * Up to which record id this member has the documents of each collection in memory. The rows are in
 * memory like the documents, so whatever loses the documents also says that they are lost.
 */
public final class HeldRecords {
  /** The member has the whole collection. */
  public static final long ALL = Long.MAX_VALUE;

  private HeldRecords() {}

  /** The record id up to which a snapshot has a collection; {@link #ALL} for one on disk. */
  public static long upTo(Snapshot snapshot, int recordTable) {
    if (!Tables.isInMemory(recordTable)) {
      return ALL;
    }
    byte[] row = snapshot.get(Tables.HELD, CollectionTotals.key(recordTable));
    return row == null ? 0 : Tables.recordId(row);
  }

  /** Sets it; 0 for no documents, as for a collection that is dropped. Lane only. */
  public static void put(VersionStore store, int recordTable, long upTo, OpTime opTime) {
    store.put(
        Tables.HELD,
        CollectionTotals.key(recordTable),
        opTime,
        upTo == 0 ? null : Tables.recordKey(upTo));
  }
}
