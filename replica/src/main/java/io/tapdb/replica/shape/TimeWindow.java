// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import java.util.concurrent.TimeUnit;

/**
 * A recent time for which the figures of a shape can be told apart, the shortest first. Its start
 * is rounded down to a step, so that a {@link Timeline} needs only one slice for each step.
 */
public enum TimeWindow {
  FIVE_MINUTES("5m", 5, 1),
  HOUR("1h", 60, 10),
  DAY("24h", 24 * 60, 120);

  private static final long NANOS_PER_MINUTE = TimeUnit.MINUTES.toNanos(1);

  private final String label;
  private final int minutes;

  /** A multiple of the step of each shorter window. */
  private final int stepMinutes;

  TimeWindow(String label, int minutes, int stepMinutes) {
    this.label = label;
    this.minutes = minutes;
    this.stepMinutes = stepMinutes;
  }

  /** Its name in requests. */
  public String label() {
    return label;
  }

  /** When it begins, by the node's monotonic clock. */
  public long startNanos(long nowNanos) {
    return firstMinute(minuteOf(nowNanos)) * NANOS_PER_MINUTE;
  }

  static long minuteOf(long nanos) {
    return Math.floorDiv(nanos, NANOS_PER_MINUTE);
  }

  long firstMinute(long nowMinute) {
    return stepOf(nowMinute - minutes);
  }

  /** The first minute of the step that has a minute. */
  long stepOf(long minute) {
    return minute - Math.floorMod(minute, stepMinutes);
  }
}
