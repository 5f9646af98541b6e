// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Namespace;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.engine.store.Footprint;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Gets the writes of an {@link Engine} from memory into its stable store, and lets further writes
 * wait or fail while there is no room. One thread at a time calls {@link #maintain} or {@link
 * #makeRoom}; the rest is thread-safe.
 */
public final class EngineMaintenance {
  private final EnginePorts ports;
  private final DataSet replicated;
  private final DataSet local;
  private final LocalJournal localJournal;
  private final SearchIndexes search;
  private volatile boolean holdsWrites;

  EngineMaintenance(
      EnginePorts ports,
      DataSet replicated,
      DataSet local,
      LocalJournal localJournal,
      SearchIndexes search) {
    this.search = search;
    this.ports = ports;
    this.replicated = replicated;
    this.local = local;
    this.localJournal = localJournal;
  }

  /** Entries up to this one can never be rolled back, so they may be flushed. */
  public void advanceStable(OpTime opTime) {
    replicated.store().maintenance().advanceStable(opTime);
    replicated.lane().stableAdvanced();
  }

  /** Leaves a damaged stable store as it is from now on. Writes go on, and stay in the oplog. */
  public void stopFlushes() {
    replicated.store().maintenance().stopFlushes();
  }

  /** Ends {@link #stopFlushes}. */
  public void resumeFlushes() {
    replicated.store().maintenance().resumeFlushes();
  }

  /**
   * Lets the stable store, if it is still empty, stand for the state at an entry before any data.
   */
  public void flushEmptyAt(OpTime entry) {
    replicated.store().maintenance().flushEmptyAt(entry);
  }

  /**
   * Flushes, spills or cleans up one unit, if needed.
   *
   * @return whether there may be more to do
   * @throws IOException when the disk is full; nothing is lost, and the call can be retried
   */
  public boolean maintain(long nowMillis) throws IOException {
    if (isShortOfRoom() || replicated.store().maintenance().slowsScans()) {
      // deletes free space, and stop costing time, only once they are flushed
      seal();
    }
    if (localJournal.isBehind()) {
      local.lane().runBetweenWrites(localJournal::catchUp);
    }
    boolean worked = replicated.store().maintenance().maintain(nowMillis);
    replicated.lane().resume();
    search.trim();
    return worked;
  }

  /**
   * Flushes while memory is too full for another write; for recovery, when no thread does that in
   * the background.
   */
  public void makeRoom() throws IOException {
    if (replicated.store().room().forWrite()) {
      return;
    }
    ports.spillStore().useReserve(true);
    try {
      while (!replicated.store().room().forWrite() && maintain(ports.clock().millis())) {
        // each iteration frees a layer
      }
    } finally {
      ports.spillStore().useReserve(false);
    }
  }

  /** Seals the active memtable, so that everything written so far can be flushed. */
  public void seal() {
    replicated.lane().runBetweenWrites(replicated.store()::seal);
    local.lane().runBetweenWrites(localJournal::flushDeferred);
  }

  /** The same for a flush that also has to pass the entries that changed nothing. */
  public void sealThroughPublished() {
    replicated.lane().runBetweenWrites(replicated.store()::sealThroughPublished);
  }

  /**
   * Seals the active memtable and reports its last entry: once that is flushed, the stable store
   * contains everything written so far.
   *
   * @param hold whether to block further commits until {@link #releaseWrites}
   * @param sealed called once, soon, on any thread
   */
  public void seal(boolean hold, Consumer<OpTime> sealed) {
    replicated
        .lane()
        .runBetweenWrites(
            () -> {
              replicated.store().seal();
              if (hold) {
                holdsWrites = true;
                replicated.lane().hold(true);
                local.lane().hold(true);
              }
              local.lane().runBetweenWrites(localJournal::flushDeferred);
              sealed.accept(replicated.store().lastPut());
            });
  }

  /** Resumes writes that were held when the memtable was sealed. */
  public void releaseWrites() {
    holdsWrites = false;
    replicated.lane().hold(false);
    local.lane().hold(false);
  }

  /** Whether writes wait for {@link #releaseWrites}. */
  public boolean holdsWrites() {
    return holdsWrites;
  }

  /** Whether writes, or entries from another member, wait until something is flushed or spilled. */
  public boolean waitsForRoom() {
    return replicated.lane().isStalled();
  }

  /** Resumes writes that waited for room. */
  public void resumeWrites() {
    replicated.lane().resume();
  }

  /** Whether the stable store is so full that only deletes are accepted. */
  public boolean isShortOfRoom() {
    return !replicated.store().room().inStableStore();
  }

  /** Sets whether the disk is full: writes are then refused rather than kept waiting. */
  public void diskFull(boolean full) {
    replicated.lane().diskFull(full);
  }

  /**
   * Sets how long history is kept.
   *
   * @param forSnapshotReads whether clients can ask for it, so that it is kept beyond memory
   */
  public void keepHistory(long millis, boolean forSnapshotReads) {
    replicated.store().maintenance().keepHistory(millis, forSnapshotReads);
  }

  /**
   * Drops the history kept for snapshot reads, when the disk has no room for it.
   *
   * @return whether there was any
   */
  public boolean dropHistory() {
    return replicated.store().maintenance().dropHistory();
  }

  /** The means to give back the disk space of a collection; null if there is no such one. */
  public CollectionCompaction compactionOf(Namespace namespace) {
    DataSet set = namespace.isLocal() ? local : replicated;
    try (ReadView view = set.readView()) {
      CollectionEntry found = view.catalog().find(namespace);
      if (found == null) {
        return null;
      }
      List<Integer> onDisk =
          found.tables().stream().filter(table -> !Tables.isInMemory(table)).toList();
      local.lane().runBetweenWrites(localJournal::flushDeferred);
      return new CollectionCompaction(
          set,
          set == local ? ports.localStore() : ports.stableStore(),
          onDisk,
          () -> search.compact(found));
    }
  }

  /** What unflushed and past versions take of the heap. */
  public Footprint versions() {
    return replicated.store().usage().versions();
  }

  /** What the flushed versions take that only open snapshots keep. */
  public Footprint pinnedVersions() {
    return replicated.store().usage().pinnedVersions().plus(local.store().usage().pinnedVersions());
  }

  /** What collections in memory and the keys of the memory engine take of the heap. */
  public Footprint tablesOnHeap() {
    return replicated.store().usage().tablesOnHeap();
  }

  /** What RocksDB, or the data of the memory engine, take outside the heap. */
  public Footprint offHeap() {
    return ports
        .stableStore()
        .offHeap()
        .plus(ports.localStore().offHeap())
        .plus(ports.spillStore().offHeap());
  }

  public Footprint recordCache() {
    return ports.cache().footprint();
  }

  /** What the record cache takes of the heap to find its pages. */
  public Footprint cacheDirectory() {
    return ports.cache().directoryFootprint();
  }

  /** Empties the record cache. */
  public void clearRecordCache() {
    ports.cache().clear();
  }

  /** Statistics of memory and files, by name. */
  public Map<String, Long> statistics() {
    return replicated.store().usage().statistics();
  }

  /** Statistics of the record cache, by name. */
  public Map<String, Long> cacheStatistics() {
    return ports.cache().statistics();
  }
}
