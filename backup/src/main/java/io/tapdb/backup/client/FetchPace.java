// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

/**
 * Decides how fast a backup fetches files. From an idle source it keeps several chunks in flight;
 * on a slow network that is near, one fills the line. From a source that takes writes it fetches
 * one at a time and pauses after each, so that the writers keep most of the disk and the
 * processors. If that source is far, a chunk's time is mostly the line's, so the backup keeps to a
 * fixed rate instead.
 */
final class FetchPace {
  private static final int IN_FLIGHT = 4;

  /** On a long line, so many short chunks may be due while they are less than a long one. */
  private static final int SHORT_IN_FLIGHT = 32;

  private static final int FULL_LINE_BYTES = 4 << 20;
  private static final long FAR_NANOS = 10_000_000;

  /** 32 MB a second: about what the pauses leave of a fast network that is near. */
  private static final long FAR_BYTES_PER_MILLI = 32_000;

  private static final int PAUSE_FACTOR = 4;

  /** On a slow network the time of a chunk says little about its cost for the source. */
  private static final long MAX_PAUSE_MILLIS = 150;

  /** Smaller chunks cost the source too little to pause for. */
  private static final int MIN_BYTES = 1 << 20;

  /** Below this rate, further chunks would only wait in a queue. */
  private static final int MIN_BYTES_PER_MILLI = 1500;

  private final boolean fullSpeed;
  private final boolean far;
  private boolean fast;
  private boolean yields;

  /** Nothing is requested until then; null if there has been no pause. */
  private Long resumeNanos;

  /**
   * The pace of one attempt.
   *
   * @param roundTripNanos to the source; 0 if it is not known
   */
  FetchPace(boolean fullSpeed, long roundTripNanos) {
    this.fullSpeed = fullSpeed;
    this.far = roundTripNanos >= FAR_NANOS;
  }

  /** Whether another chunk may be requested while that many, with that many bytes, are due. */
  boolean hasRoom(int chunks, long bytes) {
    if (far) {
      return chunks < IN_FLIGHT || (chunks < SHORT_IN_FLIGHT && bytes < FULL_LINE_BYTES);
    }
    return chunks < (yields ? 1 : IN_FLIGHT) && (fast || bytes < MIN_BYTES);
  }

  /** The milliseconds until the next request. */
  long pauseMillis(long nowNanos) {
    return resumeNanos == null ? 0 : Math.max(0, (resumeNanos - nowNanos) / 1_000_000);
  }

  /** Notes a request. */
  void asked(int bytes, long nowNanos) {
    if (far && yields) {
      long from = resumeNanos == null || nowNanos - resumeNanos > 0 ? nowNanos : resumeNanos;
      resumeNanos = from + bytes * 1_000_000L / FAR_BYTES_PER_MILLI;
    }
  }

  /** Notes a chunk. */
  void arrived(int bytes, long askedNanos, long nowNanos, boolean sourceIsBusy) {
    if (bytes < MIN_BYTES) {
      return;
    }
    long tookNanos = nowNanos - askedNanos;
    fast = tookNanos / 1_000_000 < bytes / MIN_BYTES_PER_MILLI;
    yields = sourceIsBusy && !fullSpeed;
    if (yields && !far) {
      resumeNanos = nowNanos + Math.min(PAUSE_FACTOR * tookNanos, MAX_PAUSE_MILLIS * 1_000_000);
    }
  }
}
