// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.load;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * A closed loop of asynchronous operations with constant concurrency: each completed operation
 * starts the next. Runs a warm-up first, then measures.
 */
public final class ClosedLoop {
  private static final long HIGHEST_NANOS = 60_000_000_000L;

  /** How long an operation may go on after the end of a loop. */
  static final long TIMEOUT_NANOS = 120_000_000_000L;

  private final int inFlight;
  private final Seconds warmUp;
  private final Seconds measured;

  /** A period of time. */
  public record Seconds(double value) {
    long nanos() {
      return (long) (value * 1e9);
    }
  }

  public ClosedLoop(int inFlight, Seconds warmUp, Seconds measured) {
    this.inFlight = inFlight;
    this.warmUp = warmUp;
    this.measured = measured;
  }

  /** A loop without a warm-up. */
  public static ClosedLoop of(int inFlight, double seconds) {
    return new ClosedLoop(inFlight, new Seconds(0), new Seconds(seconds));
  }

  /**
   * Runs the operation for the given time.
   *
   * @throws IllegalStateException if an operation fails or gets no answer
   */
  public LoadResult run(String name, Supplier<CompletableFuture<?>> operation)
      throws InterruptedException {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    // allocated before the clock starts, because they are large
    List<Histogram> latencies =
        Stream.generate(() -> new Histogram(HIGHEST_NANOS, 3)).limit(inFlight).toList();
    long from = System.nanoTime() + warmUp.nanos();
    long until = from + measured.nanos();
    CountDownLatch ended = new CountDownLatch(inFlight);
    for (Histogram each : latencies) {
      new Lane(operation, each, from, until, failure, ended).go();
    }
    if (!ended.await(until - System.nanoTime() + TIMEOUT_NANOS, TimeUnit.NANOSECONDS)) {
      throw new IllegalStateException(name + " got no answer");
    }
    if (failure.get() != null) {
      throw new IllegalStateException(name + " failed", failure.get());
    }
    Histogram all = new Histogram(HIGHEST_NANOS, 3);
    latencies.forEach(all::add);
    return LoadResult.of(name, all, measured.value());
  }

  /** One slot of the loop, with one running operation at a time. */
  private record Lane(
      Supplier<CompletableFuture<?>> operation,
      Histogram latencies,
      long from,
      long until,
      AtomicReference<Throwable> failure,
      CountDownLatch ended) {
    /**
     * Loops while operations complete immediately; otherwise their completion continues the loop.
     */
    void go() {
      while (true) {
        long start = System.nanoTime();
        if (start >= until || failure.get() != null) {
          ended.countDown();
          return;
        }
        CompletableFuture<?> running = operation.get();
        if (!running.isDone()) {
          var unused =
              running.whenComplete(
                  (result, failed) -> {
                    note(start, failed);
                    go();
                  });
          return;
        }
        note(start, running.isCompletedExceptionally() ? running.exceptionNow() : null);
      }
    }

    private void note(long start, Throwable failed) {
      if (failed != null) {
        failure.compareAndSet(null, failed);
      }
      long now = System.nanoTime();
      if (now >= from && now < until) {
        latencies.recordValue(Math.min(now - start, HIGHEST_NANOS));
      }
    }
  }
}
