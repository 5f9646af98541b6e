// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.oplog.SyncListener;
import io.tapdb.replica.port.NodeClock;
import java.util.ArrayDeque;
import java.util.Deque;

/** Measures how long the disk takes to write and sync the oplog. Thread-safe. */
public final class SyncTimes implements SyncListener {
  /** A shorter sync is no noticeable part of a slow request. */
  private static final long SLOW_NANOS = 10_000_000;

  private static final int SLOW_KEPT = 64;

  /** The syncs that have ended since the start. */
  public record Totals(long count, long nanos) {}

  private record Sync(long beganNanos, long endedNanos) {
    long nanosAfter(long sinceNanos) {
      return Math.min(endedNanos - beganNanos, endedNanos - sinceNanos);
    }
  }

  private final NodeClock clock;

  /** The newest is the first. */
  private final Deque<Sync> slow = new ArrayDeque<>();

  private boolean isSyncing;
  private long beganNanos;
  private long count;
  private long nanos;
  private long longestNanos;

  SyncTimes(NodeClock clock) {
    this.clock = clock;
  }

  @Override
  public synchronized void began() {
    isSyncing = true;
    beganNanos = clock.nanos();
  }

  @Override
  public synchronized void ended(boolean synced) {
    isSyncing = false;
    if (!synced) {
      return;
    }
    long took = clock.nanos() - beganNanos;
    count++;
    nanos += took;
    longestNanos = Math.max(longestNanos, took);
    if (took >= SLOW_NANOS) {
      if (slow.size() == SLOW_KEPT) {
        slow.removeLast();
      }
      slow.addFirst(new Sync(beganNanos, beganNanos + took));
    }
  }

  public synchronized Totals totals() {
    return new Totals(count, nanos);
  }

  /** The longest sync since the last call, including one that has not ended. */
  public synchronized long takeLongestNanos() {
    long longest = Math.max(longestNanos, isSyncing ? clock.nanos() - beganNanos : 0);
    longestNanos = 0;
    return longest;
  }

  /**
   * How long slow syncs have delayed an entry that was appended at that time. It has waited for two
   * at most: the one that was running, and its own.
   */
  public synchronized long delayOfEntry(long appendedNanos) {
    long first = isSyncing ? new Sync(beganNanos, clock.nanos()).nanosAfter(appendedNanos) : 0;
    long second = 0;
    for (Sync each : slow) {
      if (each.endedNanos - appendedNanos <= 0) {
        break;
      }
      second = first;
      first = each.nanosAfter(appendedNanos);
    }
    return first + second;
  }
}
