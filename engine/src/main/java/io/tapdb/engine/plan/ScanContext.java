// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.SeriesCursor;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.util.List;
import java.util.function.Supplier;

/**
 * The execution context that the stages of a plan share: the snapshot, the memory account, the
 * count of examined rows, and interrupt checks.
 *
 * <p>Unless it is pinned, the context takes a new snapshot for each batch, and after a flush during
 * a long scan, so that a scan retains neither memtables nor obsolete files. This corresponds to
 * yielding in MongoDB.
 *
 * <p>A stage remembers the {@link #number} of the snapshot in which it opened its cursors. When
 * that changes, it reopens them after its last position. A {@link MoveWatch} detects updates that
 * may have moved documents across that position.
 */
public class ScanContext implements AutoCloseable {
  public static final int CHECK_EVERY = 128;

  /** The memory of an open store cursor, mostly off-heap: one block for each level. */
  private static final int CURSOR_BYTES = 64 << 10;

  /** The memory of a time series cursor, including the decoded columns of a typical block. */
  static final int SERIES_CURSOR_BYTES = 3 * CURSOR_BYTES;

  private final Supplier<ReadView> views;
  private final CollectionEntry collection;
  private final boolean pinned;
  private Operation operation = Operation.UNSTOPPABLE;
  private ReadView view;

  /** The newest snapshot while the {@link MoveWatch} pins an earlier one; otherwise null. */
  private ReadView ahead;

  private CollectionEntry present;
  private int number;
  private long keptUntil;
  private long rows;
  private long wantedRows = Long.MAX_VALUE;
  private long alarmAt = Long.MAX_VALUE;
  private boolean usesColumns;
  private Runnable alarm;
  private QueryMemory memory;

  /** Null unless documents can move among the keys that the plan reads. */
  private MoveWatch watch;

  /** The memory charged for the plan and its open cursors. */
  private QueryMemory.Part own;

  /**
   * Creates a context for reading one collection.
   *
   * @param views opens the newest snapshot
   * @param first the first snapshot; closed with this context
   * @param pinned whether everything must be read from that snapshot
   */
  public ScanContext(
      Supplier<ReadView> views, ReadView first, CollectionEntry collection, boolean pinned) {
    this.views = views;
    this.view = first;
    this.collection = collection;
    this.present = collection;
    this.pinned = pinned;
  }

  /** A context pinned to a snapshot that the caller owns and closes. */
  public static ScanContext borrowed(ReadView view, CollectionEntry collection) {
    return new ScanContext(null, view, collection, true) {
      @Override
      void closeView() {}
    };
  }

  /** A child context pinned to the current snapshot; valid only until this one reads again. */
  public ScanContext lend() {
    number();
    ScanContext other = borrowed(view, collection);
    other.present = present;
    other.operation = operation;
    other.memory = memory();
    // a trial may end at any row
    other.wantedRows = 1;
    return other;
  }

  /**
   * Schedules a one-time callback, which {@link #tick} runs once more than {@code moreRows} further
   * rows have been examined. The callback may throw to abort the plan.
   */
  public void after(long moreRows, Runnable callback) {
    alarmAt = rows + Math.min(moreRows, Long.MAX_VALUE / 2) + 1;
    alarm = callback;
  }

  /** About how many documents the collection has. */
  public long records() {
    return snapshot().totals(collection.recordTable()).records();
  }

  /** The current snapshot. */
  Snapshot snapshot() {
    number();
    return view.snapshot();
  }

  /** Says whether its collection scans may use columns; at first they may not. */
  public void useColumns(boolean allowed) {
    usesColumns = allowed;
  }

  boolean usesColumns() {
    return usesColumns;
  }

  /** An upper bound on the record ids in the current snapshot. */
  long lastRecordId() {
    return snapshot().lastRecordId(collection.recordTable());
  }

  /** Whether it reads everything from one snapshot. */
  public boolean isPinned() {
    return pinned;
  }

  /** Sets the watch that is consulted at each change of snapshot, releasing the previous one. */
  void watch(MoveWatch next) {
    endWatch();
    watch = next;
  }

  /** Releases the watch of a plan that is closed or abandoned. */
  public void endWatch() {
    if (watch != null) {
      watch.release();
      watch = null;
    }
  }

  /** The number of keys, or documents of a collection scan, that have been examined. */
  public long examined() {
    return rows;
  }

  /** Sets the operation for which rows are read, before the plan is made. */
  public void operation(Operation current) {
    operation = current;
  }

  public Operation operation() {
    return operation;
  }

  /** The account to which the stages charge their memory. */
  public QueryMemory memory() {
    if (memory == null) {
      memory = operation.queryMemory();
    }
    return memory;
  }

  /** Charges memory until this context is closed; a negative number releases some. */
  public void hold(long bytes) {
    if (own == null) {
      own = memory().part("the plan of a query");
    }
    own.add(bytes);
  }

  public CollectionEntry collection() {
    return collection;
  }

  /** The number of the current snapshot, which is incremented when it is replaced. */
  public int number() {
    if (view == null) {
      attach();
    }
    return number;
  }

  /** The timestamp of the current snapshot. */
  public long timestamp() {
    number();
    return view.timestamp();
  }

  /** Whether the collection is certain to have the same documents now as at that timestamp. */
  public boolean isSameAt(long timestamp) {
    return snapshot().isSameAt(collection.recordTable(), timestamp);
  }

  /** Whether the collection still has the indexes and options with which the plan was made. */
  public boolean isAsPlanned() {
    number();
    return present.version() == collection.version();
  }

  /**
   * Lets the snapshot outlast a flush until so many rows have been {@linkplain #examined examined}
   * in all; only for a bounded piece of work.
   */
  public void keepSnapshotUntil(long examined) {
    keptUntil = examined;
  }

  /** Does a piece of work without a change of the snapshot. */
  public void inOneSnapshot(Runnable work) {
    long before = keptUntil;
    keptUntil = Long.MAX_VALUE;
    try {
      work.run();
    } finally {
      keptUntil = before;
    }
  }

  /** Must be called for each row that is examined. */
  public void tick() {
    rows++;
    ringIfDue();
    if (rows % CHECK_EVERY == 0 || isExpired()) {
      check();
    }
  }

  /** Counts the rows of a batch, after which {@link #check} must be called. */
  void count(int more) {
    rows += more;
  }

  private void ringIfDue() {
    if (rows >= alarmAt) {
      alarmAt = Long.MAX_VALUE;
      alarm.run();
    }
  }

  /** Throws if the query has to end, and may take a newer snapshot. */
  void check() {
    ringIfDue();
    secure();
    operation.checkForInterrupt();
    if (!pinned
        && rows >= keptUntil
        && view != null
        && view.snapshot().isOutdated()
        && !view.snapshot().isMemoryOnly()) {
      attach();
    }
    if (isExpired()) {
      throw new TapdbException(
          ErrorCode.SNAPSHOT_TOO_OLD,
          "the node has no disk space left for the old versions that this query reads");
    }
  }

  private boolean isExpired() {
    return view != null && view.snapshot().isExpired() && rows >= keptUntil;
  }

  /** The document of a record, or null. */
  public Doc document(long recordId) {
    number();
    return documentIn(view, recordId);
  }

  /** The same for a stage that knows what it will read next. */
  Doc document(long recordId, FetchWindow window) {
    Snapshot snapshot = snapshot();
    snapshot.beforeSlowRead(window);
    try {
      return documentIn(view, recordId);
    } finally {
      snapshot.beforeSlowRead(null);
    }
  }

  /** See {@link Snapshot#readEarly}. */
  void readEarly(List<Long> recordIds) {
    readEarly(collection.recordTable(), recordIds.stream().map(Tables::recordKey).toList());
  }

  void readEarly(int table, List<byte[]> keys) {
    view.snapshot().readEarly(table, keys);
  }

  /** Notes how many more rows the stages that run now will be asked for, at most. */
  void wantRows(long count) {
    wantedRows = count;
  }

  long wantedRows() {
    return wantedRows;
  }

  /** Whether an older snapshot is pinned because documents have moved in the newest. */
  boolean isBehind() {
    number();
    return ahead != null;
  }

  /** The document of a record in the newest snapshot; only while {@link #isBehind}. */
  Doc newestDocument(long recordId) {
    return documentIn(ahead, recordId);
  }

  private Doc documentIn(ReadView state, long recordId) {
    byte[] record = state.snapshot().record(collection.recordTable(), recordId);
    return record == null ? null : new Doc(record);
  }

  /** The value of a key of an index, or null. */
  public byte[] get(int table, byte[] key) {
    number();
    checkIndex(table);
    return view.snapshot().get(table, key);
  }

  /** Whether a row that was found in an earlier snapshot still has its key. */
  boolean stillHas(Row row) {
    byte[] entry = get(row.index.table(), row.key);
    return entry != null
        && (Tables.kind(row.index.table()) != Tables.POINT
            || Tables.recordId(entry, 0) == row.recordId);
  }

  /** The entries of an index or of the records; to be given back by {@link #close(EntryCursor)}. */
  public EntryCursor scan(int table, KeyRange range, boolean reverse) {
    number();
    if (table != collection.recordTable()) {
      checkIndex(table);
    }
    hold(CURSOR_BYTES);
    EntryCursor cursor = view.snapshot().scanAndCache(table, range, reverse);
    cursor.whileSkipping(() -> operation.checkForInterrupt());
    return cursor;
  }

  /**
   * The measurements of a time series collection; to be given back by {@link #close(SeriesCursor)}.
   */
  SeriesCursor series(KeyRange range, boolean reverse) {
    number();
    hold(SERIES_CURSOR_BYTES);
    SeriesCursor cursor =
        view.snapshot().series(collection.indexes().getFirst().table(), range, reverse);
    cursor.whileSkipping(() -> operation.checkForInterrupt());
    return cursor;
  }

  /** Closes the snapshot; cursors have been closed or will not be used again. */
  public void detach() {
    if (view != null && !pinned) {
      secure();
      closeAhead();
      closeView();
    }
  }

  private void secure() {
    if (watch != null && view != null) {
      watch.secure(view.snapshot());
    }
  }

  /** Takes the newest snapshot, unless the {@link MoveWatch} pins the earlier one. */
  private void attach() {
    ReadView next = views.get();
    CollectionEntry latest = next.catalog().find(collection.uuid());
    if (latest == null) {
      next.close();
      throw new TapdbException(
          ErrorCode.QUERY_PLAN_KILLED,
          "collection dropped: the collection " + collection.namespace() + " was read from");
    }
    present = latest;
    closeAhead();
    boolean moved = watch != null && watch.hasMoves(next.snapshot());
    if (moved && watch.mayStay() && keepsState(next)) {
      ahead = next;
      return;
    }
    if (watch != null) {
      watch.follow(next.timestamp(), moved);
    }
    replaceView(next);
  }

  /** Keeps or reopens the earlier snapshot; false if it is closed and gone from the history. */
  private boolean keepsState(ReadView newest) {
    Snapshot held = watch.reopen(newest.snapshot(), view != null);
    if (held != null) {
      replaceView(new ReadView(held, newest.catalog()));
    }
    return view != null;
  }

  private void replaceView(ReadView next) {
    closeView();
    view = next;
    number++;
  }

  private void closeAhead() {
    if (ahead != null) {
      ahead.close();
      ahead = null;
    }
  }

  /** Whether a document in the current snapshot may have several keys in the index. */
  public boolean isMultikey(IndexEntry index) {
    return index.isMultikey() || hasNewArrays(index);
  }

  /** Whether more paths of the index have become multikey since planning. */
  boolean hasNewArrays(IndexEntry index) {
    number();
    return present != collection && multikey(present, index) != multikey(collection, index);
  }

  private static long multikey(CollectionEntry in, IndexEntry index) {
    for (IndexEntry each : in.indexes()) {
      if (each.table() == index.table()) {
        return each.multikey();
      }
    }
    return 0;
  }

  /** An index dropped since planning would look empty, not missing. */
  private void checkIndex(int table) {
    if (present == collection || present.version() == collection.version()) {
      return;
    }
    for (IndexEntry index : present.indexes()) {
      if (index.table() == table) {
        return;
      }
    }
    throw new TapdbException(
        ErrorCode.QUERY_PLAN_KILLED,
        "an index of " + collection.namespace() + " was dropped while it was read from");
  }

  /** Closes what {@link #scan} has opened. */
  void close(EntryCursor cursor) {
    hold(-CURSOR_BYTES);
    cursor.close();
  }

  void close(SeriesCursor cursor) {
    hold(-SERIES_CURSOR_BYTES);
    cursor.close();
  }

  @Override
  public final void close() {
    endWatch();
    closeAhead();
    if (own != null) {
      own.close();
    }
    closeView();
  }

  void closeView() {
    if (view != null) {
      view.close();
      view = null;
    }
  }
}
