// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.searchindex.SearchFiles;
import io.tapdb.engine.searchindex.SearchSettings;
import io.tapdb.engine.store.HeapSpillStore;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.replica.level.DirectoryMark;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.RollbackFiles;
import io.tapdb.replica.port.StoreFiles;
import io.tapdb.replica.port.UserRequests;
import io.tapdb.replica.sync.HeapRollbackFiles;
import io.tapdb.search.LuceneFiles;
import io.tapdb.search.index.HeapDirectories;
import java.io.IOException;
import java.util.List;

/** The data directory of a host; it outlives the processes that open it. */
final class HostDisks {
  private static final long SEARCH_HEAP_BYTES = 64 << 20;
  private static final long STORE_BYTES = 1 << 20;

  final MemoryDisk log;
  final HeapStableStore base;
  final ReadErrors readErrors = new ReadErrors();
  final RottingStore rotting;
  private final HeapStableStore localBase;
  private final HeapRollbackFiles rollbackFiles = new HeapRollbackFiles();
  final HeapDirectories search = new HeapDirectories();

  /** Records that a fault has damaged the oplog on purpose, so that checks tolerate the damage. */
  boolean logDamaged;

  boolean hasRoomForCopy = true;

  /** The feature level required to read the directory. */
  private int level;

  /** The feature level that oplog and data require, leaving the configuration of the set aside. */
  private int dataLevel;

  HostDisks() {
    this(new MemoryDisk(), new HeapStableStore(), new HeapStableStore());
  }

  private HostDisks(MemoryDisk log, HeapStableStore base, HeapStableStore localBase) {
    this.log = log;
    this.base = base;
    this.localBase = localBase;
    this.rotting = new RottingStore(base, readErrors);
  }

  /** What a snapshot of the volume would have, without search indexes and rollback files. */
  HostDisks snapshot() {
    HostDisks copy = new HostDisks(log.afterPowerLoss(), base.copy(), localBase.copy());
    copy.level = level;
    copy.dataLevel = dataLevel;
    return copy;
  }

  /** The stores, opened by a process that supports feature levels up to this one. */
  StoreFiles stores(int supportedLevel, UserRequests userRequests) {
    return new Stores(new Mark(supportedLevel), userRequests);
  }

  private final class Stores implements StoreFiles {
    private final DirectoryMark mark;
    private final UserRequests userRequests;

    Stores(DirectoryMark mark, UserRequests userRequests) {
      this.mark = mark;
      this.userRequests = userRequests;
    }

    @Override
    public StableStore stableStore() throws IOException {
      return rotting.open();
    }

    @Override
    public StableStoreImport beginImport() {
      return rotting.beginImport();
    }

    @Override
    public StableStore damagedStore() throws IOException {
      return rotting.openDamaged();
    }

    /**
     * Simulated time stands still within an event, so the disk recovers at once instead of being
     * waited for.
     */
    @Override
    public boolean awaitDisk() {
      readErrors.clear();
      return true;
    }

    @Override
    public long storeBytes() {
      return STORE_BYTES;
    }

    @Override
    public long roomForCopy() {
      return hasRoomForCopy ? Long.MAX_VALUE : 0;
    }

    @Override
    public void discardStore() {
      // only arbiters discard their store, which is empty, so only its damage has to go
      rotting.rot(RottingStore.Rot.NONE);
    }

    @Override
    public StableStore localStore() {
      return localBase;
    }

    @Override
    public SpillStore spillStore() {
      return new HeapSpillStore();
    }

    @Override
    public RecordCache cache() {
      // so small that it evicts all the time
      return PageCache.onHeap(64 << 10);
    }

    @Override
    public SearchFiles searchFiles() {
      return new LuceneFiles(search, SEARCH_HEAP_BYTES);
    }

    /** Small bounds and a slow indexer, so that a short run reaches every case. */
    @Override
    public SearchSettings searchSettings(long heapBytes) {
      return new SearchSettings(
          /* overlayRecords= */ 24,
          /* overlayBytes= */ 1 << 20,
          /* heapBytes= */ 4 << 20,
          /* writers= */ 1,
          /* refreshMillis= */ 2500,
          /* commitMillis= */ 4000,
          /* trimRows= */ 20);
    }

    @Override
    public RollbackFiles rollbackFiles() {
      return rollbackFiles;
    }

    @Override
    public UserRequests userRequests() {
      return userRequests;
    }

    @Override
    public DirectoryMark mark() {
      return mark;
    }
  }

  ProcessFacts.Disk usage() {
    long free = hasRoomForCopy ? SimProcess.DISK_BYTES : STORE_BYTES / 2;
    return new ProcessFacts.Disk(
        SimProcess.DISK_BYTES - Math.clamp(log.usableBytes(), 0, free), SimProcess.DISK_BYTES);
  }

  /** The feature level that the directory is marked with. */
  int level() {
    return level;
  }

  /** The documents that rollbacks have saved. */
  List<Doc> rolledBack() {
    return rollbackFiles.files().values().stream().flatMap(List::stream).toList();
  }

  private final class Mark implements DirectoryMark {
    private final int supportedLevel;

    Mark(int supportedLevel) {
      this.supportedLevel = supportedLevel;
    }

    @Override
    public int supported() {
      return supportedLevel;
    }

    @Override
    public int level() {
      return level;
    }

    @Override
    public int data() {
      return dataLevel;
    }

    @Override
    public void set(int newLevel, int newDataLevel) {
      level = newLevel;
      dataLevel = newDataLevel;
    }
  }
}
