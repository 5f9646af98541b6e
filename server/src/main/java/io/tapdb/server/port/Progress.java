// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tells a slow client from one that has stopped: that one moves less than 64 KiB in five seconds.
 * Bytes are added on one thread; any may ask.
 */
final class Progress {
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int STEP_BYTES = 64 * 1024;

  private final LongSupplier nanos;
  private int sinceStep;
  private volatile long stepNanos;

  Progress(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Called when the client begins to be waited for. */
  void restart() {
    sinceStep = 0;
    stepNanos = nanos.getAsLong();
  }

  void add(int bytes) {
    sinceStep += bytes;
    if (sinceStep >= STEP_BYTES) {
      restart();
    }
  }

  boolean hasStalled() {
    return hasStalledFor(STALL_NANOS);
  }

  boolean hasStalledFor(long timeoutNanos) {
    return nanos.getAsLong() - stepNanos > timeoutNanos;
  }
}
