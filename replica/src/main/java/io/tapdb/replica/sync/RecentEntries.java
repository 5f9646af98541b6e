// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;

/**
 * The newest entries of the local oplog, kept in memory so that followers get them without a disk
 * read and before they are durable here. A ring buffer of bounded size; older entries are read from
 * the oplog. Thread-safe, but only one thread may add at a time.
 */
final class RecentEntries {
  private static final int FIRST_CAPACITY = 64;

  private final int maxEntries;
  private final long maxBytes;
  private EntryRing ring;

  /** The entry before the oldest one in the buffer. */
  private OpTime before = OpTime.NULL;

  RecentEntries(int maxEntries, long maxBytes) {
    this.maxEntries = maxEntries;
    this.maxBytes = maxBytes;
    this.ring = new EntryRing(Math.min(FIRST_CAPACITY, maxEntries), 0);
  }

  /** Clears the buffer, because the oplog now ends with another entry. */
  synchronized void clear(OpTime last) {
    while (ring.size() > 0) {
      ring.removeOldest();
    }
    before = last;
  }

  /** Adds an entry that was appended to the oplog; its bytes must not change any more. */
  synchronized void add(RawEntry entry) {
    int length = entry.bytes().length;
    while (ring.size() > 0 && (ring.size() == maxEntries || ring.bytes() + length > maxBytes)) {
      before = ring.opTime(0);
      ring.removeOldest();
    }
    ring = ring.withRoomFor(length, maxEntries, maxBytes);
    ring.add(entry);
  }

  /** The newest entry of the oplog. */
  synchronized OpTime last() {
    return ring.size() == 0 ? before : ring.opTime(ring.size() - 1);
  }

  /** Whether that entry is known to be in the oplog; false if it may be further back. */
  synchronized boolean has(OpTime opTime) {
    return indexBehind(opTime) >= 0 && !opTime.equals(OpTime.NULL);
  }

  /** The index of the first entry after that one, -1 if that one is not known here. */
  private int indexBehind(OpTime opTime) {
    if (opTime.equals(before)) {
      return 0;
    }
    int low = 0;
    int high = ring.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      OpTime found = ring.opTime(middle);
      int order = Long.compareUnsigned(found.timestamp(), opTime.timestamp());
      if (order == 0) {
        return found.equals(opTime) ? middle + 1 : -1;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1;
  }

  /**
   * The entries after that one.
   *
   * @param max how many bytes; at least one entry is returned, even if it is larger
   * @return empty if it is the newest, null if it is not known here
   */
  synchronized List<RawEntry> after(OpTime opTime, int count, long max) {
    int from = indexBehind(opTime);
    if (from < 0) {
      return null;
    }
    List<RawEntry> found = new ArrayList<>();
    long taken = 0;
    for (int i = from; i < ring.size() && found.size() < count; i++) {
      taken += ring.length(i);
      if (taken > max && !found.isEmpty()) {
        break;
      }
      found.add(ring.get(i));
    }
    return found;
  }

  /**
   * The position of an entry; if it is no longer in memory, its wall clock time is accurate to a
   * second.
   */
  synchronized Position position(OpTime opTime) {
    int behind = indexBehind(opTime);
    return behind > 0 ? ring.get(behind - 1).position() : RawEntry.roughly(opTime);
  }
}
