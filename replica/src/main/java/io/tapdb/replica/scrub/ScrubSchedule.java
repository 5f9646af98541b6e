// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.replica.data.ScrubRecord;

/**
 * Decides when a pass runs, and how fast.
 *
 * @param intervalMillis from the beginning of one pass to that of the next; 0 for no passes but
 *     those that are requested
 */
record ScrubSchedule(long intervalMillis, long bytesPerSecond) {
  static final long NEVER = Long.MAX_VALUE;

  /** A node that has just started has cold caches, and may have to catch up. */
  static final long QUIET_MILLIS = 600_000;

  /** Opening a file costs about as much as reading this. */
  private static final long MIN_STEP_BYTES = 64 << 10;

  /** A scheduled pass works for one part of the time in so many, so it yields to any load. */
  private static final long SHARE = 40;

  /** A step may only seem long, because the process was frozen. */
  private static final long MAX_YIELD_MILLIS = 600_000;

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The time until a pass is to begin or go on; 0 if it is due, or {@link #NEVER}. */
  long waitMillis(ScrubRecord.Passes passes, long nowMillis, long uptimeMillis) {
    if (passes.current() != null && passes.current().requested()) {
      return 0;
    }
    if (intervalMillis == 0) {
      return NEVER;
    }
    long quiet = Math.max(0, Math.min(QUIET_MILLIS, intervalMillis) - uptimeMillis);
    if (passes.current() != null || passes.last() == null) {
      return quiet;
    }
    // a clock that was far ahead must not put the passes off
    long since = Math.abs(nowMillis - passes.last().beganMillis());
    return Math.max(quiet, intervalMillis - since);
  }

  /** The pause after a step that has read that much in that time. */
  long pauseMillis(long bytes, long tookNanos, boolean requested) {
    long forRate =
        Math.ceilDiv(Math.max(bytes, MIN_STEP_BYTES) * 1000, bytesPerSecond)
            - tookNanos / NANOS_PER_MILLI;
    long forOthers = requested ? 0 : Math.ceilDiv(tookNanos * (SHARE - 1), NANOS_PER_MILLI);
    return Math.max(forRate, Math.min(forOthers, MAX_YIELD_MILLIS));
  }
}
