// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

/**
 * How large the next reply of an origin should be. The next one is asked for and built while it is
 * on the line, which takes several round trips.
 *
 * @param wanted in bytes; 0 for a single round
 * @param least below this many bytes, a reply would have a single round anyway
 */
record ReplyBudget(long wanted, long least) {
  static final ReplyBudget NONE = new ReplyBudget(0, 1);

  private static final int ROUND_TRIPS = 24;

  /** Bounds what is reserved, or fetched in vain, by what the reader has just had. */
  private static final int GROWTH = 4;

  /** A shorter round trip costs less than building a round does. */
  private static final long NEAR_NANOS = 2_000_000;

  /**
   * The budget after a reply.
   *
   * @param tookNanos from its request to its last byte
   * @param maxBytes what memory allows
   */
  static ReplyBudget after(
      long bytes, int rounds, long tookNanos, long roundTripNanos, long maxBytes) {
    if (roundTripNanos < NEAR_NANOS) {
      return NONE;
    }
    double bytesPerNano = (double) bytes / Math.max(1, tookNanos - roundTripNanos);
    long filling = (long) (bytesPerNano * roundTripNanos * ROUND_TRIPS);
    long wanted = Math.min(filling, Math.min(GROWTH * bytes, maxBytes));
    return of(wanted, Math.max(1, 2 * bytes / rounds));
  }

  private static ReplyBudget of(long wanted, long least) {
    return wanted < least ? NONE : new ReplyBudget(wanted, least);
  }

  boolean isNone() {
    return wanted == 0;
  }

  /** What to try if there is no memory for this one. */
  ReplyBudget halved() {
    return of(wanted / 2, least);
  }
}
