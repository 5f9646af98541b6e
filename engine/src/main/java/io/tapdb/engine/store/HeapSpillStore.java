// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** A spill store on the heap, for simulations and tests; it saves no memory. */
public final class HeapSpillStore implements SpillStore {
  private int open;
  private volatile boolean full;

  /** The position of a version; spilled versions must come in this order. */
  private record Place(int table, byte[] key, long timestamp) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int byKey =
          table == other.table
              ? Arrays.compareUnsigned(key, other.key)
              : Integer.compare(table, other.table);
      return byKey == 0 ? Long.compareUnsigned(other.timestamp, timestamp) : byKey;
    }

    @Override
    public String toString() {
      return "table " + table + ", key " + Arrays.toString(key) + ", timestamp " + timestamp;
    }
  }

  /** How many layers have been spilled and not closed. */
  public synchronized int open() {
    return open;
  }

  /** Sets whether it reports that it has no room left. */
  public void full(boolean isFull) {
    full = isFull;
  }

  @Override
  public long freeBytes() {
    return full ? 0 : Long.MAX_VALUE;
  }

  @Override
  public synchronized Spilled spill(Versions versions) {
    Memtable copy = new Memtable(0);
    Deque<Runnable> oldestFirst = new ArrayDeque<>();
    Place before = null;
    while (versions.next()) {
      int table = versions.table();
      byte[] key = versions.key();
      long timestamp = versions.timestamp();
      byte[] value = versions.value();
      Place place = new Place(table, key, timestamp);
      if (before != null && before.compareTo(place) >= 0) {
        throw new IllegalStateException("versions must come in order, each once: " + place);
      }
      before = place;
      oldestFirst.addFirst(() -> copy.put(table, key, timestamp, value));
    }
    oldestFirst.forEach(Runnable::run);
    open++;
    return new OnHeap(copy);
  }

  private final class OnHeap implements Spilled {
    private final Memtable versions;

    OnHeap(Memtable versions) {
      this.versions = versions;
    }

    @Override
    public byte[][] find(int table, byte[] key, long readTimestamp) {
      Version version = versions.find(table, key, readTimestamp);
      return version == null ? null : new byte[][] {version.value};
    }

    @Override
    public EntryCursor cursor(int table, KeyRange range, boolean reverse, long readTimestamp) {
      return versions.cursor(table, range, reverse, readTimestamp);
    }

    @Override
    public void close() {
      synchronized (HeapSpillStore.this) {
        open--;
      }
    }
  }

  @Override
  public void close() {}
}
