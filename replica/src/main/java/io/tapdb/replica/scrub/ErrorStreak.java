// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.replica.data.DamageRecord;
import java.time.Duration;

/**
 * How long reads have kept failing. Errors that come and go count as one, until a minute is quiet.
 */
final class ErrorStreak {
  private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

  private boolean hasBegun;
  private long firstNanos;
  private long lastNanos;

  /** Notes a failed read, and returns whether the errors have gone on too long to pass. */
  boolean outlastsPatience(long nowNanos) {
    if (!hasBegun || nowNanos - lastNanos > QUIET_NANOS) {
      hasBegun = true;
      firstNanos = nowNanos;
    }
    lastNanos = nowNanos;
    return nowNanos - firstNanos >= DamageRecord.PATIENCE.toNanos();
  }
}
