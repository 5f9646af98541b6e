// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;

/**
 * A queue of oplog entries of a fixed capacity. It copies them into arrays that it uses again,
 * since an object for each entry would outlive young collections. Not thread-safe.
 */
final class EntryRing {
  /** A longer entry is kept by reference: few of them push each other out. */
  private static final int MAX_COPIED_BYTES = 1 << 20;

  private final long[] timestamps;
  private final long[] terms;
  private final int[] starts;
  private final int[] lengths;
  private final byte[][] referenced;
  private final byte[] copied;
  private int head;
  private int size;
  private int end;
  private long bytes;

  EntryRing(int entries, int bytes) {
    this.timestamps = new long[entries];
    this.terms = new long[entries];
    this.starts = new int[entries];
    this.lengths = new int[entries];
    this.referenced = new byte[entries][];
    this.copied = LargeBuffers.allocate(bytes);
  }

  int size() {
    return size;
  }

  /** The length of all entries. */
  long bytes() {
    return bytes;
  }

  /**
   * This ring, or a larger copy within those limits if it has no room for an entry of that length.
   */
  EntryRing withRoomFor(int length, int maxEntries, long maxBytes) {
    int entries = size < starts.length ? starts.length : Math.min(maxEntries, 4 * size);
    long needed = bytes + length;
    // the collector copies each new array a few times, so only one of them is large
    long grown = needed > MAX_COPIED_BYTES / 4 ? maxBytes : 4 * needed;
    long room = needed <= copied.length ? copied.length : Math.min(maxBytes, grown);
    if (entries == starts.length && room == copied.length) {
      return this;
    }
    EntryRing larger = new EntryRing(room == maxBytes ? maxEntries : entries, (int) room);
    for (int i = 0; i < size; i++) {
      larger.add(get(i));
    }
    return larger;
  }

  /** Adds an entry for which there is room, or any entry to an empty ring. */
  void add(RawEntry entry) {
    int slot = slot(size++);
    int length = entry.bytes().length;
    timestamps[slot] = entry.opTime().timestamp();
    terms[slot] = entry.opTime().term();
    starts[slot] = end;
    lengths[slot] = length;
    bytes += length;
    if (length >= Math.min(MAX_COPIED_BYTES, copied.length)) {
      referenced[slot] = entry.bytes();
      return;
    }
    int first = Math.min(length, copied.length - end);
    System.arraycopy(entry.bytes(), 0, copied, end, first);
    System.arraycopy(entry.bytes(), first, copied, 0, length - first);
    end = (end + length) % copied.length;
  }

  void removeOldest() {
    bytes -= lengths[head];
    referenced[head] = null;
    head = slot(1);
    size--;
  }

  OpTime opTime(int index) {
    return new OpTime(timestamps[slot(index)], terms[slot(index)]);
  }

  int length(int index) {
    return lengths[slot(index)];
  }

  RawEntry get(int index) {
    int slot = slot(index);
    byte[] entry = referenced[slot];
    if (entry == null) {
      entry = LargeBuffers.allocate(lengths[slot]);
      int first = Math.min(entry.length, copied.length - starts[slot]);
      System.arraycopy(copied, starts[slot], entry, 0, first);
      System.arraycopy(copied, 0, entry, first, entry.length - first);
    }
    return new RawEntry(opTime(index), entry);
  }

  private int slot(int index) {
    return (head + index) % starts.length;
  }
}
