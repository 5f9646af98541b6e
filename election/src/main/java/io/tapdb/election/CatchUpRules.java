// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import io.tapdb.election.config.SetTimeouts;

/** Decides how long a new primary tries to fetch the entries that other members have. */
public final class CatchUpRules {
  /** The least time that a catch-up without a limit waits for its next entry. */
  private static final long STALL_MILLIS = 30_000;

  private CatchUpRules() {}

  /**
   * When it gives up. Even without a limit, a source that cannot send its entries must not keep the
   * set from writing. It first gets the time to take over, which would save them. A last resort
   * waits twice as long with that, and so loses them.
   */
  public static long deadline(SetTimeouts timeouts, long begun, long progressedAt) {
    long timeout = timeouts.catchUpTimeoutMillis();
    long takeover = Math.max(STALL_MILLIS, timeouts.catchUpTakeoverDelayMillis());
    long stalled = progressedAt + takeover + timeouts.electionTimeoutMillis();
    return timeout < 0 ? stalled : begun + timeout;
  }
}
