// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.engine.admission.io.Preemption;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The entries that one flush writes: the newest version of every key of a layer, in order of table
 * and key, including the store's own bookkeeping table.
 */
final class FlushEntries implements StableStore.Entries, AutoCloseable {
  private final SealedLayer sealed;
  private final StableSnapshot before;
  private final Set<Integer> dropped;
  private final Iterator<Integer> tables;
  private final Iterator<Map.Entry<byte[], byte[]>> bookkeeping;
  private int table;
  private int entries;
  private EntryCursor cursor;
  private Map.Entry<byte[], byte[]> row;

  /**
   * Prepares the entries.
   *
   * @param emptied tables whose content has been deleted, so that their markers can be removed
   * @param before the state that the flush changes
   */
  FlushEntries(SealedLayer sealed, Collection<Integer> emptied, StableSnapshot before) {
    this.before = before;
    this.sealed = sealed;
    this.dropped = new HashSet<>(sealed.dropped());
    TreeMap<byte[], byte[]> rows = new TreeMap<>(java.util.Arrays::compareUnsigned);
    sealed.totals().forEach((id, totals) -> rows.put(CollectionTotals.key(id), totals.encode()));
    for (int gone : emptied) {
      rows.put(DroppedTables.note(gone), null);
    }
    for (int gone : sealed.dropped()) {
      rows.put(CollectionTotals.key(gone), null);
      rows.put(DroppedTables.note(gone), ByteBuffer.allocate(0).array());
    }
    this.bookkeeping = rows.entrySet().iterator();
    List<Integer> all = new ArrayList<>(sealed.tables());
    all.add(Tables.COUNTERS);
    all.sort(null);
    this.tables = all.iterator();
  }

  @Override
  public boolean next() {
    Preemption.checkpointAt(++entries);
    while (true) {
      if (cursor != null && cursor.next()) {
        return true;
      }
      close();
      if (table == Tables.COUNTERS && bookkeeping.hasNext()) {
        row = bookkeeping.next();
        return true;
      }
      row = null;
      if (!tables.hasNext()) {
        return false;
      }
      table = tables.next();
      if (table != Tables.COUNTERS && !dropped.contains(table) && !Tables.isSeriesRecords(table)) {
        cursor = sealed.layer().cursor(table, KeyRange.ALL, false, sealed.last().timestamp());
        if (cursor != null && Tables.isSeriesOrder(table)) {
          cursor = new SeriesFlush(cursor, new SeriesTable(before, table));
        } else if (cursor != null && sealed.layer().mayHavePatches()) {
          cursor =
              new PatchedRecords(
                  table, cursor, (key, patch) -> RecordPatch.apply(patch, before.get(table, key)));
        }
      }
    }
  }

  @Override
  public void close() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }

  @Override
  public int table() {
    return table;
  }

  @Override
  public byte[] key() {
    return row == null ? cursor.key() : row.getKey();
  }

  @Override
  public byte[] value() {
    return row == null ? cursor.value() : row.getValue();
  }
}
