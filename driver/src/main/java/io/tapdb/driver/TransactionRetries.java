// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.wire.Refusals;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Decides what {@code withTransaction} does after a failure: run everything again after a pause,
 * repeat the commit, or report the failure.
 *
 * <p>The pauses are those of MongoDB's drivers: random, and on average longer with each attempt.
 */
final class TransactionRetries {
  /** From then on nothing is repeated. */
  private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(120);

  private static final double FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final double LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final double GROWTH = 1.5;

  private final long startNanos;
  private int failures;

  /**
   * What follows a failure.
   *
   * @param report the failure to report, or null to try again
   * @param pauseNanos time to wait before that
   */
  record Next(Throwable report, long pauseNanos) {
    boolean isRetry() {
      return report == null;
    }
  }

  /** Rules for a transaction that starts at this time, by {@link System#nanoTime}. */
  TransactionRetries(long startNanos) {
    this.startNanos = startNanos;
  }

  /**
   * Decides after a failure of the transaction as a whole.
   *
   * @param jitter a random number from 0 to 1
   */
  Next afterFailure(Throwable failure, long nowNanos, double jitter) {
    if (!(cause(failure) instanceof TapException known)
        || !known.hasErrorLabel(TapException.TRANSIENT_TRANSACTION_ERROR)) {
      return new Next(failure, 0);
    }
    double longest = FIRST_PAUSE_NANOS * Math.pow(GROWTH, failures++);
    long pause = (long) (jitter * Math.min(longest, LONGEST_PAUSE_NANOS));
    return nowNanos - startNanos + pause >= LIMIT_NANOS ? tooLate(known) : new Next(null, pause);
  }

  /** Decides after a failed commit whether to repeat only that. */
  Next afterCommit(Throwable failure, long nowNanos) {
    if (!(failure instanceof TapException known)
        || !known.hasErrorLabel(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT)
        || CommitRules.hasExpired(known)
        || cannotBeSent(known)) {
      return new Next(failure, 0);
    }
    return nowNanos - startNanos >= LIMIT_NANOS ? tooLate(known) : new Next(null, 0);
  }

  /** Whether the driver has refused to repeat a commit whose outcome is its cause. */
  private static boolean cannotBeSent(TapException failure) {
    return Refusals.isOwn(failure) && failure.getCause() instanceof TapException;
  }

  private static Next tooLate(TapException last) {
    TapTimeoutException timeout =
        new TapTimeoutException(
            "The transaction did not succeed within "
                + TimeUnit.NANOSECONDS.toSeconds(LIMIT_NANOS)
                + " s; the last failure was: "
                + last.getMessage(),
            last);
    timeout.addErrorLabels(last.errorLabels());
    return new Next(timeout, 0);
  }

  /** The failure itself, without the wrapper that futures put around it. */
  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
