// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.tapdb.proto.silence.Silence;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tells a slow client from one that has stopped: that one moves less than 64 KiB in five seconds.
 * Bytes are added on one thread; any may ask.
 */
final class Progress {
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int STEP_BYTES = 64 * 1024;

  private final Silence silence;
  private final long begunNanos;
  private int sinceStep;

  Progress(LongSupplier nanos) {
    this.silence = new Silence(nanos);
    this.begunNanos = nanos.getAsLong();
  }

  /** Called when the client begins to be waited for. */
  void restart() {
    sinceStep = 0;
    silence.moved();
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
    return silence.leftNanos(begunNanos, timeoutNanos) < 0;
  }
}
