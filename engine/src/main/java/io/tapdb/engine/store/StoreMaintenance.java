// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.invariant.Invariant;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Frees the memory of a {@link VersionStore}: flushes sealed layers that are stable, spills those
 * that have to wait or that snapshots keep, trims the history, and empties dropped tables.
 *
 * <p><b>Threads.</b> One thread at a time calls {@link #maintain}. The sealed layers and the
 * history are guarded by the store's lock, which is not held while a layer is written.
 *
 * <p><b>A flush</b> takes the oldest sealed layer once everything in it is stable, in this order:
 *
 * <ol>
 *   <li>the layer's entries and its last optime are written atomically and durably to the stable
 *       store;
 *   <li>the number of the state is incremented: from now on nothing read before is cached;
 *   <li>the layer's changes are applied to the cached pages, which get the layer's last timestamp;
 *   <li>a view without the layer, over the new state, replaces the old one.
 * </ol>
 *
 * Until the last step readers find the layer's keys in the layer, so they do not look them up in
 * the cache; after it the cache is current. A reader ignores pages with a later timestamp than its
 * own. So a cached value is never too old or too new.
 */
public final class StoreMaintenance {
  private static final Invariant FLUSHES_ONLY_STABLE =
      new Invariant("only stable data are flushed");
  private static final Invariant FLUSHED_RISES =
      new Invariant("the flushed timestamp never falls and skips no layer");

  /** Stepping over so many long runs of removed entries costs about as much as a small flush. */
  private static final int RUNS_PER_FLUSH = 128;

  /** So many records that a scan of columns reads from the layers count as one such run. */
  private static final int RECORDS_PER_RUN = 4096;

  private final VersionStore store;
  private final StableStore stableStore;
  private final SpillStore spillStore;
  private final SealedLayers sealed;
  private final History history;
  private final PinnedLayers pinned;
  private final Counters counters;
  private final long spillBytes;
  private final DroppedTables droppedTables = new DroppedTables();

  /** What scans have lost to the layers since the last flush, in such records. */
  private final AtomicLong scanLoss = new AtomicLong();

  private final AtomicReference<OpTime> stable;
  private volatile boolean historyRequested;
  private volatile boolean keepsStore;
  private volatile OpTime emptyAt = OpTime.NULL;

  StoreMaintenance(
      VersionStore store,
      StableStore stableStore,
      SpillStore spillStore,
      SealedLayers sealed,
      History history,
      Counters counters,
      StoreSettings settings) {
    this.store = store;
    this.stableStore = stableStore;
    this.spillStore = spillStore;
    this.sealed = sealed;
    this.history = history;
    this.counters = counters;
    this.spillBytes = settings.spillBytes();
    this.pinned = new PinnedLayers(settings, history);
    this.stable = new AtomicReference<>(store.published());
  }

  PinnedLayers pinned() {
    return pinned;
  }

  DroppedTables droppedTables() {
    return droppedTables;
  }

  /**
   * Marks entries up to this one as stable: they can never be rolled back, so they may be flushed.
   * Any thread may call it.
   */
  public void advanceStable(OpTime opTime) {
    if (!isStable(opTime)) {
      stable.accumulateAndGet(opTime, (now, next) -> next.isAfter(now) ? next : now);
    }
  }

  /** Leaves the stable store as it is from now on: layers wait, and are spilled. */
  public void stopFlushes() {
    keepsStore = true;
  }

  /** Ends {@link #stopFlushes}. */
  public void resumeFlushes() {
    keepsStore = false;
  }

  /** Has a stable store without any flush marked as the state at an entry before any data. */
  public void flushEmptyAt(OpTime entry) {
    emptyAt = entry;
  }

  /** The newest entry that can never be rolled back. */
  public OpTime stable() {
    return stable.get();
  }

  /** Whether the stable store has to stay as it is. */
  public boolean keepsStore() {
    return keepsStore;
  }

  /** Whether that entry may be flushed. */
  public boolean isStable(OpTime opTime) {
    return !opTime.isAfter(stable.get());
  }

  /** Whether no layer up to that entry waits for its flush, or is still in it. */
  public boolean hasFlushed(OpTime sealedUpTo) {
    synchronized (store) {
      return sealed.oldest() == null || sealed.oldest().last().isAfter(sealedUpTo);
    }
  }

  /** Called when a scan has stepped over {@link MergedCursor#LONG_RUN} removed entries. */
  void noteLongRun() {
    scanLoss.addAndGet(RECORDS_PER_RUN);
  }

  /** Called when a scan of columns reads so many records from the layers. */
  void noteUnflushedRead(int records) {
    if (records > 0) {
      scanLoss.addAndGet(records);
    }
  }

  /**
   * Whether scans lose so much time to the active memtable that it should be sealed and flushed:
   * the pages of the cache do not have its removed entries, and columns can have its records.
   */
  public boolean slowsScans() {
    if (scanLoss.get() < RUNS_PER_FLUSH * RECORDS_PER_RUN) {
      return false;
    }
    scanLoss.set(0);
    synchronized (store) {
      return sealed.oldest() == null;
    }
  }

  /**
   * Called for each snapshot read, which will open the same state again with {@link
   * KeptStates#openAt}: for a while, history that does not fit into memory is then kept on disk.
   */
  public void historyRequested() {
    historyRequested = true;
  }

  /**
   * Sets how long history is kept for snapshot reads.
   *
   * @param beyondMemory whether what does not fit is kept for {@link PastLayers}
   */
  public void keepHistory(long millis, boolean beyondMemory) {
    synchronized (store) {
      // a stable store in memory has no room for what it has replaced
      history.keepFor(millis, beyondMemory && stableStore.roomBytes() == Long.MAX_VALUE);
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
    synchronized (store) {
      past = history.clear();
    }
    past.forEach(View::release);
    return !past.isEmpty();
  }

  /** Drops the history that nobody has asked for, because it keeps deleted data on disk. */
  public void dropUnusedHistory() {
    List<View> past;
    synchronized (store) {
      past = historyRequested ? List.of() : history.dropUnused();
    }
    past.forEach(View::release);
  }

  private boolean work(long nowMillis) throws IOException {
    SealedLayer oldest;
    History.Past crowding;
    store.pool().trim(nowMillis);
    trimHistory(nowMillis);
    synchronized (store) {
      crowding = history.nextToSpill(store.unflushedBytes());
      oldest = sealed.oldest();
      if (crowding != null) {
        // another thread may drop the history meanwhile
        crowding.layer().retain();
      }
    }
    if (crowding != null) {
      spillAndRelease((Memtable) crowding.layer(), spilled -> history.spilled(crowding, spilled));
      return true;
    }
    if (spillPinned()) {
      return true;
    }
    if (keepsStore) {
      return spillOne();
    }
    if (!emptyAt.equals(OpTime.NULL) && stableStore.flushed().equals(OpTime.NULL)) {
      flushEmpty();
      return true;
    }
    if (oldest != null && isStable(oldest.last())) {
      flush(oldest, nowMillis);
      return true;
    }
    if (droppedTables.empty(stableStore)) {
      // the view would keep their content until the next flush, which may never come
      store.renewBase();
      return true;
    }
    return spillOne();
  }

  /** Comes before a flush, so that writes wait rather than let pinned memtables pile up. */
  private boolean spillPinned() throws IOException {
    synchronized (store) {
      if (pinned.isSettled()) {
        return false;
      }
    }
    long freeBytes = spillStore.freeBytes();
    Memtable oldest;
    synchronized (store) {
      oldest = pinned.review(freeBytes);
      if (oldest == null && pinned.isOverfull()) {
        throw new DiskFullException("there is no room to spill the versions that snapshots keep");
      }
    }
    // its last reader may have ended meanwhile
    if (oldest != null && oldest.tryRetain()) {
      spillAndRelease(oldest, spilled -> {});
    }
    return oldest != null;
  }

  /** Spills a memtable, and has its owner take the new layer under the lock. */
  private void spillAndRelease(Memtable memtable, Consumer<SpilledLayer> replace)
      throws IOException {
    try {
      SpilledLayer spilled = memtable.spill(spillStore);
      synchronized (store) {
        replace.accept(spilled);
        pinned.spilled(memtable);
      }
    } finally {
      memtable.release();
    }
  }

  private void flushEmpty() throws IOException {
    SealedLayer none = new SealedLayer(new Memtable(0), emptyAt, List.of(), Map.of(), List.of());
    try (Snapshot now = store.open();
        FlushEntries entries = new FlushEntries(none, List.of(), now.stable())) {
      stableStore.flush(entries, none.last());
    }
  }

  private void trimHistory(long nowMillis) {
    List<View> dropped;
    synchronized (store) {
      if (historyRequested) {
        historyRequested = false;
        history.noteSnapshotRead(nowMillis);
      }
      // history keeps deleted data on disk, so it is dropped when the stable store has no room
      dropped =
          store.room().inStableStore()
              ? history.trim(nowMillis, store.unflushedBytes() + pinned.memtableBytes())
              : history.clear();
    }
    dropped.forEach(View::release);
  }

  private void flush(SealedLayer oldest, long nowMillis) throws IOException {
    // not the stable store's newest state, which an attempt that failed late may have changed
    try (Snapshot now = store.open();
        FlushEntries entries = new FlushEntries(oldest, droppedTables.emptied(), now.stable())) {
      checkFlush(oldest, now.flushedTimestamp());
      stableStore.flush(entries, oldest.last());
    }
    droppedTables.flushed(oldest.dropped());
    counters.forget(oldest.dropped());
    scanLoss.set(0);
    store.nextState();
    CachedBase.refresh(store.cache(), oldest);
    synchronized (store) {
      sealed.removeOldest();
      View before = store.viewAfterFlush(oldest.last());
      history.add(before.withOnly(oldest.layer()), nowMillis);
      pinned.add(oldest.layer());
      before.release();
    }
    trimHistory(nowMillis);
  }

  private void checkFlush(SealedLayer next, long flushed) {
    if (!isStable(next.last())) {
      throw FLUSHES_ONLY_STABLE.violated("a layer up to %s, with %s stable", next.last(), stable());
    }
    long start = next.layer().startTimestamp();
    long end = next.last().timestamp();
    if (Long.compareUnsigned(start, flushed) > 0 || Long.compareUnsigned(end, flushed) < 0) {
      throw FLUSHED_RISES.violated("a layer from %d to %d, with %d flushed", start, end, flushed);
    }
  }

  private boolean spillOne() throws IOException {
    SealedLayer candidate;
    synchronized (store) {
      candidate = sealed.oldestInMemory();
      if (candidate == null || sealed.heapBytes() <= spillBytes) {
        return false;
      }
      candidate.layer().retain();
    }
    spillAndRelease(
        (Memtable) candidate.layer(),
        spilled -> {
          sealed.replace(candidate, candidate.with(spilled));
          store.renewView();
        });
    return true;
  }
}
