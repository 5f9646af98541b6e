// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.load;

import io.tapdb.harness.load.ThreadLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * An open loop with a constant number of operations per second. Latency counts from the moment an
 * operation was due, so that one slow reply does not hide the ones delayed by it.
 */
public final class PacedLoad {
  private static final int THREADS = 32;
  private static final long HIGHEST_NANOS = 600_000_000_000L;
  private static final long SECOND_NANOS = 1_000_000_000;

  private final int perSecond;
  private final int seconds;
  private final List<Histogram> latencies = new ArrayList<>();

  public PacedLoad(int perSecond, int seconds) {
    this.perSecond = perSecond;
    this.seconds = seconds;
    for (int i = 0; i < seconds; i++) {
      latencies.add(new ConcurrentHistogram(HIGHEST_NANOS, 3));
    }
  }

  /** Runs it and returns the latencies by the second in which the operations were due. */
  public List<Histogram> run(ThreadLoop.Operation operation) throws InterruptedException {
    long begun = System.nanoTime();
    List<Future<?>> running = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < THREADS; i++) {
        int first = i;
        running.add(
            threads.submit(
                () -> {
                  work(operation, begun, first);
                  return null;
                }));
      }
    }
    for (Future<?> each : running) {
      try {
        each.get();
      } catch (ExecutionException failed) {
        throw new IllegalStateException("an operation failed", failed.getCause());
      }
    }
    return latencies;
  }

  private void work(ThreadLoop.Operation operation, long begun, int first) throws Exception {
    for (long i = first; i < (long) perSecond * seconds; i += THREADS) {
      long due = i * SECOND_NANOS / perSecond;
      while (begun + due - System.nanoTime() > 0) {
        LockSupport.parkNanos(begun + due - System.nanoTime());
      }
      operation.run();
      long taken = System.nanoTime() - begun - due;
      latencies.get((int) (due / SECOND_NANOS)).recordValue(Math.min(taken, HIGHEST_NANOS));
    }
  }
}
