// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica;

import io.tapdb.replica.port.NodeClock;

/** A clock that only advances when a test moves it, or by a step at every reading. */
public final class ManualClock implements NodeClock {
  /** 2042-06-15T15:06:40Z, when a signed comparison of timestamps fails. */
  private static final long START_MILLIS = 2_286_457_600_000L;

  private long millis = START_MILLIS;
  private long nanos;
  private long nanosPerReading;
  private Runnable onReading = () -> {};

  @Override
  public synchronized long millis() {
    return millis;
  }

  @Override
  public synchronized long nanos() {
    nanos += nanosPerReading;
    onReading.run();
    return nanos;
  }

  /** Advances both clocks. */
  public synchronized void advance(long byMillis) {
    millis += byMillis;
    nanos += byMillis * 1_000_000;
  }

  /** Sets the wall clock alone, also back. */
  public synchronized void setDate(long dateMillis) {
    millis = dateMillis;
  }

  /** Advances the clock at every reading, so that loops that wait for a time limit end. */
  public synchronized void passPerReading(long newNanosPerReading) {
    nanosPerReading = newNanosPerReading;
  }

  /** Runs a task whenever somebody reads the remaining time. */
  public synchronized void onReading(Runnable action) {
    onReading = action;
  }
}
