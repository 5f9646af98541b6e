// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.io.IOException;
import java.util.Set;

/** A layer written to the spill store; only a filter of its keys stays on the heap. */
final class SpilledLayer implements Layer {
  private static final long HEAP_BYTES = 1024;

  private final SpillStore.Spilled spilled;
  private final Set<Integer> tables;
  private final long startTimestamp;
  private final long lastTimestamp;
  private final long diskBytes;
  private final ReferenceCount references = new ReferenceCount();

  /** Null once it is dropped. */
  private volatile KeyBloomFilter filter;

  /** Writes a sealed memtable to disk. */
  static SpilledLayer of(Memtable memtable, SpillStore scratch) throws IOException {
    LayerVersions versions = new LayerVersions(memtable);
    return new SpilledLayer(scratch.spill(versions), versions.filter(), memtable);
  }

  private SpilledLayer(SpillStore.Spilled spilled, KeyBloomFilter filter, Memtable memtable) {
    this.spilled = spilled;
    this.filter = filter;
    this.tables = Set.copyOf(memtable.tables());
    this.startTimestamp = memtable.startTimestamp();
    this.lastTimestamp = memtable.lastTimestamp();
    this.diskBytes = memtable.heapBytes();
  }

  /** Frees the filter, at the price of a search on disk for every key of its tables. */
  void dropFilter() {
    filter = null;
  }

  @Override
  public boolean mayHave(int table, byte[] key) {
    KeyBloomFilter keys = filter;
    return tables.contains(table) && (keys == null || keys.mayHave(table, key));
  }

  @Override
  public Version find(int table, byte[] key, long readTimestamp) {
    if (!mayHave(table, key)) {
      return null;
    }
    byte[][] found = spilled.find(table, key, readTimestamp);
    // only the value matters to a reader; it was visible at the requested timestamp
    return found == null ? null : new Version(readTimestamp, found[0]);
  }

  @Override
  public Version findRecord(int table, long recordId, long readTimestamp) {
    return find(table, Tables.recordKey(recordId), readTimestamp);
  }

  @Override
  public EntryCursor cursor(int table, KeyRange range, boolean reverse, long readTimestamp) {
    return tables.contains(table) ? spilled.cursor(table, range, reverse, readTimestamp) : null;
  }

  @Override
  public long startTimestamp() {
    return startTimestamp;
  }

  @Override
  public long lastTimestamp() {
    return lastTimestamp;
  }

  @Override
  public long heapBytes() {
    KeyBloomFilter keys = filter;
    return HEAP_BYTES + (keys == null ? 0 : keys.heapBytes());
  }

  @Override
  public long diskBytes() {
    return diskBytes;
  }

  @Override
  public boolean isInMemory() {
    return false;
  }

  @Override
  public void retain() {
    references.retain();
  }

  @Override
  public void release() {
    if (references.release()) {
      spilled.close();
    }
  }

  @Override
  public boolean isReleased() {
    return references.isFreed();
  }
}
