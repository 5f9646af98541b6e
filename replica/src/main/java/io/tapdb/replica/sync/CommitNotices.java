// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

/**
 * Decides whether a new commit point is sent to a follower at once, or waits for the next entries.
 *
 * <p>A client that writes one document after another causes a notice for each, and its next entry
 * carries the same news a moment later. So notices wait once that has happened many times in a row.
 * A client that writes and then waits to read from a follower ends the streak, and is delayed only
 * once in that many writes.
 */
final class CommitNotices {
  static final long HOLD_MILLIS = 5;
  static final int STREAK = 64;
  private static final long HOLD_NANOS = HOLD_MILLIS * 1_000_000;

  private int streak;
  private boolean arisen;
  private long arisenNanos;

  /** Whether to hold a notice back; if so, the caller asks again after {@link #HOLD_MILLIS}. */
  boolean holds(long nowNanos) {
    if (!arisen) {
      arisen = true;
      arisenNanos = nowNanos;
    }
    return streak == STREAK && nowNanos - arisenNanos < HOLD_NANOS;
  }

  /** Entries were sent, and the commit point with them. */
  void entriesSent(long nowNanos) {
    if (arisen) {
      streak = nowNanos - arisenNanos < HOLD_NANOS ? Math.min(streak + 1, STREAK) : 0;
      arisen = false;
    }
  }
}
