// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.engine.EngineMaintenance;
import io.tapdb.engine.store.Footprint;
import io.tapdb.replica.port.NodeMemory;

/**
 * The accounts of the store, which follow it periodically so that reads and writes count nothing.
 *
 * <p>The limits of all accounts on the heap add up to more than the heap. The record cache is what
 * yields: it gets what the others leave of five eighths, which fit into an old generation of two
 * thirds. One thread at a time uses this.
 */
public final class StoreAccounts {
  /** The cache is resized in steps of this fraction of the heap, and keeps at least one. */
  private static final int STEPS = 64;

  private final NodeMemory memory;
  private final long heapBytes;
  private final Reservation versions;
  private final Reservation recordCache;
  private final Reservation collectionsInMemory;
  private final Reservation blockCache;

  /** Adds the accounts, with the limits of that engine, which those after a rollback share. */
  public StoreAccounts(NodeMemory memory, long heapBytes, EngineMaintenance engine) {
    this.memory = memory;
    this.heapBytes = heapBytes;
    MemoryAccount node = memory.node();
    this.versions = node.child("versions", engine.versions().maxBytes()).open();
    this.recordCache = node.child("recordCache", engine.recordCache().maxBytes()).open();
    this.collectionsInMemory =
        node.child("collectionsInMemory", engine.tablesOnHeap().maxBytes()).open();
    this.blockCache = node.child("blockCache", engine.offHeap().maxBytes()).open();
  }

  /** Brings the accounts up to date, and resizes the record cache. */
  public void update(EngineMaintenance engine) {
    set(versions, engine.versions());
    set(collectionsInMemory, engine.tablesOnHeap());
    set(blockCache, engine.offHeap());
    long others = memory.node().used() - recordCache.bytes() - blockCache.bytes();
    long step = Math.max(1, heapBytes / STEPS);
    engine.limitRecordCache(Math.max(1, (heapBytes / 8 * 5 - others) / step) * step);
    set(recordCache, engine.recordCache());
  }

  private static void set(Reservation account, Footprint held) {
    long more = held.bytes() - account.bytes();
    if (more > 0) {
      account.growAnyway(more);
    } else {
      account.shrink(-more);
    }
  }
}
