// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;
import io.tapdb.invariant.Invariant;
import java.util.ArrayList;
import java.util.List;

/**
 * The whole store as it was at one timestamp; the basis of every read and every plan.
 *
 * <p>Used by one thread at a time and closed exactly once. It holds memory or disk space while it
 * is open ({@link PinnedLayers}), so a long scan that does not need one consistent state opens a
 * new one from time to time.
 */
public final class Snapshot implements AutoCloseable {
  private static final int FEW_RECORDS = 1000;

  private final VersionStore store;
  private final View view;
  private final CachedBase base;
  private final long timestamp;

  /**
   * Up to this timestamp the layers hide every key that has changed since the stable store's state.
   * So the cache may show any state in between, such as that of a flush in progress.
   */
  private final long hiddenUpTo;

  private boolean closed;
  private boolean memoryOnly;
  private boolean scansMemory;

  /** Seen before everything else, or null. */
  private TransactionWriteSet writeSet;

  /** Records read so far; a full scan counts all records of the collection. */
  private long records;

  Snapshot(VersionStore store, View view, long timestamp) {
    this.store = store;
    this.view = view;
    this.base = new CachedBase(store, view);
    this.timestamp = timestamp;
    long last = view.lastTimestamp();
    this.hiddenUpTo = Long.compareUnsigned(timestamp, last) < 0 ? timestamp : last;
    if (Invariant.THOROUGH) {
      store.leakDetector().opened(this);
    }
  }

  /** The timestamp of the newest entry that this snapshot shows. */
  public long timestamp() {
    return timestamp;
  }

  /**
   * From now on reads that would have to wait for a disk, or that find a long record, throw {@link
   * WouldBlock} instead.
   */
  public Snapshot memoryOnly() {
    memoryOnly = true;
    base.memoryOnly();
    return this;
  }

  /** Lets one that is {@link #memoryOnly} scan indexes and measurements that are in memory. */
  public void scanMemory() {
    scansMemory = true;
  }

  public boolean isMemoryOnly() {
    return memoryOnly;
  }

  /** From now on reads also see what a transaction has written. */
  public Snapshot under(TransactionWriteSet written) {
    writeSet = written;
    return this;
  }

  /** The records that the transaction of this snapshot has written or removed; mostly none. */
  public List<Long> ownRecords(int table) {
    return writeSet == null ? List.of() : writeSet.records(table);
  }

  /** Another snapshot of the same state, which is closed separately. */
  public Snapshot duplicate() {
    if (!view.acquire()) {
      throw new IllegalStateException("the snapshot is closed");
    }
    Snapshot same = new Snapshot(store, view, timestamp).under(writeSet);
    return memoryOnly ? same.memoryOnly() : same;
  }

  /** The timestamp of the newest entry in the stable store below the layers. */
  public long flushedTimestamp() {
    return view.firstTimestamp();
  }

  /** The state of the stable store below the layers. */
  StableSnapshot stable() {
    return view.base();
  }

  /** Whether this snapshot holds memory or disk space that a new one would not. */
  public boolean isOutdated() {
    return store.currentState() != view.state() || view.hasSpilledMemtable();
  }

  /** Whether the store has no room left for what this snapshot holds. It can still be read. */
  public boolean isExpired() {
    return store.maintenance().pinned().hasExpired(view);
  }

  /** Whether so much has been read that it may have taken long. */
  public boolean hasReadMuch() {
    return records > FEW_RECORDS;
  }

  /** The record, or null. */
  public byte[] record(int table, long recordId) {
    records++;
    Version written = writeSet == null ? null : writeSet.findRecord(table, recordId, timestamp);
    if (written != null) {
      return written.value;
    }
    return committed(table, recordId);
  }

  private byte[] committed(int table, long recordId) {
    List<byte[]> patches = null;
    // enough to tell that a record is too long
    int length = memoryOnly ? WouldBlock.SHORT_BYTES + 1 : Integer.MAX_VALUE;
    for (Layer layer : view.layers()) {
      if (memoryOnly && !layer.isInMemory()) {
        requireAbsent(layer, table, Tables.recordKey(recordId));
        continue;
      }
      Version version = layer.peekRecord(table, recordId, timestamp, length);
      if (version == null) {
        continue;
      }
      if (!RecordPatch.isPatch(table, version.value)) {
        return patched(checkedLength(version.value), patches);
      }
      if (memoryOnly) {
        throw WouldBlock.INSTANCE;
      }
      patches = patches == null ? new ArrayList<>() : patches;
      patches.add(version.value);
    }
    // a patch needs the very record that it was made for
    long upTo = patches == null ? hiddenUpTo : view.firstTimestamp();
    return patched(checkedLength(base.get(table, Tables.recordKey(recordId), upTo)), patches);
  }

  /** A record after its patches, which may be null. */
  private static byte[] patched(byte[] record, List<byte[]> newestFirst) {
    byte[] result = record;
    for (int i = newestFirst == null ? 0 : newestFirst.size(); i > 0; i--) {
      result = RecordPatch.apply(newestFirst.get(i - 1), result);
    }
    return result;
  }

  private byte[] checkedLength(byte[] record) {
    if (memoryOnly && record != null && record.length > WouldBlock.SHORT_BYTES) {
      throw WouldBlock.INSTANCE;
    }
    return record;
  }

  /** The value of the key, or null. */
  public byte[] get(int table, byte[] key) {
    Version version = unflushed(table, key);
    if (version == null) {
      return base.get(table, key, hiddenUpTo);
    }
    return RecordPatch.isPatch(table, version.value)
        ? committed(table, Tables.recordId(key))
        : version.value;
  }

  /**
   * Has a task run once, before a lookup waits for a slow disk. That is the time to {@link
   * #readEarly} what will be needed next. Null withdraws it.
   */
  public void beforeSlowRead(Runnable once) {
    base.beforeSlowRead(once);
  }

  /**
   * Has other threads look up keys that this one will soon ask for, so that the disk works on all
   * at once. It changes no result, and replaces the last such keys of the table.
   */
  public void readEarly(int table, List<byte[]> keys) {
    List<byte[]> stored = new ArrayList<>(keys.size());
    for (byte[] key : keys) {
      Version version = unflushed(table, key);
      if (version == null || RecordPatch.isPatch(table, version.value)) {
        stored.add(key);
      }
    }
    base.readEarly(table, stored, hiddenUpTo);
  }

  private Version unflushed(int table, byte[] key) {
    Version written = writeSet == null ? null : writeSet.find(table, key, timestamp);
    if (written != null) {
      return written;
    }
    for (Layer layer : view.layers()) {
      if (memoryOnly && !layer.isInMemory()) {
        requireAbsent(layer, table, key);
        continue;
      }
      Version version = layer.find(table, key, timestamp);
      if (version != null) {
        return version;
      }
    }
    return null;
  }

  private static void requireAbsent(Layer onDisk, int table, byte[] key) {
    if (onDisk.mayHave(table, key)) {
      throw WouldBlock.INSTANCE;
    }
  }

  /** Iterates over a range of a table, past the record cache; to be closed before this snapshot. */
  public EntryCursor scan(int table, KeyRange range, boolean reverse) {
    return scan(table, range, reverse, false);
  }

  /** Like {@link #scan}, but through the record cache: for what may well be read again. */
  public EntryCursor scanAndCache(int table, KeyRange range, boolean reverse) {
    return scan(table, range, reverse, true);
  }

  /**
   * A forward scan of what is stored, which neither uses the record cache nor fills any cache. Not
   * for the records of a time series collection, but for its stored order.
   */
  public EntryCursor scanOnce(int table, KeyRange range) {
    return Tables.isSeriesOrder(table)
        ? new SeriesRows(series(table, range, false, SeriesTable.Reading.ONCE), false)
        : merged(
            table, layerCursors(table, range, false), view.base().scanOnce(table, range), false);
  }

  /** The cached columns of a collection; null if it can have none. */
  public SnapshotColumns columns(int recordTable) {
    boolean has =
        !memoryOnly && CachedBase.isCacheable(recordTable) && store.cache().columns() != null;
    return has ? new SnapshotColumns(this, store, base, recordTable, hiddenUpTo) : null;
  }

  /** Whether it shows nothing of an open transaction. */
  public boolean isCommitted() {
    return writeSet == null;
  }

  /** Iterates over measurements in their stored order; to be closed before this snapshot. */
  public SeriesCursor series(int table, KeyRange range, boolean reverse) {
    return series(
        table,
        range,
        reverse,
        memoryOnly ? SeriesTable.Reading.FROM_MEMORY : SeriesTable.Reading.CACHED);
  }

  private SeriesCursor series(
      int table, KeyRange range, boolean reverse, SeriesTable.Reading reading) {
    MergedCursor rows = new MergedCursor(layerCursors(table, range, reverse), reverse, true);
    // nothing cheap tells how many measurements a range has
    records += FEW_RECORDS + 1;
    return new SeriesCursor(
        rows,
        new StoredSlices(new SeriesTable(view.base(), table, reading), range, reverse),
        reverse);
  }

  /** A cursor for each layer that has the table, newest first. */
  List<EntryCursor> layerCursors(int table, KeyRange range, boolean reverse) {
    if (memoryOnly && !opensAtOnce(table)) {
      throw WouldBlock.INSTANCE;
    }
    List<EntryCursor> cursors = new ArrayList<>(view.layers().size() + 2);
    EntryCursor written =
        writeSet == null ? null : writeSet.cursor(table, range, reverse, timestamp);
    if (written != null) {
      cursors.add(written);
    }
    for (Layer layer : view.layers()) {
      EntryCursor cursor = layer.cursor(table, range, reverse, timestamp);
      if (cursor != null) {
        cursors.add(cursor);
      }
    }
    return cursors;
  }

  private boolean opensAtOnce(int table) {
    boolean opens = scansMemory && writeSet == null && Tables.kind(table) == Tables.RANGE;
    for (Layer layer : view.layers()) {
      opens = opens && layer.opensAtOnce(table);
    }
    return opens;
  }

  private EntryCursor scan(int table, KeyRange range, boolean reverse, boolean caches) {
    if (Tables.isSeriesOrder(table)) {
      return new SeriesRows(series(table, range, reverse), reverse);
    }
    List<EntryCursor> cursors = layerCursors(table, range, reverse);
    if (Tables.kind(table) == Tables.RECORDS) {
      records += totals(table).records();
    }
    RecordCache cache = caches ? store.cache() : RecordCache.NONE;
    return merged(table, cursors, base.scan(cache, table, range, reverse, hiddenUpTo), reverse);
  }

  private EntryCursor merged(
      int table, List<EntryCursor> cursors, EntryCursor stored, boolean reverse) {
    if (cursors.isEmpty()) {
      return stored;
    }
    cursors.add(stored);
    EntryCursor merged = new MergedCursor(cursors, reverse, false).onLongRun(this::noteLongRun);
    return Tables.kind(table) == Tables.RECORDS && view.mayHavePatches()
        ? new PatchedRecords(table, merged, (key, patch) -> committed(table, Tables.recordId(key)))
        : merged;
  }

  private void noteLongRun() {
    if (!isOutdated()) {
      store.maintenance().noteLongRun();
    }
  }

  /** The counts of a collection, which may be newer than this snapshot. */
  public CollectionTotals totals(int recordTable) {
    return store.published(recordTable);
  }

  /** Whether a collection is certain to have the same documents here as at that timestamp. */
  public boolean isSameAt(int recordTable, long other) {
    long changed = totals(recordTable).changed();
    return writeSet == null
        && (other == timestamp
            || (Long.compareUnsigned(changed, other) <= 0
                && Long.compareUnsigned(changed, timestamp) <= 0));
  }

  /**
   * False if it is certain that a table has had no {@link KeyMoves} between a timestamp and here.
   */
  public boolean mayHaveMoves(int table, long since) {
    return (writeSet != null && writeSet.tables().contains(table))
        || (since != timestamp && store.moves().hasAnyAfter(table, since));
  }

  /** Keeps this state for {@link #reopen}; null if it is a transaction's, or has left history. */
  public HistoryHold hold() {
    return writeSet == null ? store.past().holdAt(timestamp) : null;
  }

  /** The state of this store that a hold keeps, to be closed; null if it is gone all the same. */
  public Snapshot reopen(HistoryHold hold) {
    return store.past().openAt(hold.timestamp());
  }

  /** The largest record id of a collection that a scan may meet. */
  public long lastRecordId(int recordTable) {
    long committed = totals(recordTable).lastRecordId();
    return writeSet == null ? committed : Math.max(committed, writeSet.lastRecord(recordTable));
  }

  /**
   * The counts of a collection in the stable store, without what is only in memory and in the log.
   */
  public CollectionTotals flushedTotals(int recordTable) {
    byte[] row = base.read(Tables.COUNTERS, CollectionTotals.key(recordTable));
    return row == null ? CollectionTotals.NONE : CollectionTotals.decode(row, 0);
  }

  /** The {@link CollectionTotals#olderWrite} of a collection. */
  public long olderWrite(int recordTable) {
    byte[] row = base.read(Tables.COUNTERS, CollectionTotals.key(recordTable));
    return row == null ? 0 : CollectionTotals.decode(row, timestamp).olderWrite();
  }

  /** The longest key for which the stable store has memory at present. */
  public int maxKeyLength() {
    return view.base().maxKeyLength();
  }

  /** How much the collections in memory may take of the heap. */
  public long maxMemoryBytes() {
    return view.base().maxMemoryBytes();
  }

  /**
   * What an index in memory took of the heap at the last flush; less in proportion if its
   * collection has fewer records now.
   */
  public long heapBytesOf(int table, int recordTable, long records) {
    return view.base().heapBytesOf(table, recordTable, records);
  }

  /** Whether any key of the table begins with the prefix. */
  public boolean hasPrefix(int table, byte[] prefix) {
    if (Tables.kind(table) == Tables.POINT) {
      return get(table, prefix) != null;
    }
    try (EntryCursor cursor = scanAndCache(table, KeyRange.prefix(prefix), false)) {
      return cursor.next();
    }
  }

  @Override
  public void close() {
    if (Invariant.THOROUGH) {
      store.leakDetector().closed(this);
    }
    // a second release would free the view under its other readers
    if (!closed) {
      closed = true;
      view.release();
    }
  }
}
