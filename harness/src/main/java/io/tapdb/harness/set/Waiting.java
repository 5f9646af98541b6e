// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import io.tapdb.harness.node.FinalValidation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for other processes by asking them again and again, and fails if it takes too long. */
public final class Waiting {
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Benchmarks measure how long they wait; tests leave the CPU to the processes instead. */
  private static final Duration POLL_INTERVAL =
      Duration.ofMillis(FinalValidation.isWanted() ? 25 : 5);

  private Waiting() {}

  static void until(String what, Duration timeout, BooleanSupplier condition) {
    if (!holdsWithin(timeout, POLL_INTERVAL, condition)) {
      throw new IllegalStateException("timed out waiting for " + what);
    }
  }

  /**
   * Whether the condition comes to hold in this time, for callers to whom a timeout is a result.
   */
  public static boolean holdsWithin(
      Duration timeout, Duration pollInterval, BooleanSupplier condition) {
    long end = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        return false;
      }
      LockSupport.parkNanos(pollInterval.toNanos());
    }
    return true;
  }

  /** The first answer that is good enough. */
  static <T> T value(String what, Supplier<T> question, Predicate<T> isGood) {
    AtomicReference<T> answer = new AtomicReference<>();
    until(what, TIMEOUT, () -> isGood.test(answer.updateAndGet(last -> question.get())));
    return answer.get();
  }
}
