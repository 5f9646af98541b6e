// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.access;

import io.tapdb.perf.transaction.Work;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Work during which further clients connect, log in and leave at a constant rate. */
final class NextToLogins implements Work, AutoCloseable {
  /** As many as in ten minutes, so that the node has compiled their code before they count. */
  private static final int WARM_UP_LOGINS = 10_000;

  private final Work work;
  private final WireLogin login;
  private final long periodNanos;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong logins = new AtomicLong();
  private Future<?> running;
  private long begunNanos;
  private long activeNanos;

  NextToLogins(Work work, WireLogin login, int perMinute) {
    this.work = work;
    this.login = login;
    this.periodNanos = TimeUnit.MINUTES.toNanos(1) / perMinute;
    for (int i = 0; i < WARM_UP_LOGINS; i++) {
      login.run();
    }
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
    login.run();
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
  public Duration cpuTime() {
    return work.cpuTime();
  }

  @Override
  public void close() {
    timer.close();
  }
}
