// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.Histogram;

/**
 * A closed loop of blocking threads, as in most benchmarks: each runs one operation after another.
 */
public final class ThreadLoop {
  private static final long HIGHEST_NANOS = 60_000_000_000L;

  /** A counted run whose operations take longer than this on average is given up. */
  private static final long HIGHEST_MILLIS_EACH = 10;

  private final int threads;
  private final ThreadFactory factory;

  /** The repeated operation of a thread. */
  @FunctionalInterface
  public interface Operation {
    void run() throws Exception;
  }

  public ThreadLoop(int threads, ThreadFactory factory) {
    this.threads = threads;
    this.factory = factory;
  }

  /**
   * Runs the operation this many times in total and measures all of them.
   *
   * @throws IllegalStateException if an operation fails
   */
  public LoadResult times(String name, long times, Operation operation)
      throws InterruptedException {
    AtomicLong left = new AtomicLong(times);
    long start = System.nanoTime();
    Histogram latencies =
        run(
            name,
            times * HIGHEST_MILLIS_EACH * 1_000_000,
            (histogram, failure, begun) -> {
              while (failure.get() == null && left.getAndDecrement() > 0) {
                histogram.recordValue(timed(operation));
              }
            });
    return LoadResult.of(name, latencies, (System.nanoTime() - start) / 1e9);
  }

  /**
   * Runs the operation for the given time and measures what has completed by then.
   *
   * @throws IllegalStateException if an operation fails
   */
  public LoadResult during(String name, ClosedLoop.Seconds span, Operation operation)
      throws InterruptedException {
    Histogram latencies =
        run(
            name,
            span.nanos(),
            (histogram, failure, begun) -> {
              long until = begun + span.nanos();
              long end = System.nanoTime();
              while (failure.get() == null && end < until) {
                long taken = timed(operation);
                end = System.nanoTime();
                if (end < until) {
                  histogram.recordValue(taken);
                }
              }
            });
    return LoadResult.of(name, latencies, span.value());
  }

  /**
   * Runs the operation for the given time, but at least once in each thread, and measures until the
   * last one has ended, so that operations may be slow compared with that time.
   *
   * @throws IllegalStateException if an operation fails
   */
  public LoadResult atLeast(String name, ClosedLoop.Seconds span, Operation operation)
      throws InterruptedException {
    AtomicLong longest = new AtomicLong();
    Histogram latencies =
        run(
            name,
            span.nanos(),
            (histogram, failure, begun) -> {
              do {
                histogram.recordValue(timed(operation));
              } while (failure.get() == null && System.nanoTime() - begun < span.nanos());
              longest.accumulateAndGet(System.nanoTime() - begun, Math::max);
            });
    return LoadResult.of(name, latencies, longest.get() / 1e9);
  }

  private static long timed(Operation operation) throws Exception {
    long start = System.nanoTime();
    operation.run();
    return Math.min(System.nanoTime() - start, HIGHEST_NANOS);
  }

  /** The run of one thread. */
  private interface Work {
    void run(Histogram latencies, AtomicReference<Throwable> failure, long begun) throws Exception;
  }

  private Histogram run(String name, long nanos, Work work) throws InterruptedException {
    long latest = System.nanoTime() + nanos + ClosedLoop.TIMEOUT_NANOS;
    AtomicReference<Throwable> failure = new AtomicReference<>();
    List<Histogram> histograms = new ArrayList<>();
    CompletableFuture<Long> begun = new CompletableFuture<>();
    List<Thread> running = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      Histogram histogram = new Histogram(HIGHEST_NANOS, 3);
      histograms.add(histogram);
      running.add(
          factory.newThread(
              () -> {
                try {
                  work.run(histogram, failure, begun.join());
                } catch (Throwable failed) {
                  failure.compareAndSet(null, failed);
                }
              }));
    }
    running.forEach(Thread::start);
    // starting many threads would take a good part of a short turn
    begun.complete(System.nanoTime());
    for (Thread each : running) {
      if (!each.join(Duration.ofNanos(latest - System.nanoTime()))) {
        throw new IllegalStateException(name + " got no answer");
      }
    }
    if (failure.get() != null) {
      throw new IllegalStateException(name + " failed", failure.get());
    }
    Histogram all = new Histogram(HIGHEST_NANOS, 3);
    histograms.forEach(all::add);
    return all;
  }
}
