// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.BitSet;

/** The cached columns of one collection, as far as they hold for a {@link Snapshot}. */
public final class SnapshotColumns {
  private final Snapshot snapshot;
  private final VersionStore store;
  private final ColumnCache cache;
  private final CachedBase base;
  private final int table;
  private final long upTo;

  SnapshotColumns(Snapshot snapshot, VersionStore store, CachedBase base, int table, long upTo) {
    this.snapshot = snapshot;
    this.store = store;
    this.cache = store.cache().columns();
    this.base = base;
    this.table = table;
    this.upTo = upTo;
  }

  public ColumnCache cache() {
    return cache;
  }

  /** The keys of the records in a range. */
  public KeyRange keysOf(long range) {
    return new KeyRange(
        Tables.recordKey(range * cache.rangeIds()),
        Tables.recordKey((range + 1) * cache.rangeIds()));
  }

  /** The records of a range that the snapshot has in its layers; no column shows them. */
  public BitSet unflushed(long range) {
    BitSet changed = new BitSet();
    for (EntryCursor layer : snapshot.layerCursors(table, keysOf(range), false)) {
      try (layer) {
        while (layer.next()) {
          changed.set((int) (Tables.recordId(layer.key()) % cache.rangeIds()));
        }
      }
    }
    if (!snapshot.isOutdated() && snapshot.isCommitted()) {
      store.maintenance().noteUnflushedRead(changed.cardinality());
    }
    return changed;
  }

  /** A column, or null. It holds for the records that are neither stale nor {@link #unflushed}. */
  public CachedColumn get(long range, String field) {
    return cache.get(table, range, field, upTo);
  }

  /** Whether a column that is made from this snapshot would be kept. */
  public boolean admits() {
    return cache.admits(base);
  }

  /** Keeps such a column; its stale records must include the {@link #unflushed} ones. */
  public void keep(long range, String field, CachedColumn column) {
    cache.keep(base, table, range, field, column);
  }
}
