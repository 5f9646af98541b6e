// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.earlier;
import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;
import static io.tapdb.document.TimestampOrder.later;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.invariant.Invariant;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Puts the records of a collection into the files of one index, in short rounds, and hands the
 * results to its {@link Overlay}. Used by one thread at a time; what others read is volatile.
 */
final class IndexFeed {
  private static final int ROUND_RECORDS = 512;
  private static final int ROUND_BYTES = 1 << 20;
  private static final String SWEPT = "swept";

  private static final Invariant WATERMARKS_RISE =
      new Invariant("the watermarks of a search index's files only rise");
  private static final Invariant ONLY_STABLE =
      new Invariant("only stable data enter the files of a search index");

  private final SearchIndexHandle handle;
  private final IndexFiles files;
  private final Overlay overlay;
  private final SearchCounts counts;
  private volatile boolean open;

  /** The watermarks of all that was put, of the last refresh and of the last commit; or null. */
  private volatile Watermarks watermarks;

  private Watermarks refreshed;
  private volatile Watermarks committed;

  /** Later records need no fill, as they have rows; 0 until it is known. */
  private volatile long fillEnd;

  /**
   * The files of 0.8.0 lack the records that were too large, and do not tell which. So all are put
   * once more, which costs little for those that are there. This is the record id that the sweep
   * has reached.
   */
  private long swept;

  private final AtomicLong skipped = new AtomicLong();
  private long untrimmedRows;

  /** The size of the files at the last refresh, also during a build. */
  private volatile long diskBytes;

  IndexFeed(SearchIndexHandle handle, IndexFiles files, Overlay overlay) {
    this.handle = handle;
    this.files = files;
    this.overlay = overlay;
    this.counts = handle.shared().counts();
  }

  /** Goes on from the last commit, unless that has been done. */
  void open() throws IOException {
    if (open) {
      return;
    }
    Doc note = files.open();
    Watermarks found = note.isEmpty() ? null : Watermarks.in(note);
    if (found != null) {
      requireFitting(found, Watermarks.indexIn(note));
    }
    watermarks = found;
    committed = found;
    refreshed = null;
    fillEnd = 0;
    swept = found == null ? Watermarks.BUILT : note.has(SWEPT) ? note.get(SWEPT).int64() : 0;
    open = true;
    if (isBuilt()) {
      refresh();
    }
  }

  private void requireFitting(Watermarks found, SearchIndexEntry of) throws IndexFiles.Damaged {
    long now = handle.shared().store().published().timestamp();
    if (isAfter(found.newest(), now)) {
      throw new IndexFiles.Damaged("its files are newer than the data", null);
    }
    if (!of.id().equals(handle.index().id())) {
      throw new IndexFiles.Damaged("its files are of another index", null);
    }
    // a build would notice this only at its end
    if (!found.isBuilt() && handle.changes(found.complete(), now, 1) == null) {
      throw changesLost();
    }
  }

  private static IndexFiles.Damaged changesLost() {
    return new IndexFiles.Damaged("the changes since its last commit are no longer known", null);
  }

  boolean hasOpened() {
    return open;
  }

  void close() {
    open = false;
    files.close();
  }

  /** Deletes the files, so that the next round begins a build. */
  void discard() throws IOException {
    close();
    watermarks = null;
    committed = null;
    diskBytes = 0;
    overlay.replace(null, null);
    handle.shared().files().delete(handle.name());
  }

  /**
   * Indexes the next records.
   *
   * @param wanted how far to go; it goes no further than the data are stable
   * @return whether there may be more to do up to there
   */
  boolean round(long wanted, Operation operation) throws IOException {
    long reachable = earlier(wanted, handle.shared().stable());
    long at = watermarks == null ? reachable : later(reachable, watermarks.newest());
    if (isBefore(at, handle.index().since()) || (isBuilt() && !isBehind(reachable))) {
      return false;
    }
    try (Snapshot snapshot = handle.shared().store().openNear(at)) {
      if (handle.present() == null) {
        return false;
      }
      long now = snapshot.timestamp();
      advanceTo(
          watermarks == null
              ? new Watermarks(now, now, 0)
              : new Watermarks(watermarks.complete(), now, watermarks.filled()));
      if (watermarks.isBuilt()) {
        follow(snapshot, operation);
      } else {
        fill(snapshot, operation);
      }
    }
    return !isBuilt() || isBehind(reachable);
  }

  /** Moves the watermarks; {@code newest} moves before any version of that time is put. */
  private void advanceTo(Watermarks next) {
    if (Invariant.THOROUGH) {
      if (watermarks != null && next.isBelow(watermarks)) {
        throw WATERMARKS_RISE.violated("%s after %s", next, watermarks);
      }
      // after a restart, the files know of more that is stable than the store does
      long stable = later(handle.shared().stable(), watermarks == null ? 0 : watermarks.newest());
      if (isAfter(next.newest(), stable)) {
        throw ONLY_STABLE.violated("%s with %d stable", next, stable);
      }
    }
    watermarks = next;
  }

  /** Whether a change up to that timestamp may be missing. */
  boolean isBehind(long timestamp) {
    Watermarks now = watermarks;
    return now == null || isBefore(now.complete(), earlier(timestamp, handle.totals().changed()));
  }

  private void fill(Snapshot snapshot, Operation operation) throws IOException {
    fillEnd = fillEnd == 0 ? handle.totals().lastRecordId() : fillEnd;
    long reached = watermarks.filled();
    try (EntryCursor records = handle.recordsAfter(snapshot, reached)) {
      for (int count = 0, bytes = 0; count < ROUND_RECORDS && bytes < ROUND_BYTES; count++) {
        if (!records.next() || Tables.recordId(records.key()) > fillEnd) {
          reached = Watermarks.BUILT;
          break;
        }
        reached = Tables.recordId(records.key());
        Doc record = new Doc(records.value());
        put(reached, record, operation);
        bytes += record.length();
      }
    }
    advanceTo(new Watermarks(watermarks.complete(), watermarks.newest(), reached));
    if (watermarks.isBuilt()) {
      // before it counts as ready, so that no crash takes that back
      makeDurable();
      refresh();
      handle.report(SearchEvents.Kind.BUILT, "");
    }
  }

  private void follow(Snapshot snapshot, Operation operation) throws IOException {
    ChangeRows changes = handle.changes(watermarks.complete(), snapshot.timestamp(), ROUND_RECORDS);
    if (changes == null) {
      throw changesLost();
    }
    for (long recordId : changes.records()) {
      put(recordId, handle.record(snapshot, recordId), operation);
    }
    untrimmedRows += changes.rows();
    advanceTo(new Watermarks(changes.upTo(), watermarks.newest(), Watermarks.BUILT));
  }

  /**
   * Puts some records again of which the files lack something that they can now take.
   *
   * @return whether there is more to do at once
   */
  boolean mend(Operation operation) throws IOException {
    if (!isBuilt()) {
      return false;
    }
    List<Long> lacking = files.mendable(ROUND_RECORDS);
    if (lacking.isEmpty() && swept == Watermarks.BUILT) {
      return false;
    }
    long stable = later(handle.shared().stable(), watermarks.newest());
    try (Snapshot snapshot = handle.shared().store().openNear(stable)) {
      if (handle.present() == null) {
        return false;
      }
      advanceTo(new Watermarks(watermarks.complete(), snapshot.timestamp(), Watermarks.BUILT));
      refreshed = null;
      for (long id : lacking) {
        put(id, handle.record(snapshot, id), operation);
      }
      if (swept != Watermarks.BUILT) {
        sweep(snapshot, operation);
      }
    }
    return lacking.size() == ROUND_RECORDS || swept != Watermarks.BUILT;
  }

  private void sweep(Snapshot snapshot, Operation operation) throws IOException {
    try (EntryCursor records = handle.recordsAfter(snapshot, swept)) {
      for (int count = 0, bytes = 0; count < ROUND_RECORDS && bytes < ROUND_BYTES; count++) {
        if (!records.next()) {
          swept = Watermarks.BUILT;
          return;
        }
        Doc record = new Doc(records.value());
        offer(Tables.recordId(records.key()), record, operation);
        swept = Tables.recordId(records.key());
        bytes += record.length();
      }
    }
  }

  private void put(long recordId, Doc record, Operation operation) throws IOException {
    offer(recordId, record, operation);
    counts.recordsIndexed.increment();
  }

  private void offer(long recordId, Doc record, Operation operation) throws IOException {
    operation.checkForInterrupt();
    int bytes = record == null ? 0 : record.length();
    String refusal =
        handle.shared().large().index(bytes, operation, () -> files.put(recordId, record));
    if (refusal != null) {
      counts.recordsSkipped.increment();
      if (skipped.incrementAndGet() == 1) {
        handle.report(SearchEvents.Kind.SKIPPED, refusal);
      }
    }
  }

  /** Frees the buffers, and shows queries what has been put or merged. */
  void refresh() throws IOException {
    if (watermarks == null || (watermarks.equals(refreshed) && !files.hasMerged())) {
      return;
    }
    Searchable state = files.refresh();
    refreshed = watermarks;
    diskBytes = state.diskBytes();
    if (watermarks.isBuilt()) {
      overlay.replace(state, watermarks);
    } else {
      state.release();
    }
  }

  void commit() throws IOException {
    if (open && watermarks != null && files.isWriting()) {
      makeDurable();
    }
  }

  private void makeDurable() throws IOException {
    files.commit(
        new DocWriter().copyAll(watermarks.note(handle.index())).put(SWEPT, swept).build());
    committed = watermarks;
  }

  /** The rows that were read since the last call, if there are so many; otherwise 0. */
  long takeRows(int atLeast) {
    long taken = untrimmedRows >= atLeast ? untrimmedRows : 0;
    untrimmedRows -= taken;
    return taken;
  }

  boolean isBuilt() {
    Watermarks now = watermarks;
    return now != null && now.isBuilt();
  }

  /** The timestamp up to which the files need no rows, even after a crash. */
  long durable() {
    Watermarks last = committed;
    return last == null ? 0 : last.complete();
  }

  /** How much of the first build is done, from 0 to 1. */
  double progress() {
    Watermarks now = watermarks;
    return now == null ? 0 : Math.min(1, (double) now.filled() / Math.max(1, fillEnd));
  }

  /** The seconds between the oldest change that the files lack and the newest entry. */
  long lagSeconds() {
    Watermarks now = watermarks;
    if (now == null || !now.isBuilt()) {
      return 0;
    }
    long newest = handle.shared().store().published().timestamp();
    ChangeRows first = handle.changes(now.complete(), newest, 1);
    return first == null || first.rows() == 0
        ? 0
        : (newest >>> Integer.SIZE) - (first.upTo() >>> Integer.SIZE);
  }

  long skipped() {
    return skipped.get();
  }

  long diskBytes() {
    return diskBytes;
  }
}
