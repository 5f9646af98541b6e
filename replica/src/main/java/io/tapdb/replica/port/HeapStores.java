// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.engine.store.HeapSpillStore;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.replica.level.DirectoryMark;
import java.util.function.Supplier;

/** Stores in memory, which survive a restart of their node: for simulations and tests. */
public record HeapStores(
    StableStore stableStore,
    StableStore localStore,
    RollbackFiles rollbackFiles,
    DirectoryMark mark,
    Supplier<RecordCache> caches,
    UserRequests userRequests)
    implements StoreFiles {
  private static final long CACHE_BYTES = 8 << 20;

  /** Stores that every version can open. */
  public HeapStores(StableStore stableStore, StableStore localStore, RollbackFiles rollbackFiles) {
    this(
        stableStore,
        localStore,
        rollbackFiles,
        DirectoryMark.NONE,
        () -> PageCache.onHeap(CACHE_BYTES),
        UserRequests.NONE);
  }

  @Override
  public SpillStore spillStore() {
    return new HeapSpillStore();
  }

  @Override
  public RecordCache cache() {
    return caches.get();
  }
}
