// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A multi-version store: recent versions in memory on top of a stable store. It holds the data of a
 * node, which are derived from its log.
 *
 * <p><b>Threads.</b> Only the commit lane puts and publishes; only one maintenance thread flushes
 * and spills; any thread reads through {@link Snapshot}. Lane and maintenance meet when they
 * replace the {@link View}, under this object's lock, which is never held during I/O.
 *
 * <p><b>A flush</b> takes the oldest sealed layer once everything in it is stable, in this order:
 *
 * <ol>
 *   <li>the layer's entries and its last optime are written atomically and durably to the stable
 *       store;
 *   <li>the number of the flush is incremented: from now on values read before must not be put into
 *       the cache;
 *   <li>each key of the layer is updated in the cache, or removed from it, and so is its page;
 *   <li>a view without the layer, over the new state, replaces the old one.
 * </ol>
 *
 * Until the last step readers find the layer's keys in the layer, so they do not look them up in
 * the cache; after it the cache is current. A reader of an old view ignores values of a later flush
 * than its own. So a cached value is never too old or too new.
 */
public final class VersionStore implements AutoCloseable {
  private static final long MIN_MEMTABLE_BYTES = 256 << 10;

  /** Compared as unsigned, later than every other timestamp. */
  private static final long UNPUBLISHED = -1L;

  private final StableStore stableStore;
  private final SpillStore spillStore;
  private final RecordCache cache;
  private final StoreSettings settings;
  private final History history;
  private final Counters counters = new Counters();
  private final AgeMarks ages = new AgeMarks(this, counters);
  private final AtomicInteger views = new AtomicInteger();
  private final SealedLayers sealed = new SealedLayers();
  private final DroppedTables droppedTables = new DroppedTables();

  private Memtable active;
  private List<Integer> droppedInActive = new ArrayList<>();
  private OpTime lastPut;
  private volatile View view;
  private volatile OpTime published;
  private volatile OpTime stable;
  private volatile long flush;
  private volatile boolean historyRequested;

  /**
   * Opens a store with the content of the stable store; entries after {@link #flushed} are put
   * next.
   */
  public VersionStore(
      StableStore base, SpillStore scratch, RecordCache cache, StoreSettings settings) {
    this.stableStore = base;
    this.spillStore = scratch;
    this.cache = cache;
    this.settings = settings;
    this.history = new History(settings);
    OpTime flushed = base.flushed();
    this.published = flushed;
    this.stable = flushed;
    this.lastPut = flushed;
    this.active = new Memtable(flushed.timestamp());
    this.view = new View(List.of(active), shareStableStore(flushed), views);
    readCounters();
  }

  private View.SharedBase shareStableStore(OpTime flushed) {
    return new View.SharedBase(stableStore.snapshot(), flush, flushed.timestamp());
  }

  private void readCounters() {
    try (Snapshot snapshot = open()) {
      try (EntryCursor rows = snapshot.scan(Tables.COUNTERS, KeyRange.ALL, false)) {
        while (rows.next()) {
          if (DroppedTables.isNote(rows.key())) {
            droppedTables.load(rows.key());
          } else {
            counters.load(
                Tables.table(rows.key()),
                CollectionTotals.decode(rows.value(), published.timestamp()));
          }
        }
      }
    }
  }

  RecordCache cache() {
    return cache;
  }

  public AgeMarks ages() {
    return ages;
  }

  long currentFlush() {
    return flush;
  }

  /** The newest entry visible to readers. */
  public OpTime published() {
    return published;
  }

  /** The newest entry that changed anything; it may not be published yet. */
  public OpTime lastPut() {
    return lastPut;
  }

  /** The newest entry in the stable store: the log must keep everything after it. */
  public OpTime flushed() {
    return stableStore.flushed();
  }

  /** The current state. */
  public Snapshot open() {
    while (true) {
      long timestamp = published.timestamp();
      View now = view;
      if (now.acquire()) {
        if (Long.compareUnsigned(now.firstTimestamp(), timestamp) <= 0) {
          return new Snapshot(this, now, timestamp);
        }
        now.release();
      }
    }
  }

  /** The state with everything that has been put, published or not; lane only. */
  public Snapshot openUnpublished() {
    while (true) {
      View now = view;
      if (now.acquire()) {
        return new Snapshot(this, now, UNPUBLISHED);
      }
    }
  }

  /**
   * The state at that timestamp.
   *
   * @return null if it is no longer, or not yet, available
   */
  public synchronized Snapshot openAt(long timestamp) {
    if (Long.compareUnsigned(timestamp, published.timestamp()) > 0) {
      return null;
    }
    boolean recent = Long.compareUnsigned(view.firstTimestamp(), timestamp) <= 0;
    View found = recent ? view : history.find(timestamp);
    return found != null && found.acquire() ? new Snapshot(this, found, timestamp) : null;
  }

  /**
   * The state at that timestamp or, if it is not available, the nearest one: the newest if the
   * timestamp lies ahead, that of the stable store if it is too old.
   */
  public Snapshot openNear(long timestamp) {
    while (true) {
      long newest = published.timestamp();
      View now = view;
      if (now.acquire()) {
        long at = Long.compareUnsigned(timestamp, newest) < 0 ? timestamp : newest;
        boolean flushed = Long.compareUnsigned(at, now.firstTimestamp()) < 0;
        return new Snapshot(this, now, flushed ? now.firstTimestamp() : at);
      }
    }
  }

  /** Keeps the current state readable with {@link #openAt}. */
  public synchronized HistoryHold hold() {
    return history.hold(published.timestamp());
  }

  /** The same for the state at that timestamp; null if it is not available. */
  public synchronized HistoryHold holdAt(long timestamp) {
    try (Snapshot found = openAt(timestamp)) {
      return found == null ? null : history.hold(timestamp);
    }
  }

  /**
   * Called for each snapshot read, which will open the same state again with {@link #openAt}: for a
   * while, history that does not fit into memory is then kept on disk.
   */
  public void historyRequested() {
    historyRequested = true;
  }

  /** Permanently empties tables of the stable store, before anything has been put or read. */
  public synchronized void clear(List<Integer> tables) throws IOException {
    stableStore.dropTables(tables);
    replaceView(shareStableStore(stableStore.flushed()));
  }

  /** Permanently deletes the beginning of a table of the stable store; by maintenance only. */
  public synchronized void dropBefore(int table, byte[] key) throws IOException {
    stableStore.dropBefore(table, key);
    replaceView(shareStableStore(stableStore.flushed()));
  }

  /** The counts of a collection after the newest published entry, or the one being published. */
  public CollectionTotals published(int recordTable) {
    return counters.published(recordTable);
  }

  /**
   * Calls back once when the next change of a collection has become visible, on the lane: it must
   * be fast. Changes that are visible already do not count.
   *
   * @return removes the callback
   */
  public Runnable awaitChange(int recordTable, Runnable callback) {
    return counters.await(recordTable, callback);
  }

  // ---- the commit lane ----

  /** Whether memory allows another write; if not, maintenance has to catch up first. */
  public boolean hasRoom() {
    return unflushedBytes() < settings.maxUnflushedBytes();
  }

  /**
   * Like {@link #hasRoom}, while a full disk prevents flushing and spilling. Everything must fit
   * into memory again after a restart, which may seal memtables at other entries, so room for one
   * memtable is left free.
   */
  public boolean hasRoomOnFullDisk() {
    return unflushedBytes() < settings.maxUnflushedBytes() - settings.memtableBytes();
  }

  /**
   * Whether the stable store has room for what is pending and more; if not, only deletes should be
   * accepted.
   */
  public boolean stableStoreHasRoom() {
    long room = stableStore.roomBytes();
    return room == Long.MAX_VALUE || room > unflushedBytes();
  }

  private synchronized long unflushedBytes() {
    return active.heapBytes() + sealed.heapBytes();
  }

  /** The counts of a collection after the newest entry put. */
  public CollectionTotals totals(int recordTable) {
    return counters.put(recordTable);
  }

  /** Adds a version that is not visible to readers yet. A null value removes the key. */
  public void put(int table, byte[] key, OpTime opTime, byte[] value) {
    active.put(table, key, opTime.timestamp(), value);
    lastPut = opTime;
  }

  /** Adds keys to an index that is being built, as of the newest published entry. */
  public void fill(int table, KeyRun keys, OpTime opTime) {
    active.fill(table, keys, opTime.timestamp());
    lastPut = opTime;
  }

  /** Adds an operation of the last entry put to the counts of a collection. */
  public void count(int recordTable, long records, long bytes, long recordId, int operation) {
    counters.add(recordTable, records, bytes, recordId, lastPut.timestamp(), operation);
    active.noteCounted(recordTable);
  }

  /** Marks tables as dropped by the last entry put; they are deleted after its flush. */
  public void noteDropped(List<Integer> tables) {
    droppedInActive.addAll(tables);
    counters.dropped(tables);
  }

  /** Makes everything up to that entry visible; seals the memtable if it is large enough. */
  public void publish(OpTime opTime) {
    // first, because a reader that sees an entry must see it counted
    counters.publish();
    published = opTime;
    counters.call();
    if (active.heapBytes() >= Math.min(settings.memtableBytes(), shareOfRoom())) {
      seal();
    }
  }

  /**
   * The fuller the stable store, the smaller the memtables: its room is then updated more often.
   */
  private long shareOfRoom() {
    return Math.max(stableStore.roomBytes() / 8, MIN_MEMTABLE_BYTES);
  }

  /** Seals the active memtable between two entries, so that it can be flushed; lane only. */
  public synchronized void seal() {
    if (active.tables().isEmpty()) {
      return;
    }
    Map<Integer, CollectionTotals> changed = new java.util.TreeMap<>();
    for (int table : active.countedTables()) {
      changed.put(table, totals(table));
    }
    sealed.add(new SealedLayer(active, lastPut, active.tables(), changed, droppedInActive));
    droppedInActive = new ArrayList<>();
    active = new Memtable(lastPut.timestamp());
    replaceView(view.sharedBase());
  }

  /** Whether a record changed after that timestamp; true if that is no longer known. */
  public boolean recordChangedSince(int table, long recordId, long timestamp) {
    return view.recordChangedSince(table, recordId, timestamp);
  }

  /**
   * Whether a key with that prefix changed after that timestamp; true if that is no longer known.
   */
  public boolean prefixChangedSince(int table, byte[] prefix, long timestamp) {
    return view.prefixChangedSince(table, prefix, timestamp);
  }

  // ---- maintenance ----

  /**
   * Marks entries up to this one as stable: they can never be rolled back, so they may be flushed.
   */
  public void advanceStable(OpTime opTime) {
    if (opTime.isAfter(stable)) {
      stable = opTime;
    }
  }

  /**
   * Flushes or spills one layer, or frees dropped tables, if needed.
   *
   * @return whether anything was done, so that there may be more
   * @throws IOException when the disk fails or is full; nothing is lost and the call can be retried
   */
  public boolean maintain(long nowMillis) throws IOException {
    try {
      return work(nowMillis);
    } catch (DiskFullException full) {
      if (dropHistory()) {
        return true;
      }
      throw full;
    }
  }

  /**
   * Drops the history, because writes need its disk space.
   *
   * @return whether there was any
   */
  public boolean dropHistory() {
    List<View> past;
    synchronized (this) {
      past = history.clear();
    }
    past.forEach(View::release);
    return !past.isEmpty();
  }

  private boolean work(long nowMillis) throws IOException {
    SealedLayer oldest;
    History.Past crowding;
    trimHistory(nowMillis);
    synchronized (this) {
      crowding = history.nextToSpill(unflushedBytes());
      oldest = sealed.oldest();
    }
    if (crowding != null) {
      SpilledLayer spilled = SpilledLayer.of((Memtable) crowding.layer(), spillStore);
      synchronized (this) {
        history.spilled(crowding, spilled);
      }
      return true;
    }
    if (oldest != null && !oldest.last().isAfter(stable)) {
      flush(oldest, nowMillis);
      return true;
    }
    return droppedTables.empty(stableStore) || spillOne();
  }

  private void trimHistory(long nowMillis) {
    List<View> dropped;
    synchronized (this) {
      if (historyRequested) {
        historyRequested = false;
        history.noteSnapshotRead(nowMillis);
      }
      // history keeps deleted data on disk, so it is dropped when the stable store has no room
      dropped = stableStoreHasRoom() ? history.trim(nowMillis, unflushedBytes()) : history.clear();
    }
    dropped.forEach(View::release);
  }

  private void flush(SealedLayer oldest, long nowMillis) throws IOException {
    stableStore.flush(new FlushEntries(oldest, droppedTables.emptied()), oldest.last());
    droppedTables.flushed(oldest.dropped());
    counters.forget(oldest.dropped());
    long number = flush + 1;
    flush = number;
    CachedBase.refresh(cache, oldest, number);
    synchronized (this) {
      sealed.removeOldest();
      View before = view;
      view = new View(sealed.withActive(active), shareStableStore(oldest.last()), views);
      history.add(before.withOnly(oldest.layer()), nowMillis);
      before.release();
    }
    trimHistory(nowMillis);
  }

  private boolean spillOne() throws IOException {
    SealedLayer candidate;
    synchronized (this) {
      candidate = sealed.oldestOnHeap();
      if (candidate == null || sealed.heapBytes() <= settings.spillBytes()) {
        return false;
      }
    }
    SpilledLayer spilled = SpilledLayer.of((Memtable) candidate.layer(), spillStore);
    synchronized (this) {
      sealed.replace(candidate, candidate.with(spilled));
      replaceView(view.sharedBase());
    }
    return true;
  }

  private void replaceView(View.SharedBase sharedBase) {
    View before = view;
    view = new View(sealed.withActive(active), sharedBase, views);
    before.release();
  }

  /** The heap size of unflushed versions, the number of layers, and the number of flushes. */
  public synchronized Map<String, Long> statistics() {
    return Map.of(
        "unflushedBytes",
        unflushedBytes(),
        "sealedLayers",
        sealed.size(),
        "spilledLayers",
        sealed.spilled(),
        "flushes",
        flush);
  }

  /** Sets how long history is kept for snapshot reads, as far as memory allows. */
  public synchronized void keepHistory(long millis) {
    history.keepFor(millis);
  }

  /** Whether no snapshot is open; drops the history to find out. */
  public synchronized boolean isUnused() {
    history.clear().forEach(View::release);
    return views.get() == 1 && view.isHeldOnce();
  }

  /** Size of those tables in the stable store. */
  public long sizeOf(List<Integer> tables) {
    return stableStore.sizeOf(tables);
  }

  /** Closes the stable store and the spill store. Snapshots must be closed before. */
  @Override
  public void close() {
    synchronized (this) {
      history.clear().forEach(View::release);
      view.release();
    }
    spillStore.close();
    stableStore.close();
  }
}
