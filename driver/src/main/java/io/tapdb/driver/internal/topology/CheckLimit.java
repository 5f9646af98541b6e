// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.tapdb.proto.silence.Silence;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Gives up a {@code hello} whose answer is overdue, but not while bytes arrive: it or its answer
 * may be waiting behind a long message. Confined to the timer's thread.
 */
final class CheckLimit {
  /** Less than lies between keepalive pings, whose answers say nothing about the server's state. */
  private static final long MAX_GAP_MILLIS = 10_000;

  private final ScheduledExecutorService timer;
  private final Silence silence;
  private final long gapNanos;
  private final Future<?> check;
  private final long askedNanos = System.nanoTime();
  private Future<?> look;

  private CheckLimit(
      ScheduledExecutorService timer, Silence silence, long gapMillis, Future<?> check) {
    this.timer = timer;
    this.silence = silence;
    this.gapNanos = TimeUnit.MILLISECONDS.toNanos(Math.min(gapMillis, MAX_GAP_MILLIS));
    this.check = check;
  }

  /**
   * Cancels a check once {@code dueMillis} have passed and no byte has come for {@code gapMillis}.
   */
  static CheckLimit start(
      ScheduledExecutorService timer,
      Silence silence,
      long dueMillis,
      long gapMillis,
      Future<?> check) {
    CheckLimit limit = new CheckLimit(timer, silence, gapMillis, check);
    limit.look = timer.schedule(limit::look, dueMillis, TimeUnit.MILLISECONDS);
    return limit;
  }

  private void look() {
    long left = silence.leftNanos(askedNanos, gapNanos);
    if (left > 0) {
      look = timer.schedule(this::look, left, TimeUnit.NANOSECONDS);
    } else {
      check.cancel(true);
    }
  }

  /** Ends the watch, because the check has ended. */
  void end() {
    look.cancel(false);
  }
}
