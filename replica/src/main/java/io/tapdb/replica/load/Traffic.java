// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

import io.tapdb.replica.slow.Delayed;
import java.util.List;

/**
 * The reads or the writes of the last few measurements.
 *
 * @param requests how many there were, the slow ones included
 * @param slow those that were slow, or are so already
 * @param slowMeasurements how many of the measurements have found a slow one
 */
record Traffic(long requests, Delayed slow, int slowMeasurements) {
  static final Traffic NONE = new Traffic(0, Delayed.NONE, 0);

  /** Fewer are the matter of the slow query log. */
  private static final int MIN_SLOW = 3;

  /** With so many, the 95th percentile is slow. */
  private static final int MIN_SLOW_PERCENT = 5;

  /** One hiccup, such as an election, can fall into two. */
  private static final int MIN_SLOW_MEASUREMENTS = 3;

  /**
   * What one measurement has found.
   *
   * @param ended how many requests have ended since the one before
   * @param slow the slow ones among them
   * @param waiting those in progress that are slow already
   */
  record Measurement(long ended, Delayed slow, Delayed waiting) {}

  /** Sums measurements, the oldest first. What waited earlier has ended since, or waits still. */
  static Traffic of(List<Measurement> measurements) {
    long ended = 0;
    Delayed slow = Delayed.NONE;
    Delayed waiting = Delayed.NONE;
    int slowMeasurements = 0;
    for (Measurement each : measurements) {
      ended += each.ended();
      slow = slow.plus(each.slow());
      waiting = each.waiting();
      slowMeasurements += each.slow().count() + waiting.count() > 0 ? 1 : 0;
    }
    long requests = Math.max(ended, slow.count()) + waiting.count();
    return new Traffic(requests, slow.beside(waiting), slowMeasurements);
  }

  boolean isSlow() {
    return slow.count() >= MIN_SLOW
        && 100 * slow.count() >= MIN_SLOW_PERCENT * requests
        && slowMeasurements >= MIN_SLOW_MEASUREMENTS;
  }
}
