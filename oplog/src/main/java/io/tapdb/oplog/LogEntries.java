// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The entries of an inspected log, oldest first. Belongs to one thread. */
public final class LogEntries {
  private final Deque<SegmentWalk> segments;
  private final long from;
  private int damaged;

  LogEntries(List<SegmentWalk> segments, long from) {
    this.segments = new ArrayDeque<>(segments);
    this.from = from;
  }

  /** Steps to the next entry; false when there is none. */
  public boolean next() throws IOException {
    while (!segments.isEmpty()) {
      SegmentWalk segment = segments.getFirst();
      while (segment.next()) {
        if (Long.compareUnsigned(segment.opTime().timestamp(), from) >= 0) {
          return true;
        }
      }
      damaged += segment.damage().size();
      segments.removeFirst();
    }
    return false;
  }

  public OpTime opTime() {
    return segments.getFirst().opTime();
  }

  /** The entry as BSON. */
  public byte[] entry() throws IOException {
    return segments.getFirst().entry();
  }

  /** How many damaged places were skipped so far. */
  public int damaged() {
    return damaged + (segments.isEmpty() ? 0 : segments.getFirst().damage().size());
  }
}
