// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/** Waits for what other threads or processes bring about, and fails if it takes too long. */
public final class Eventually {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_PAUSE_MILLIS = 25;

  private Eventually() {}

  /** Returns once the condition holds. */
  public static void until(String what, BooleanSupplier condition) {
    awaiting(what).until(condition::getAsBoolean);
  }

  /** The same, where the stack trace says enough about the condition. */
  public static void until(BooleanSupplier condition) {
    until(null, condition);
  }

  /** Returns once the condition holds, with a fixed pause between two looks. */
  public static void until(String what, Duration pollInterval, BooleanSupplier condition) {
    awaiting(what).pollInterval(pollInterval).until(condition::getAsBoolean);
  }

  /** Whether the condition comes to hold in this time, for tests in which it need not. */
  public static boolean holdsWithin(Duration timeout, BooleanSupplier condition) {
    try {
      awaiting(null).atMost(timeout).until(condition::getAsBoolean);
      return true;
    } catch (ConditionTimeoutException timedOut) {
      // this thread may have been held up since its last look
      return condition.getAsBoolean();
    }
  }

  /** Returns once the assertions pass; after the timeout, their last failure is the cause. */
  public static void passes(ThrowingRunnable assertions) {
    awaiting(null).untilAsserted(assertions);
  }

  /** Returns once the assertions pass, with a fixed pause between tries, which may be costly. */
  public static void passes(Duration pollInterval, ThrowingRunnable assertions) {
    awaiting(null).pollInterval(pollInterval).untilAsserted(assertions);
  }

  /** Looks at once, then less and less often, which leaves the CPU to those who are awaited. */
  private static ConditionFactory awaiting(String what) {
    return Awaitility.await(what)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval((count, last) -> Duration.ofMillis(Math.min(count, MAX_PAUSE_MILLIS)))
        .pollInSameThread()
        .dontCatchUncaughtExceptions();
  }
}
