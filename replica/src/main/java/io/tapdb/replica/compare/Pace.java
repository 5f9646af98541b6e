// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.compare;

import io.tapdb.replica.parameter.Parameters;

/**
 * When passes begin, and how fast they go.
 *
 * @param intervalSeconds from the beginning of one pass to that of the next; 0 for never
 * @param percent the share of the time that all members together may spend reading
 */
record Pace(long intervalSeconds, long bytesPerSecond, long percent) {
  /** A node that has just started has better things to do, and may not know the newest results. */
  private static final long QUIET_SECONDS = 600;

  private static final int RANGES_PER_SECOND = 8;

  /** The messages of a step, which no member measures. */
  private static final long STEP_NANOS = 500_000;

  /** A step that took long because its process stood still must not hold up the pass for hours. */
  private static final long MAX_REST_MILLIS = 30_000;

  static Pace of(Parameters parameters) {
    return new Pace(
        parameters.comparisonIntervalSecs.get(),
        parameters.comparisonKbPerSec.get() << 10,
        parameters.comparisonTimePercent.get());
  }

  /** Whether a primary that has been up for so long begins a pass, or takes one up. */
  boolean isDue(Pass newest, long nowMillis, long upSeconds) {
    if (upSeconds
        < (intervalSeconds == 0 ? QUIET_SECONDS : Math.min(intervalSeconds, QUIET_SECONDS))) {
      return false;
    }
    // a clock that was far ahead must not end all passes
    return newest.isRunning()
        || (intervalSeconds > 0
            && (newest.number() == 0
                || Math.abs(nowMillis - newest.begun()) / 1000 >= intervalSeconds));
  }

  long rangeBytes() {
    return Math.min(RangeRequest.MAX_BYTES, bytesPerSecond / RANGES_PER_SECOND);
  }

  /** The pause after a step in which all members together have read for so long. */
  long pauseMillis(long bytes, long nanos) {
    long rest = (Math.max(0, nanos) + STEP_NANOS) / percent * (100 - percent) / 1_000_000;
    return Math.max(1, Math.max(bytes * 1000 / bytesPerSecond, Math.min(rest, MAX_REST_MILLIS)));
  }
}
