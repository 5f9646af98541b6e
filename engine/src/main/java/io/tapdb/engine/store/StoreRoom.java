// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.function.LongSupplier;

/** Decides whether a {@link VersionStore} has room for writes, and when its memtable is full. */
public final class StoreRoom {
  private static final long MIN_MEMTABLE_BYTES = 256 << 10;

  private final StoreSettings settings;
  private final StableStore stableStore;
  private final LongSupplier unflushedBytes;

  StoreRoom(StoreSettings settings, StableStore stableStore, LongSupplier unflushedBytes) {
    this.settings = settings;
    this.stableStore = stableStore;
    this.unflushedBytes = unflushedBytes;
  }

  /** Whether memory allows another write; if not, maintenance has to catch up first. */
  public boolean forWrite() {
    return unflushedBytes.getAsLong() < settings.maxUnflushedBytes();
  }

  /**
   * Like {@link #forWrite}, for a write that leaves the last two memtables to smaller ones. While
   * it is false, something is due to be flushed or spilled.
   */
  public boolean forLargeWrite() {
    long due = settings.spillBytes() + settings.memtableBytes();
    return unflushedBytes.getAsLong()
        < Math.max(due, settings.maxUnflushedBytes() - 2 * settings.memtableBytes());
  }

  /**
   * Like {@link #forWrite}, while a full disk prevents flushing and spilling. Everything must fit
   * into memory again after a restart, which may seal memtables at other entries, so room for one
   * memtable is left free.
   */
  public boolean onFullDisk() {
    return unflushedBytes.getAsLong() < settings.maxUnflushedBytes() - settings.memtableBytes();
  }

  /**
   * Whether the stable store has room for what is pending and more; if not, only deletes should be
   * accepted.
   */
  public boolean inStableStore() {
    long room = stableStore.roomBytes();
    return room == Long.MAX_VALUE || room > unflushedBytes.getAsLong();
  }

  /**
   * The size at which a memtable is sealed. The fuller the stable store, the smaller the memtables:
   * its room is then updated more often.
   */
  long memtableBytes() {
    long share = Math.max(stableStore.roomBytes() / 8, MIN_MEMTABLE_BYTES);
    return Math.min(settings.memtableBytes(), share);
  }
}
