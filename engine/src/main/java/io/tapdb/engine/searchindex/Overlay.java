// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.earlier;
import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;
import static io.tapdb.document.TimestampOrder.later;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.invariant.Invariant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Makes the state of an index as of any snapshot, by laying the records that differ over the newest
 * state. Thread-safe.
 *
 * <p>The result becomes the newest state, so the next query adds only what has changed since. That
 * ends when the files have caught up and {@link #replace} it.
 */
final class Overlay {
  private static final int CHUNK_RECORDS = 1024;
  private static final int CHUNK_BYTES = 1 << 20;
  private static final Invariant COVERS_CHANGES =
      new Invariant("a search overlay covers every change that its index lacks");

  private record State(Searchable searchable, Watermarks watermarks) {}

  private final SearchIndexHandle handle;
  private final SearchSettings settings;
  private final AtomicLong sharedBytes;

  /** Held while a state is made for all, so that queries do not repeat each other's work. */
  private final ReentrantLock extending = new ReentrantLock();

  /** Null while there is none. */
  private State newest;

  private boolean closed;

  Overlay(SearchIndexHandle handle) {
    this.handle = handle;
    this.settings = handle.shared().settings();
    this.sharedBytes = handle.shared().counts().overlayBytes;
  }

  /** Takes over a state as the newest; null for none. */
  synchronized void replace(Searchable searchable, Watermarks watermarks) {
    if (newest != null) {
      sharedBytes.addAndGet(-newest.searchable().heapBytes());
      newest.searchable().release();
    }
    newest = searchable == null ? null : new State(searchable, watermarks);
    sharedBytes.addAndGet(searchable == null ? 0 : searchable.heapBytes());
  }

  /** Releases the newest state, and keeps no other from now on. */
  synchronized void close() {
    replace(null, null);
    closed = true;
  }

  synchronized boolean hasState() {
    return newest != null;
  }

  private synchronized State retained() {
    if (newest != null) {
      newest.searchable().retain();
    }
    return newest;
  }

  /** The newest state, whatever its time, to be released; or null. */
  Searchable any() {
    State state = retained();
    return state == null ? null : state.searchable();
  }

  /**
   * The state as of a snapshot, to be released.
   *
   * @param empty stands in while the files have no state
   * @param bounded whether to give up and return null rather than exceed the bounds of an overlay
   * @param memory is charged for what no other query shares
   */
  Searchable at(Snapshot snapshot, Searchable empty, boolean bounded, Charge memory)
      throws IOException {
    State from = retained();
    if (from != null) {
      long same = earlier(from.watermarks().complete(), snapshot.timestamp());
      if (!isAfter(handle.totals().changed(), same)) {
        checkCovers(from, List.of(), snapshot.timestamp());
        return from.searchable();
      }
      from.searchable().release();
    }
    Locks.take(extending, memory.operation());
    try {
      from = retained();
      return extend(from, snapshot, empty, bounded, memory);
    } finally {
      Locks.release(extending);
    }
  }

  private Searchable extend(
      State from, Snapshot snapshot, Searchable empty, boolean bounded, Charge memory)
      throws IOException {
    Searchable below = from == null ? empty : from.searchable();
    try {
      List<Long> records =
          from == null
              ? all(snapshot, bounded)
              : differing(from.watermarks(), snapshot.timestamp(), bounded);
      if (records == null || (bounded && !fits(below, records.size()))) {
        return null;
      }
      checkCovers(from, records, snapshot.timestamp());
      Searchable made = with(below, records, snapshot, memory);
      if (share(from, made, snapshot.timestamp())) {
        memory.part().resize(0);
      }
      return made;
    } finally {
      if (from != null) {
        below.release();
      }
    }
  }

  /**
   * Checks that the records to be replaced include all in which a state can differ from a snapshot.
   * It reads the change rows even where the totals of the collection say that there are none.
   */
  private void checkCovers(State from, List<Long> replaced, long at) {
    if (!Invariant.THOROUGH || from == null) {
      return;
    }
    Watermarks watermarks = from.watermarks();
    ChangeRows changes;
    try {
      changes =
          ChangeRows.read(
              handle.shared().store(),
              handle.index().table(),
              earlier(watermarks.complete(), at),
              later(watermarks.newest(), at),
              Integer.MAX_VALUE);
    } catch (DamagedDataException unreadable) {
      // a check must not fail a query that does not need these rows
      return;
    }
    boolean covers = changes == null || new HashSet<>(replaced).containsAll(changes.records());
    // the totals of a dropped collection go before its rows do
    if (!covers && handle.present() != null) {
      throw COVERS_CHANGES.violated(
          "%d of %d changed records over %s as of %d",
          replaced.size(), changes.records().size(), watermarks, at);
    }
  }

  private List<Long> all(Snapshot snapshot, boolean bounded) {
    if (bounded && !handle.isSmall()) {
      return null;
    }
    List<Long> ids = new ArrayList<>();
    try (EntryCursor records = handle.recordsAfter(snapshot, 0)) {
      while (records.next()) {
        if (ids.size() == settings.mostRecords()) {
          throw tooMany();
        }
        ids.add(Tables.recordId(records.key()));
      }
    }
    return ids;
  }

  private List<Long> differing(Watermarks watermarks, long at, boolean bounded) {
    // also the records that the files have in a later version than the snapshot
    long upTo = later(watermarks.newest(), at);
    int enough = bounded ? settings.overlayRecords() : settings.mostRecords();
    ChangeRows changes = handle.changes(earlier(watermarks.complete(), at), upTo, enough);
    if (changes != null && changes.upTo() == upTo) {
      return changes.records();
    }
    if (bounded) {
      return null;
    }
    throw changes == null || isBefore(at, watermarks.complete())
        ? new TapdbException(
            ErrorCode.SNAPSHOT_TOO_OLD, handle + " can no longer be read as of this snapshot")
        : tooMany();
  }

  private TapdbException tooMany() {
    return new TapdbException(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        handle
            + " lacks more than "
            + settings.mostRecords()
            + " changes, because no majority has them yet or its files cannot be written");
  }

  private boolean fits(Searchable below, int records) {
    CollectionTotals totals = handle.totals();
    long more = totals.bytes() / Math.max(1, totals.records()) * records;
    return records == 0
        || (settings.fits(records, below.heapBytes() + more)
            && sharedBytes.get() + more <= settings.heapBytes());
  }

  /** Returns whether the state has become the newest. */
  private synchronized boolean share(State from, Searchable made, long at) {
    long more = made.heapBytes() - (from == null ? 0 : from.searchable().heapBytes());
    boolean isNewer =
        Objects.equals(newest, from)
            && (from == null || !isBefore(at, from.watermarks().complete()));
    if (closed || !isNewer || sharedBytes.get() + more > settings.heapBytes()) {
      return false;
    }
    made.retain();
    replace(made, Watermarks.at(at));
    return true;
  }

  /** Another state, to be released, in which these records are as a snapshot has them. */
  Searchable with(Searchable below, List<Long> records, Snapshot snapshot, Charge memory)
      throws IOException {
    Searchable made = below;
    made.retain();
    try {
      for (int next = 0; next < records.size(); ) {
        memory.operation().checkForInterrupt();
        SortedMap<Long, Doc> chunk = new TreeMap<>();
        long bytes = 0;
        while (next < records.size() && bytes < CHUNK_BYTES && chunk.size() < CHUNK_RECORDS) {
          Doc record = handle.record(snapshot, records.get(next));
          chunk.put(records.get(next++), record);
          bytes += record == null ? 0 : record.length();
        }
        Searchable before = made;
        made = handle.shared().large().index(bytes, memory.operation(), () -> before.with(chunk));
        before.release();
        memory.part().add(Math.max(0, made.heapBytes() - before.heapBytes()));
      }
      made.retain();
      return made;
    } finally {
      made.release();
    }
  }
}
