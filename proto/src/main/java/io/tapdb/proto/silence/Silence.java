// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.silence;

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
}
