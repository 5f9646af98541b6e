// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.invariant.Invariant;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A multi-version store: recent versions in memory on top of a stable store. It holds the data of a
 * node, which are derived from its log.
 *
 * <p><b>Threads.</b> Only the commit lane puts and publishes; only one maintenance thread flushes
 * and spills, in {@link StoreMaintenance}; any thread reads through {@link Snapshot}. Lane and
 * maintenance meet when they replace the {@link View}, under this object's lock, which is held
 * during I/O only by {@link #clear} and {@link #dropBefore}.
 */
public final class VersionStore implements AutoCloseable {
  private static final Invariant VERSIONS_RISE =
      new Invariant("versions are put in the order of their timestamps");
  private static final Invariant PUBLISHED_RISES =
      new Invariant("the published timestamp never falls");

  /** Compared as unsigned, later than every other timestamp. */
  private static final long UNPUBLISHED = -1L;

  private final StableStore stableStore;
  private final SpillStore spillStore;
  private final RecordCache cache;
  private final KeptStates past;
  private final StoreUsage usage;
  private final StoreRoom room;
  private final ChunkPool pool;
  private final History history;
  private final Counters counters = new Counters();
  private final KeyMoves moves = new KeyMoves();
  private final AgeMarks ages = new AgeMarks(this, counters);
  private final AtomicInteger views = new AtomicInteger();
  private final LeakDetector leakDetector = new LeakDetector();
  private final SealedLayers sealed = new SealedLayers();
  private final StoreMaintenance maintenance;

  private Memtable active;
  private List<Integer> droppedInActive = new ArrayList<>();
  private OpTime lastPut;
  private volatile View view;
  private volatile OpTime published;
  private volatile long state;
  private volatile boolean closed;
  private Runnable beforeSeal = () -> {};

  /**
   * Opens a store with the content of the stable store; entries after {@link #flushed} are put
   * next.
   */
  public VersionStore(
      StableStore base, SpillStore scratch, RecordCache cache, StoreSettings settings) {
    this(
        base,
        scratch,
        cache,
        settings,
        cache.isOffHeap() ? ChunkPool.DIRECT : new ChunkPool(false),
        null);
    // a log that begins here cannot be told from one that has dropped its beginning
    active.markIrreplaceable();
  }

  /** A store over an earlier state of this one, with one memtable that is never sealed. */
  VersionStore over(View earlier, RecordCache own) {
    return new VersionStore(stableStore, spillStore, own, StoreSettings.UNLIMITED, pool, earlier);
  }

  private VersionStore(
      StableStore base,
      SpillStore scratch,
      RecordCache cache,
      StoreSettings settings,
      ChunkPool pool,
      View earlier) {
    this.stableStore = base;
    this.spillStore = scratch;
    this.cache = cache;
    cache.clear();
    this.pool = pool;
    this.room = new StoreRoom(settings, base, this::unflushedBytes);
    this.history = new History(settings);
    this.past = new KeptStates(this, history);
    this.usage = new StoreUsage(this, base, sealed, history, settings);
    // an earlier state is outdated, so nothing of it is cached
    this.state = earlier == null ? 0 : -1;
    this.published = earlier == null ? base.flushed() : earlier.base().flushed();
    this.lastPut = published;
    long start =
        earlier == null ? published.timestamp() : earlier.layers().getFirst().startTimestamp();
    this.active = new Memtable(start, pool);
    View.SharedBase shared = earlier == null ? shareStableStore(published) : earlier.sharedBase();
    this.view = new View(List.of(active), shared, views);
    this.maintenance =
        new StoreMaintenance(this, base, scratch, sealed, history, counters, settings);
    try (Snapshot stored = open()) {
      counters.loadAll(stored, maintenance.droppedTables());
    }
  }

  /** The newest view, without a reference. */
  View view() {
    return view;
  }

  private View.SharedBase shareStableStore(OpTime flushed) {
    return new View.SharedBase(stableStore.snapshot(), state, flushed.timestamp());
  }

  RecordCache cache() {
    return cache;
  }

  ChunkPool pool() {
    return pool;
  }

  LeakDetector leakDetector() {
    return leakDetector;
  }

  KeyMoves moves() {
    return moves;
  }

  public AgeMarks ages() {
    return ages;
  }

  public KeptStates past() {
    return past;
  }

  public StoreUsage usage() {
    return usage;
  }

  public StoreRoom room() {
    return room;
  }

  public StoreMaintenance maintenance() {
    return maintenance;
  }

  /** The number of the stable store's newest state. */
  long currentState() {
    return state;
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
      View now = currentView();
      if (now.acquire()) {
        if (Long.compareUnsigned(now.firstTimestamp(), timestamp) <= 0) {
          return new Snapshot(this, now, timestamp);
        }
        now.release();
      }
    }
  }

  /** A write can wait for a worker, to be planned again, until after the store is closed. */
  private View currentView() {
    if (closed) {
      throw new TapdbException(ErrorCode.INTERRUPTED_AT_SHUTDOWN, "the data have been closed");
    }
    return view;
  }

  /** The state with everything that has been put, published or not; lane only. */
  public Snapshot openUnpublished() {
    while (true) {
      View now = currentView();
      if (now.acquire()) {
        return new Snapshot(this, now, UNPUBLISHED);
      }
    }
  }

  /**
   * The state at that timestamp or, if it is not available, the nearest one: the newest if the
   * timestamp lies ahead, that of the stable store if it is too old.
   */
  public Snapshot openNear(long timestamp) {
    while (true) {
      long newest = published.timestamp();
      View now = currentView();
      if (now.acquire()) {
        long at = Long.compareUnsigned(timestamp, newest) < 0 ? timestamp : newest;
        boolean flushed = Long.compareUnsigned(at, now.firstTimestamp()) < 0;
        return new Snapshot(this, now, flushed ? now.firstTimestamp() : at);
      }
    }
  }

  /** Permanently empties tables of the stable store, before anything has been put or read. */
  public synchronized void clear(List<Integer> tables) throws IOException {
    stableStore.dropTables(tables);
    forget(tables);
  }

  /** Permanently deletes the beginning of a table of the stable store; by maintenance only. */
  public synchronized void dropBefore(int table, byte[] key) throws IOException {
    stableStore.dropBefore(table, key);
    forget(List.of(table));
  }

  /** Follows a change of tables in the stable store that no flush has made. */
  private void forget(List<Integer> tables) {
    nextState();
    tables.forEach(cache::drop);
    renewBase();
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

  synchronized long unflushedBytes() {
    return active.heapBytes() + sealed.heapBytes();
  }

  /** The counts of a collection after the newest entry put. */
  public CollectionTotals totals(int recordTable) {
    return counters.put(recordTable);
  }

  /** Adds a version that is not visible to readers yet. A null value removes the key. */
  public void put(int table, byte[] key, OpTime opTime, byte[] value) {
    activeAt(opTime).put(table, key, opTime.timestamp(), value);
  }

  /** Adds an unpublished version of a record. */
  public void putRecord(int table, long recordId, OpTime opTime, Doc record) {
    activeAt(opTime).putRecord(table, recordId, opTime.timestamp(), record);
  }

  /**
   * Adds an unpublished version of a record as a {@link RecordPatch}.
   *
   * @return false if the whole record has to be put instead
   */
  public boolean patch(int table, long recordId, OpTime opTime, byte[] patch) {
    // where the stable store is in memory, its room is judged by the size of the memtables
    boolean isOnDisk = !Tables.isInMemory(table) && stableStore.roomBytes() == Long.MAX_VALUE;
    boolean patched =
        isOnDisk
            && view.layers().size() <= RecordPatch.MAX_LAYERS
            && active.patch(table, recordId, opTime.timestamp(), patch);
    if (patched) {
      advanceLastPut(opTime);
    }
    return patched;
  }

  /** Adds unpublished versions of many keys of an index other than that on {@code _id}. */
  public void put(int table, KeyRun keys, OpTime opTime) {
    activeAt(opTime).put(table, keys, opTime.timestamp());
  }

  /** Adds keys to an index that is being built, as of the newest published entry. */
  public void fill(int table, KeyRun keys, OpTime opTime) {
    activeAt(opTime).fill(table, keys, opTime.timestamp());
  }

  Memtable active() {
    return active;
  }

  Memtable activeAt(OpTime opTime) {
    advanceLastPut(opTime);
    return active;
  }

  private void advanceLastPut(OpTime opTime) {
    if (Invariant.THOROUGH && (isEarlier(opTime, lastPut) || isEarlier(opTime, published))) {
      throw VERSIONS_RISE.violated("%s after %s, with %s published", opTime, lastPut, published);
    }
    lastPut = opTime;
  }

  /** Ignores terms, as readers do. */
  private static boolean isEarlier(OpTime one, OpTime other) {
    return Long.compareUnsigned(one.timestamp(), other.timestamp()) < 0;
  }

  /** Adds an operation of the last entry put to the counts of a collection. */
  public void count(int recordTable, long records, long bytes, long recordId, int operation) {
    counters.add(recordTable, records, bytes, recordId, lastPut.timestamp(), operation);
    active.noteCounted(recordTable);
  }

  /** Notes that the last entry put is one of the {@link KeyMoves} in a table. */
  public void noteMove(int table) {
    moves.note(table, lastPut.timestamp());
  }

  /**
   * Notes that the last entry put has made indexes usable whose keys from {@link #fill} are in no
   * log.
   */
  public void noteIndexBuilt() {
    active.markIrreplaceable();
  }

  /** Marks tables as dropped by the last entry put; they are deleted after its flush. */
  public void noteDropped(List<Integer> tables) {
    droppedInActive.addAll(tables);
    counters.dropped(tables);
  }

  /** Makes everything up to that entry visible; seals the memtable if it is large enough. */
  public void publish(OpTime opTime) {
    if (Invariant.THOROUGH && isEarlier(opTime, published)) {
      throw PUBLISHED_RISES.violated("%s after %s", opTime, published);
    }
    // first, because a reader that sees an entry must see it counted
    counters.publish();
    published = opTime;
    counters.call();
    if (active.heapBytes() >= room.memtableBytes()) {
      seal();
    }
  }

  /**
   * Like {@link #seal}, so that the flush reaches the newest entry even if that has changed
   * nothing.
   */
  public void sealThroughPublished() {
    if (published.isAfter(lastPut)) {
      // a layer has to hold something, and no session has this key
      put(Tables.SESSIONS, new byte[1], published, null);
    }
    seal();
  }

  /** Sets what puts the versions that the lane has held back, so that a flush has them too. */
  public void beforeSeal(Runnable putAll) {
    beforeSeal = putAll;
  }

  /** The optime for a version that no entry of the log stands for; lane only. */
  public OpTime newest() {
    return isEarlier(lastPut, published) ? published : lastPut;
  }

  /** Seals the active memtable between two entries, so that it can be flushed; lane only. */
  public void seal() {
    if (!closed) {
      beforeSeal.run();
      sealActive();
    }
  }

  private synchronized void sealActive() {
    if (closed || active.tables().isEmpty()) {
      return;
    }
    Map<Integer, CollectionTotals> changed = new TreeMap<>();
    for (int table : active.countedTables()) {
      changed.put(table, totals(table));
    }
    active.seal();
    sealed.add(new SealedLayer(active, lastPut, active.tables(), changed, droppedInActive));
    droppedInActive = new ArrayList<>();
    active = new Memtable(lastPut.timestamp(), pool);
    renewView();
  }

  /** Whether a record changed after that timestamp; true if that is no longer known. */
  public boolean recordChangedSince(int table, long recordId, long timestamp) {
    return prefixChangedSince(table, Tables.recordKey(recordId), timestamp);
  }

  /**
   * Whether a key with that prefix changed after that timestamp; true if that is no longer known.
   */
  public boolean prefixChangedSince(int table, byte[] prefix, long timestamp) {
    return view.prefixChangedSince(table, prefix, timestamp);
  }

  // ---- maintenance ----

  /** Outdates all views, so that nothing that they read is cached any more. */
  synchronized void nextState() {
    state = state + 1;
  }

  /**
   * Replaces the view by one over the stable store as flushed up to that entry; under the lock.
   *
   * @return the old view, which the caller has to release
   */
  View viewAfterFlush(OpTime flushed) {
    usage.countFlush();
    View before = view;
    view = new View(sealed.withActive(active), shareStableStore(flushed), views);
    return before;
  }

  /** Replaces the view after the layers have changed; under the lock. */
  void renewView() {
    replaceView(view.sharedBase());
  }

  /** Replaces the view after something has been dropped from the stable store. */
  synchronized void renewBase() {
    replaceView(shareStableStore(stableStore.flushed()));
  }

  private void replaceView(View.SharedBase sharedBase) {
    View before = view;
    view = new View(sealed.withActive(active), sharedBase, views);
    before.release();
  }

  /** Whether no snapshot is open; drops the history to find out. */
  public synchronized boolean isUnused() {
    history.clear().forEach(View::release);
    return views.get() == 1 && view.isHeldOnce();
  }

  /** Fails if a snapshot is open, or a view has outlived the store; see {@link LeakDetector}. */
  public void checkNoLeaks() {
    leakDetector.check(closed ? views.get() : 0);
  }

  /** Closes the stable store and the spill store. Snapshots must be closed before. */
  @Override
  public void close() {
    close(Runnable::run);
  }

  /** The same while the lane may be in a put; it releases the active memtable itself afterwards. */
  public void close(Executor lane) {
    Runnable release = () -> {};
    synchronized (this) {
      if (!closed) {
        closed = true;
        active.retain();
        release = active::release;
        history.clear().forEach(View::release);
        view.release();
        // takes what the lane still has queued
        active = new Memtable(lastPut.timestamp());
      }
    }
    lane.execute(release);
    cache.clear();
    spillStore.close();
    stableStore.close();
  }
}
