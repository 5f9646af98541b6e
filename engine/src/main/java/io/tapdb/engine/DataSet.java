// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WouldBlock;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.define.CreateIndexes;
import io.tapdb.engine.define.RunningBuilds;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.store.PastLayers;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.engine.write.CommitLane;
import io.tapdb.engine.write.Journal;
import io.tapdb.engine.write.PastReplay;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.Writer;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A store with its catalog and commit lane. A node has two: for replicated and for local data. */
final class DataSet implements AutoCloseable {
  private static final long REPLAY_CACHE_BYTES = 256 << 10;

  private final VersionStore store;
  private final CatalogHistory catalogs;
  private final CommitLane lane;
  private final Journal journal;
  private final boolean flushedByWrites;
  private final RunningBuilds builds = new RunningBuilds();
  private final PastLayers past;

  /**
   * Creates the parts.
   *
   * @param flushedByWrites whether each write is flushed to disk before the next one, as for local
   *     data
   */
  DataSet(
      VersionStore store,
      CatalogHistory catalogs,
      CommitLane lane,
      Journal journal,
      boolean flushedByWrites) {
    this.store = store;
    this.catalogs = catalogs;
    this.lane = lane;
    this.journal = journal;
    this.flushedByWrites = flushedByWrites;
    this.past =
        new PastLayers(store, () -> PageCache.onHeap(REPLAY_CACHE_BYTES), new PastReplay(journal));
  }

  VersionStore store() {
    return store;
  }

  CatalogHistory catalogs() {
    return catalogs;
  }

  CommitLane lane() {
    return lane;
  }

  /** Begins a transaction, after its state is rebuilt if that has left memory. */
  @SuppressWarnings("try") // the snapshot keeps the state until the transaction holds it
  Transaction begin(Transaction.Start start, boolean memoryOnly) {
    boolean isShed = start.timestamp() != 0 && past.isShed(start.timestamp());
    if (isShed && memoryOnly) {
      throw WouldBlock.INSTANCE;
    }
    try (Snapshot rebuilt = isShed ? past.rebuild(start.timestamp()) : null) {
      return lane.transactions().begin(start);
    }
  }

  /** Takes the writes of a transaction, or those of others if it is null. */
  Writer writer(Transaction transaction) {
    if (transaction == null) {
      return lane;
    }
    checkReplicated();
    return lane.transactions().writer(transaction);
  }

  private void checkReplicated() {
    if (flushedByWrites) {
      throw new TapdbException(
          ErrorCode.OPERATION_NOT_SUPPORTED_IN_TRANSACTION,
          "Cannot use a collection that is not replicated in a transaction.");
    }
  }

  /** The size of the largest write that its log takes. */
  long maxBytesAtOnce() {
    return journal.maxBytesAtOnce();
  }

  /** The largest record id that a collection has given out; 0 if it does not exist. */
  long lastRecordId(Namespace namespace) {
    CollectionEntry collection = catalogs.newest().find(namespace);
    return collection == null ? 0 : store.published(collection.recordTable()).lastRecordId();
  }

  RunningBuilds builds() {
    return builds;
  }

  /** The current data and catalog; to be closed. */
  ReadView readView() {
    return catalogs.readView(store.open());
  }

  /** The data and catalog that a request wants to read; to be closed. */
  ReadView readView(ReadAt at) {
    return readView(at, false);
  }

  /**
   * The same for a request that may have to stay in memory.
   *
   * @throws io.tapdb.document.WouldBlock if it has to, and the catalog of that state is not there
   */
  ReadView readView(ReadAt at, boolean memoryOnly) {
    if (at.transaction() != null) {
      checkReplicated();
      return at.transaction().readView();
    }
    if (at.isNewest() || flushedByWrites) {
      return readView();
    }
    if (at.isPinned()) {
      store.maintenance().historyRequested();
    }
    long timestamp = at.timestamp();
    Snapshot snapshot = at.hasBegun() ? store.past().openAt(timestamp) : store.openNear(timestamp);
    if (snapshot == null && at.isPinned()) {
      if (memoryOnly && past.isShed(timestamp)) {
        throw WouldBlock.INSTANCE;
      }
      snapshot = memoryOnly ? null : past.rebuild(timestamp);
    }
    if (snapshot == null) {
      throw new TapdbException(
          ErrorCode.SNAPSHOT_TOO_OLD,
          "no snapshot is available at "
              + new OpTime(timestamp, 0).seconds()
              + ":"
              + new OpTime(timestamp, 0).increment());
    }
    at.pinTo(snapshot.timestamp());
    return catalogs.readView(memoryOnly ? snapshot.memoryOnly() : snapshot);
  }

  /** Opens a new read view each time. */
  Supplier<ReadView> readViews(ReadAt at) {
    return () -> readView(at);
  }

  /** Index builds interrupted by a restart. */
  List<CreateIndexes.Begun> unfinishedBuilds() {
    List<CreateIndexes.Begun> unfinished = new ArrayList<>();
    for (CollectionEntry collection : catalogs.newest().having(Trait.BUILDING)) {
      int count = collection.indexes().size();
      for (IndexEntry index : collection.indexes()) {
        // one by one, so that an error in one of them does not end the others
        if (index.building()) {
          unfinished.add(
              new CreateIndexes.Begun(
                  count, count, false, collection.uuid(), List.of(index.name()), List.of()));
        }
      }
    }
    return unfinished;
  }

  /** Called when keys have been filled into an index; they are not logged. */
  void filled() {
    if (flushedByWrites) {
      lane.runBetweenWrites(journal::writeCompleted);
    }
  }

  /** The entry that must be durable before a reply may reveal the data that readers see now. */
  OpTime durabilityTarget() {
    return journal.durabilityTarget(store.published());
  }

  /**
   * Empties unfinished indexes that may be incomplete in the stable store: filled keys are not in
   * the log, so these indexes are filled again from the beginning.
   */
  void clearUnfinishedIndexes() throws IOException {
    List<Integer> tables = new ArrayList<>();
    for (CollectionEntry collection : catalogs.newest().having(Trait.BUILDING)) {
      for (IndexEntry index : collection.indexes()) {
        if (index.building()) {
          tables.add(index.table());
        }
      }
    }
    if (!tables.isEmpty()) {
      store.clear(tables);
    }
  }

  @Override
  public void close() {
    lane.close();
    catalogs.close();
    store.close(lane::runBetweenWrites);
  }
}
