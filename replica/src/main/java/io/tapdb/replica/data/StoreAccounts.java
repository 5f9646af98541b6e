// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.engine.EngineMaintenance;
import io.tapdb.replica.port.NodeMemory;

/**
 * The accounts of the store, which follow it periodically so that reads and writes count nothing.
 *
 * <p>All accounts on a heap of 427 MiB or more stay within seven eighths of it, though their limits
 * add up to more. The record cache yields first: it gets what the others leave of five eighths,
 * which fit into an old generation of two thirds. Clients yield next, since what is logged cannot
 * be refused: what the store and the catalog hold beyond seven sixteenths is taken from their
 * share. One thread at a time uses this.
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
  private final Reservation lent;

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
    this.lent = memory.clients().child("lentToStore", heapBytes / 4).open();
  }

  /** Brings the accounts up to date, and resizes the record cache. */
  public void update(EngineMaintenance engine) {
    set(versions, engine.versions().bytes());
    set(collectionsInMemory, engine.tablesOnHeap().bytes());
    set(blockCache, engine.offHeap().bytes());
    long others = memory.node().used() - recordCache.bytes() - blockCache.bytes() - lent.bytes();
    long stored = 0;
    for (MemoryAccount each : memory.node().children()) {
      stored += each == memory.clients() || each == memory.reserve() ? 0 : each.used();
    }
    stored -= recordCache.bytes() + blockCache.bytes();
    set(lent, Math.clamp(stored - heapBytes / 16 * 7, 0, heapBytes / 4));
    long step = Math.max(1, heapBytes / STEPS);
    engine.limitRecordCache(Math.max(1, (heapBytes / 8 * 5 - others) / step) * step);
    set(recordCache, engine.recordCache().bytes());
  }

  private static void set(Reservation account, long bytes) {
    long more = bytes - account.bytes();
    if (more > 0) {
      account.growAnyway(more);
    } else {
      account.shrink(-more);
    }
  }
}
