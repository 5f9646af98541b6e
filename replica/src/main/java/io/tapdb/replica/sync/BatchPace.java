// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

/**
 * Decides when a follower gets another batch while earlier ones are still in flight.
 *
 * <p>A near follower never does: entries gather until it has answered, which saves messages. For a
 * distant one that would add up to a round trip to each write, so it gets several batches in a
 * round trip, evenly spaced. The distance is the fastest recent answer, which a busy machine hardly
 * changes.
 */
final class BatchPace {
  /** So many answers are needed to judge the distance. */
  static final int EVIDENCE = 32;

  /** A follower that has stopped answering gets no more batches than this. */
  static final int MAX_IN_FLIGHT = 16;

  /** The wait for a batch that has to follow an answer. */
  static final long UNTIL_ANSWERED = Long.MAX_VALUE;

  private static final long MILLI = 1_000_000;
  private static final long DISTANT_NANOS = 2 * MILLI;
  private static final int BATCHES_IN_A_TRIP = 8;

  /** A fast answer counts for at least this long. */
  private static final long PERIOD_NANOS = 60_000 * MILLI;

  /** The fastest answer since the previous period began; 0 during the first. */
  private long tripNanos;

  private long fastestOfPeriod = Long.MAX_VALUE;
  private long answersOfPeriod;
  private long periodEndNanos;

  BatchPace(long nowNanos) {
    this.periodEndNanos = nowNanos;
  }

  /** The follower has reported a batch that was sent at that time. */
  void answered(long sentNanos, long nowNanos) {
    fastestOfPeriod = Math.min(fastestOfPeriod, nowNanos - sentNanos);
    tripNanos = Math.min(tripNanos, fastestOfPeriod);
    if (++answersOfPeriod >= EVIDENCE && nowNanos - periodEndNanos >= 0) {
      tripNanos = fastestOfPeriod;
      fastestOfPeriod = Long.MAX_VALUE;
      answersOfPeriod = 0;
      periodEndNanos = nowNanos + PERIOD_NANOS;
    }
  }

  /** The milliseconds until the next batch, after so many of which the last was sent then. */
  long waitMillis(int inFlight, long sentNanos, long nowNanos) {
    if (tripNanos < DISTANT_NANOS || inFlight >= MAX_IN_FLIGHT) {
      return UNTIL_ANSWERED;
    }
    long gapNanos = Math.max(1, tripNanos / BATCHES_IN_A_TRIP / MILLI) * MILLI;
    return Math.max(0, Math.ceilDiv(sentNanos + gapNanos - nowNanos, MILLI));
  }
}
