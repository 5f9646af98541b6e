// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

/** Schedules the heartbeats to one member and their retries. */
final class HeartbeatSchedule {
  /** How often a heartbeat is retried before the member counts as down. */
  private static final int RETRIES = 2;

  /** How long after its timeout a heartbeat counts as failed if no failure was reported. */
  private static final long GRACE_MILLIS = 1000;

  private static final long NOT_IN_FLIGHT = -1;

  private long due;
  private long sent;
  private long begun = NOT_IN_FLIGHT;
  private int tries;

  long sent() {
    return sent;
  }

  /** Makes the next heartbeat due at once, even if one is still in progress. */
  void makeDue() {
    due = Long.MIN_VALUE;
    begun = NOT_IN_FLIGHT;
  }

  boolean isInFlight() {
    return begun != NOT_IN_FLIGHT;
  }

  boolean isDue(long now) {
    return !isInFlight() && due <= now;
  }

  boolean isLost(long now, long timeout) {
    return isInFlight() && now >= begun + timeout + GRACE_MILLIS;
  }

  long wakeUp(long timeout) {
    return isInFlight() ? begun + timeout + GRACE_MILLIS : due;
  }

  /** Records that a heartbeat is sent; returns its timeout. */
  long send(long now, long timeout) {
    sent = now;
    if (!isInFlight()) {
      begun = now;
      tries = 0;
    }
    tries++;
    // a lost message must not use up the whole timeout
    return Math.max(1, Math.min(begun + timeout - now, timeout / (RETRIES + 1)));
  }

  boolean mayTryAgain(long now, long timeout) {
    return isInFlight() && tries <= RETRIES && now < begun + timeout;
  }

  /** Records that the heartbeat was answered or has failed, and schedules the next one. */
  void finished(long now, long interval) {
    begun = NOT_IN_FLIGHT;
    due = Math.max(now, sent) + interval;
  }
}
