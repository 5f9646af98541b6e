// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.load;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Clients that run operations in a closed loop until they are closed, while the caller changes
 * conditions and watches the throughput.
 */
public final class BusyClients implements AutoCloseable {
  /** Number of intervals per second for which throughput is recorded. */
  public static final int SLOTS_PER_SECOND = 10;

  private static final long HIGHEST_NANOS = 600_000_000_000L;
  private static final int SLOTS = 3600 * SLOTS_PER_SECOND;
  private static final long SLOT_NANOS = 1_000_000_000 / SLOTS_PER_SECOND;

  private final ThreadLoop.Operation operation;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final LongAdder done = new LongAdder();
  private final AtomicIntegerArray slots = new AtomicIntegerArray(SLOTS);
  private final Recorder latencies = new Recorder(HIGHEST_NANOS, 3);
  private final AtomicReference<Exception> failure = new AtomicReference<>();
  private final long begun = System.nanoTime();
  private volatile boolean closed;

  /** Starts this many clients. */
  public BusyClients(int count, ThreadLoop.Operation operation) {
    this.operation = operation;
    for (int i = 0; i < count; i++) {
      threads.execute(this::work);
    }
  }

  private void work() {
    while (!closed) {
      long from = System.nanoTime();
      try {
        operation.run();
      } catch (Exception failed) {
        failure.compareAndSet(null, failed);
        return;
      }
      long now = System.nanoTime();
      latencies.recordValue(Math.min(now - from, HIGHEST_NANOS));
      done.increment();
      slots.incrementAndGet((int) Math.min(SLOTS - 1, (now - begun) / SLOT_NANOS));
    }
  }

  /**
   * Number of completed operations.
   *
   * @throws IllegalStateException if an operation has failed, because then a client is missing
   */
  public long done() {
    if (failure.get() != null) {
      throw new IllegalStateException("a client has failed", failure.get());
    }
    return done.sum();
  }

  /** Lets the clients run for this long; ends early only with the exception of {@link #done}. */
  public void runFor(double seconds) {
    long until = System.nanoTime() + (long) (seconds * 1e9);
    for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
      done();
      LockSupport.parkNanos(Math.min(left, SLOT_NANOS));
    }
  }

  /** Lets the clients run for this long; returns the operations per second. */
  public double rate(double seconds) {
    long before = done();
    long from = System.nanoTime();
    runFor(seconds);
    return (done() - before) * 1e9 / (System.nanoTime() - from);
  }

  /** Latencies of the operations completed since the last call. */
  public Histogram newLatencies() {
    return latencies.getIntervalHistogram();
  }

  /** Number of operations completed in each past tenth of a second. */
  public int[] slots() {
    int[] over = new int[(int) Math.min(SLOTS - 1, (System.nanoTime() - begun) / SLOT_NANOS)];
    for (int i = 0; i < over.length; i++) {
      over[i] = slots.get(i);
    }
    return over;
  }

  /** Starts no more operations and waits for the running ones. */
  @Override
  public void close() {
    closed = true;
    threads.close();
  }
}
