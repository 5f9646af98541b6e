// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

/**
 * How long an initial sync waits for a source that does not answer: as long as copying from it has
 * taken so far, because another source might mean starting over, but no longer than the configured
 * limit.
 */
final class SourceOutage {
  private static final long MIN_NANOS = 10_000_000_000L;
  private static final long NOT_OUT = -1;

  private final long begunNanos;
  private final long maxNanos;
  private long sinceNanos = NOT_OUT;
  private long endedNanos;

  /**
   * Creates the state without an outage.
   *
   * @param begunNanos when copying from this source began
   * @param maxNanos the longest wait
   */
  SourceOutage(long begunNanos, long maxNanos) {
    this.begunNanos = begunNanos;
    this.maxNanos = maxNanos;
  }

  /** The source has answered. */
  void ended(long nowNanos) {
    if (sinceNanos != NOT_OUT) {
      endedNanos += nowNanos - sinceNanos;
      sinceNanos = NOT_OUT;
    }
  }

  /** The source has not answered; returns whether that has lasted too long. */
  boolean isTooLong(long nowNanos) {
    if (sinceNanos == NOT_OUT) {
      sinceNanos = nowNanos;
    }
    long worth = Math.max(MIN_NANOS, sinceNanos - begunNanos);
    return nowNanos - sinceNanos >= Math.min(maxNanos, worth);
  }

  /** Duration of the current outage, 0 if there is none. */
  long currentMillis(long nowNanos) {
    return sinceNanos == NOT_OUT ? 0 : (nowNanos - sinceNanos) / 1_000_000;
  }

  /** Total duration of all outages. */
  long totalMillis(long nowNanos) {
    return endedNanos / 1_000_000 + currentMillis(nowNanos);
  }
}
