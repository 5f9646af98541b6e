// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.perf.node.FinalValidation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for other processes by asking them again and again, and fails if it takes too long. */
final class Waiting {
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Benchmarks measure how long they wait; tests leave the CPU to the processes instead. */
  private static final long LOOK_NANOS = FinalValidation.isWanted() ? 25_000_000 : 5_000_000;

  private Waiting() {}

  static void until(String what, Duration timeout, BooleanSupplier condition) {
    long end = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException("timed out waiting for " + what);
      }
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  /** The first answer that is good enough. */
  static <T> T value(String what, Supplier<T> question, Predicate<T> isGood) {
    AtomicReference<T> answer = new AtomicReference<>();
    until(what, TIMEOUT, () -> isGood.test(answer.updateAndGet(last -> question.get())));
    return answer.get();
  }
}
