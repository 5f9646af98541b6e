// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.define.ReplicatedIndexBuilds;
import io.tapdb.engine.modify.Validators;
import io.tapdb.engine.query.Aggregations;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.request.IndexBuildListener;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.MemoryTables;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.engine.write.CommitLane;
import io.tapdb.engine.write.FormatGate;
import io.tapdb.engine.write.IndexFilling;
import io.tapdb.engine.write.Journal;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.engine.write.RolledBackWrites;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.Transactions;
import io.tapdb.engine.write.UnfinishedBuild;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The documents of one node, derived from its log, with queries, updates, indexes and DDL.
 *
 * <p>Life cycle: {@link #open}, then {@link #replay} of every logged entry after {@link #flushed},
 * then {@link #finishRecovery}; from then on reads and writes from any thread through {@link
 * #reads}, {@link #writes}, {@link #catalogChanges} and {@link #listings}, while one thread calls
 * {@link EngineMaintenance#maintain}.
 */
public final class Engine implements AutoCloseable {
  /** Budgets for local data. Local writes are flushed immediately or soon, so little is needed. */
  static final StoreSettings LOCAL_STORE = new StoreSettings(1 << 20, 4 << 20, 64 << 20, 0, 0);

  private static final long LOCAL_CACHE_BYTES = 256 << 10;
  private static final long LOCAL_TERM = 0;

  private final EnginePorts ports;
  private final DataSet replicated;
  private final DataSet local;
  private final EngineMaintenance maintenance;
  private final Reads reads;
  private final Writes writes;
  private final Outputs outputs;
  private final CatalogChanges catalogChanges;
  private final IndexBuilds indexBuilds;
  private final Listings listings;
  private final Expiry expiry;
  private final Undo undo;
  private final SessionRecords sessions;
  private final Links links;
  private final MemoryCollections memory;
  private final SystemCollections system;
  private final SearchIndexes search;
  private final ReplicationRole role;
  private final ReplicatedIndexBuilds replicatedBuilds;

  private Engine(
      EnginePorts ports,
      DataSet replicated,
      DataSet local,
      LocalJournal localJournal,
      boolean memoryLost) {
    this.memory = new MemoryCollections(replicated, memoryLost);
    this.ports = ports;
    this.replicated = replicated;
    this.local = local;
    this.search = new SearchIndexes(replicated.store(), replicated.catalogs(), ports.search());
    this.maintenance = new EngineMaintenance(ports, replicated, local, localJournal, search);
    Function<Namespace, DataSet> sets = namespace -> namespace.isLocal() ? local : replicated;
    Queries queries = new Queries(ports.clock(), ports.random(), ports.spills());
    Aggregations aggregations =
        new Aggregations(queries, ports.clock(), ports.random(), ports.spills(), search);
    this.reads = new Reads(sets, queries, aggregations);
    Validators validators = new Validators(queries, replicated.catalogs().newest().maxBytes());
    this.writes = new Writes(sets, queries, aggregations, validators, ports);
    this.outputs =
        new Outputs(sets, replicated, reads, aggregations, writes::context, ports.workers());
    this.indexBuilds = new IndexBuilds(ports.workers());
    this.catalogChanges = new CatalogChanges(sets, queries, indexBuilds, ports);
    this.listings = new Listings(replicated, local, queries, search);
    this.expiry = new Expiry(replicated, local, queries);
    this.undo = new Undo(replicated, catalogChanges, ports);
    this.sessions = new SessionRecords(replicated);
    this.links = new Links(replicated, local, writes);
    this.system = new SystemCollections(replicated, writes);
    this.role =
        new ReplicationRole(replicated, database -> catalogChanges.dropProfile(database, () -> {}));
    this.replicatedBuilds =
        new ReplicatedIndexBuilds(replicated.lane(), replicated.catalogs(), ports.workers());
    replicated.lane().indexFilling(replicatedBuilds);
  }

  /**
   * Opens the stores. Nothing may be read or written before the log has been replayed.
   *
   * @param memory the collections in memory, which a process keeps when it opens its engine again
   * @throws IOException when a store cannot be read
   */
  public static Engine open(EngineSettings settings, EnginePorts ports, MemoryTables memory)
      throws IOException {
    boolean lost = !memory.belongTo(ports.stableStore());
    VersionStore store =
        new VersionStore(
            memory.with(ports.stableStore()), ports.spillStore(), ports.cache(), settings.store());
    DataSet replicated = dataSet(store, ports.journal(), settings, ports);
    replicated.clearUnfinishedIndexes();
    VersionStore localStore =
        new VersionStore(
            ports.localStore(), noScratch(), PageCache.onHeap(LOCAL_CACHE_BYTES), LOCAL_STORE);
    LocalJournal localJournal = new LocalJournal(localStore, ports.clock());
    DataSet local = dataSet(localStore, localJournal, settings, ports);
    local.clearUnfinishedIndexes();
    local.lane().lead(LOCAL_TERM);
    return new Engine(ports, replicated, local, localJournal, lost);
  }

  private static DataSet dataSet(
      VersionStore store, Journal journal, EngineSettings settings, EnginePorts ports) {
    CatalogHistory catalogs;
    try (Snapshot snapshot = store.open()) {
      catalogs = new CatalogHistory(snapshot, settings.catalog());
    }
    CommitLane lane =
        new CommitLane(
            store,
            catalogs,
            journal,
            new CommitLane.Environment(
                ports.clock(),
                ports.workers(),
                ports.processors(),
                ports.onFault(),
                settings.transactions(),
                settings.writes()));
    return new DataSet(store, catalogs, lane, journal, journal instanceof LocalJournal);
  }

  /** Local data are flushed while they are few, so nothing is ever spilled. */
  static SpillStore noScratch() {
    return new SpillStore() {
      @Override
      public Spilled spill(Versions versions) {
        throw new IllegalStateException("local data are never spilled");
      }

      @Override
      public long freeBytes() {
        return 0;
      }

      @Override
      public void close() {}
    };
  }

  /** The newest entry in the stable store: the log is replayed after it. */
  public OpTime flushed() {
    return replicated.store().flushed();
  }

  /** The newest entry visible to readers. */
  public OpTime published() {
    return replicated.store().published();
  }

  /** Applies an entry of the log, in order, in recovery. */
  public void replay(OpTime opTime, byte[] bytes) throws IOException {
    ParsedLogEntry entry = new ParsedLogEntry(opTime, bytes);
    UnfinishedBuild ended = UnfinishedBuild.endedBy(entry);
    if (ended != null) {
      long filledTo = 0;
      while (filledTo != IndexFilling.DONE) {
        filledTo = replicatedBuilds.fill(ended, filledTo);
        maintenance.makeRoom();
      }
    }
    replicated.lane().replay(entry);
  }

  /**
   * Ends recovery, after the whole log has been replayed, and restarts unfinished builds of local
   * indexes.
   *
   * @param builds creates a listener for each of them
   */
  public void finishRecovery(Supplier<IndexBuildListener> builds) {
    memory.recovered();
    indexBuilds.resume(local, builds);
  }

  /**
   * Restarts unfinished index builds on a new primary; secondaries finish theirs when they apply
   * the entry that ends the build.
   *
   * @param builds creates a listener for each of them
   */
  public void resumeBuilds(Supplier<IndexBuildListener> builds) {
    indexBuilds.resume(replicated, builds);
  }

  /** Like {@link #resumeBuilds}, but only if a failed build may have left its indexes behind. */
  public void resumeFailedBuilds(Supplier<IndexBuildListener> builds) {
    if (replicated.builds().takeFailure()) {
      resumeBuilds(builds);
    }
  }

  /** Sets what decides about writes that earlier releases could not apply; at first all pass. */
  public void formatGate(FormatGate gate) {
    replicated.lane().formatGate(gate);
    local.lane().formatGate(gate);
  }

  /** Whether this node writes the replicated data itself or applies another node's log. */
  public ReplicationRole role() {
    return role;
  }

  public Reads reads() {
    return reads;
  }

  public Writes writes() {
    return writes;
  }

  /** Aggregations that write their results. */
  public Outputs outputs() {
    return outputs;
  }

  public Undo undo() {
    return undo;
  }

  /**
   * Begins a transaction, also at a state that has left memory.
   *
   * @throws io.tapdb.document.WouldBlock in that case, if it may only read from memory
   */
  public Transaction begin(Transaction.Start start, boolean memoryOnly) {
    return replicated.begin(start, memoryOnly);
  }

  public CatalogChanges catalogChanges() {
    return catalogChanges;
  }

  /** The databases that are replicated between clusters. */
  public ReplicatedDatabases databases() {
    return new ReplicatedDatabases(replicated, indexBuilds);
  }

  /** The transactions that clients have open on this node. */
  public Transactions transactions() {
    return replicated.lane().transactions();
  }

  /** The records of retryable writes. */
  public SessionRecords sessions() {
    return sessions;
  }

  /** The collections in which the node keeps its users and roles. */
  public SystemCollections system() {
    return system;
  }

  /** The positions and writes of mirrors, sources and other links. */
  public Links links() {
    return links;
  }

  /** The collections whose documents never reach the disk. */
  public MemoryCollections memory() {
    return memory;
  }

  public SearchIndexes search() {
    return search;
  }

  public Expiry expiry() {
    return expiry;
  }

  public Listings listings() {
    return listings;
  }

  /** Flushing, and the room for writes. */
  public EngineMaintenance maintenance() {
    return maintenance;
  }

  /** The stable store of the replicated data, for checkpoints, imports and statistics only. */
  public StableStore stableStore() {
    return ports.stableStore();
  }

  /** The store of the data that are not replicated, for the checkpoint of a backup only. */
  public StableStore localStore() {
    return ports.localStore();
  }

  /** Earlier states of the replicated data. */
  public CommittedStates states() {
    return new CommittedStates(replicated);
  }

  /** The stored images of documents before changes. */
  public StoredImages images() {
    return new StoredImages(replicated, ports.stableStore());
  }

  /** Ends waiting writes whose requests have been killed. */
  public void failKilledWrites() {
    replicated.lane().failKilledWrites();
    local.lane().failKilledWrites();
  }

  /** Refuses writes from now on, before the stores are closed; waiting ones fail. */
  public void stopWrites() {
    search.stop();
    ports.stableStore().prepareClose();
    replicated.lane().close();
    local.lane().close();
  }

  /** Refuses writes and entries from now on, because a store is damaged; reads go on. */
  public void freeze(ErrorCode code) {
    replicated.lane().freeze(code);
    freezeLocal();
  }

  /** The same for the data that are not replicated. */
  public void freezeLocal() {
    local.lane().freeze(ErrorCode.DATA_CORRUPTION_DETECTED);
  }

  /** Whether there are no reads or plans in progress; checked before the stores are closed. */
  public boolean isUnused() {
    return replicated.store().isUnused() && local.store().isUnused();
  }

  /** Fails if a view has leaked; for tests and simulations, when all reads have ended. */
  public void checkNoLeaks() {
    replicated.store().checkNoLeaks();
    local.store().checkNoLeaks();
  }

  /**
   * Reads the documents that a rollback is about to remove or revert, in their current version, and
   * passes them to the sink.
   *
   * @param common the last entry that stays
   */
  public RolledBackWrites.Summary readRolledBack(
      OpTime common, RolledBackWrites.Entries entries, RolledBackWrites.Sink sink)
      throws IOException {
    try (ReadView view = replicated.readView();
        Snapshot before = replicated.store().past().openAt(common.timestamp())) {
      return new RolledBackWrites(view, before, sink).read(entries);
    }
  }

  /** The checkpoints that an earlier process had left open; those of local data are deleted. */
  public List<Checkpoint> leftoverCheckpoints() throws IOException {
    for (Checkpoint each : ports.localStore().leftoverCheckpoints()) {
      each.close();
    }
    return ports.stableStore().leftoverCheckpoints();
  }

  /** Closes the stores; cursors must have been closed before. */
  @Override
  public void close() {
    search.close();
    replicated.close();
    local.close();
  }
}
