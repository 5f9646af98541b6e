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
 * add up to more. Clients yield, since what is logged cannot be refused: what the store and the
 * catalog hold of the heap beyond seven sixteenths is taken from their share. The two caches are
 * outside the heap. So are the memtables, but they count towards its base size. One thread at a
 * time uses this.
 */
public final class StoreAccounts {
  private final NodeMemory memory;
  private final long heapBytes;
  private final Reservation versions;
  private final Reservation pinnedVersions;
  private final Reservation recordCache;
  private final Reservation cacheDirectory;
  private final Reservation collectionsInMemory;
  private final Reservation blockCache;
  private final Reservation lent;

  /** Adds the accounts, with the limits of that engine, which those after a rollback share. */
  public StoreAccounts(NodeMemory memory, long heapBytes, EngineMaintenance engine) {
    this.memory = memory;
    this.heapBytes = heapBytes;
    MemoryAccount node = memory.node();
    this.versions = node.child("versions", engine.versions().maxBytes()).open();
    this.pinnedVersions = node.child("pinnedVersions", engine.pinnedVersions().maxBytes()).open();
    this.recordCache = node.child("recordCache", engine.recordCache().maxBytes()).open();
    this.cacheDirectory = node.child("cacheDirectory", engine.cacheDirectory().maxBytes()).open();
    this.collectionsInMemory =
        node.child("collectionsInMemory", engine.tablesOnHeap().maxBytes()).open();
    this.blockCache = node.child("blockCache", engine.offHeap().maxBytes()).open();
    this.lent = memory.clients().child("lentToStore", heapBytes / 4).open();
  }

  /** Brings the accounts up to date. */
  public void update(EngineMaintenance engine) {
    set(versions, engine.versions().bytes());
    set(pinnedVersions, engine.pinnedVersions().bytes());
    set(collectionsInMemory, engine.tablesOnHeap().bytes());
    set(blockCache, engine.offHeap().bytes());
    set(recordCache, engine.recordCache().bytes());
    set(cacheDirectory, engine.cacheDirectory().bytes());
    long stored = 0;
    for (MemoryAccount each : memory.node().children()) {
      stored += each == memory.clients() || each == memory.reserve() ? 0 : each.used();
    }
    stored -= recordCache.bytes() + blockCache.bytes();
    set(lent, Math.clamp(stored - heapBytes / 16 * 7, 0, heapBytes / 4));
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
