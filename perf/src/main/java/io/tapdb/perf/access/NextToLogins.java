// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.access;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapUri;
import io.tapdb.perf.transaction.Work;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Work during which further clients connect, log in and leave at a constant rate. They share one
 * URI, so their keys are derived only once.
 */
final class NextToLogins implements Work, AutoCloseable {
  private final Work work;
  private final TapUri uri;
  private final long periodNanos;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong logins = new AtomicLong();
  private Future<?> running;
  private long begunNanos;
  private long activeNanos;

  NextToLogins(Work work, TapUri uri, int perMinute) {
    this.work = work;
    this.uri = uri;
    this.periodNanos = TimeUnit.MINUTES.toNanos(1) / perMinute;
    TapClient.connect(uri).close();
  }

  @Override
  public void run() throws Exception {
    work.run();
  }

  @Override
  public void begin() {
    begunNanos = System.nanoTime();
    running = timer.scheduleAtFixedRate(this::logIn, 0, periodNanos, TimeUnit.NANOSECONDS);
  }

  private void logIn() {
    TapClient.connect(uri).close();
    logins.incrementAndGet();
  }

  @Override
  public void end() {
    if (!running.cancel(false)) {
      throw new IllegalStateException("a login failed", running.exceptionNow());
    }
    activeNanos += System.nanoTime() - begunNanos;
  }

  /** The rate of logins that was reached. */
  double perMinute() {
    return (double) logins.get() * TimeUnit.MINUTES.toNanos(1) / activeNanos;
  }

  @Override
  public Duration processorTime() {
    return work.processorTime();
  }

  @Override
  public void close() {
    timer.close();
  }
}
