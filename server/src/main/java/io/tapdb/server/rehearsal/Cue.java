// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.rehearsal;

/**
 * Decides when a member rehearses: while it could be elected next, and its set is busy. In a quiet
 * set nobody would notice a cold primary, so there a member spends nothing on it.
 */
final class Cue {
  /** A set is busy if it has so many requests within {@link #BUSY_MILLIS}. */
  static final long BUSY_REQUESTS = 100;

  static final long BUSY_MILLIS = 2000;

  /** A member that lags by more needs its processors for that. */
  static final long MAX_LAG_MILLIS = 2000;

  /** The count from which the requests of the set are measured, and its time. */
  private long markRequests;

  private long markMillis;
  private long busyUntilMillis;

  /**
   * What a member knows at one moment.
   *
   * @param millis from a monotonic clock
   * @param isNextInLine whether it is an electable secondary that knows a primary
   * @param requests of the set that this member has noticed so far
   */
  record Reading(long millis, boolean isNextInLine, long lagMillis, long requests) {}

  Cue(long nowMillis) {
    markMillis = nowMillis;
    busyUntilMillis = nowMillis;
  }

  /** Whether so many requests in that time are the rate of a busy set. */
  static boolean isBusy(long requests, long millis) {
    return requests * BUSY_MILLIS >= BUSY_REQUESTS * millis;
  }

  /** Whether to rehearse now; must be asked several times in {@link #BUSY_MILLIS}. */
  boolean allows(Reading now) {
    boolean hasGrown = now.requests() - markRequests >= BUSY_REQUESTS;
    if (hasGrown) {
      busyUntilMillis = now.millis() + BUSY_MILLIS;
    }
    if (hasGrown || now.millis() - markMillis >= BUSY_MILLIS) {
      markRequests = now.requests();
      markMillis = now.millis();
    }
    return now.isNextInLine()
        && now.lagMillis() <= MAX_LAG_MILLIS
        && now.millis() < busyUntilMillis;
  }
}
