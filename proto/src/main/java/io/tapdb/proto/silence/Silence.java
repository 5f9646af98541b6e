// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.silence;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How long no byte has moved on a line. A time limit counts only that time, so a transfer that
 * moves is never given up, and one on a dead line is given up after the limit. Thread-safe.
 */
public final class Silence {
  private final LongSupplier nanos;
  private volatile long movedNanos;
  private volatile boolean everMoved;

  /**
   * A line on which nothing has moved yet.
   *
   * @param nanos a monotonic clock, such as {@link System#nanoTime}
   */
  public Silence(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Bytes have moved now. */
  public void moved() {
    movedNanos = nanos.getAsLong();
    everMoved = true;
  }

  /**
   * The time until something that began at {@code begunNanos} is given up, 0 or less when it is
   * over. The limit counts from its beginning or from the last movement, whichever is later.
   */
  public long leftNanos(long begunNanos, long limitNanos) {
    long since = begunNanos;
    if (everMoved) {
      long moved = movedNanos;
      since = moved - begunNanos > 0 ? moved : begunNanos;
    }
    return limitNanos - Math.max(0, nanos.getAsLong() - since);
  }

  /**
   * Gives up a blocking transfer when its limit is over, unless it has ended by then.
   *
   * @param giveUp runs on a shared timer, so it must not block
   */
  public void watch(long begunNanos, long limitNanos, CompletableFuture<?> ended, Runnable giveUp) {
    var unused =
        ended
            .copy()
            .orTimeout(leftNanos(begunNanos, limitNanos), TimeUnit.NANOSECONDS)
            .whenComplete(
                (inTime, late) -> {
                  if (ended.isDone()) {
                    return;
                  }
                  if (leftNanos(begunNanos, limitNanos) > 0) {
                    watch(begunNanos, limitNanos, ended, giveUp);
                  } else {
                    giveUp.run();
                  }
                });
  }
}
