// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.MongoException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Requests that go on in the background while something happens to the servers. */
final class Traffic implements AutoCloseable {
  private static final int PACED_THREADS = 32;
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final long PATIENCE_NANOS = 60 * SECOND_NANOS;

  private final Recorder latencies = new Recorder(3);
  private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
  private final Runnable request;
  private final LongUnaryOperator dueAt;
  private final List<Thread> threads;
  private volatile boolean closed;

  private Traffic(int count, Runnable request, LongUnaryOperator dueAt) {
    this.request = request;
    this.dueAt = dueAt;
    threads =
        IntStream.range(0, count)
            .mapToObj(first -> Thread.ofPlatform().daemon().start(() -> send(first, count)))
            .toList();
  }

  /** Threads that each send one request after another. */
  static Traffic unpaced(int threads, Runnable request) {
    return new Traffic(threads, request, number -> System.nanoTime());
  }

  /** A constant rate. A latency counts from the moment at which its request was due. */
  static Traffic paced(int perSecond, Runnable request) {
    long begun = System.nanoTime();
    return new Traffic(PACED_THREADS, request, number -> begun + number * SECOND_NANOS / perSecond);
  }

  /** Sends a request again for as long as the servers refuse it, as an application would. */
  static void insist(Runnable request) {
    long begun = System.nanoTime();
    while (true) {
      try {
        request.run();
        return;
      } catch (MongoException refused) {
        if (System.nanoTime() - begun > PATIENCE_NANOS) {
          throw refused;
        }
      }
    }
  }

  /** Waits for so many seconds. */
  static void pause(double seconds) {
    pauseUntil(System.nanoTime() + Math.round(seconds * SECOND_NANOS));
  }

  static void pauseUntil(long nanos) {
    while (nanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(nanos - System.nanoTime());
    }
  }

  private void send(int first, int step) {
    try {
      for (long number = first; !closed; number += step) {
        long due = dueAt.applyAsLong(number);
        pauseUntil(due);
        insist(request);
        latencies.recordValue(System.nanoTime() - due);
      }
    } catch (RuntimeException failed) {
      failure.compareAndSet(null, failed);
    }
  }

  /** The latencies, in nanoseconds, of the requests that end while a task runs. */
  Histogram during(Meter.Task task) throws IOException {
    latencies.reset();
    task.run();
    return latencies.getIntervalHistogram();
  }

  /** Waits for the requests that are under way, and fails if one has failed for good. */
  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    if (failure.get() != null) {
      throw new IllegalStateException("a request failed", failure.get());
    }
  }
}
