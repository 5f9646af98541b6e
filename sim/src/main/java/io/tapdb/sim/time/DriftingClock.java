// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.time;

import io.tapdb.replica.port.NodeClock;

/**
 * A machine's clock: it runs too fast or too slow, and its wall clock is sometimes set forward or
 * back. Only {@link #nanos} never goes back.
 */
public final class DriftingClock implements NodeClock {
  private final Timeline timeline;
  private double rate = 1;
  private long rateSinceMicros;
  private double micros;
  private long wallOffsetMillis;
  private long maxErrorMillis;

  /** A correct clock. */
  public DriftingClock(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Changes the speed of the clock, relative to virtual time. */
  public void rate(double newRate) {
    maxErrorMillis = maxErrorMillis();
    micros = localMicros();
    rateSinceMicros = timeline.now();
    rate = newRate;
  }

  /** Sets the wall clock forward, or back. */
  public void step(long byMillis) {
    maxErrorMillis = maxErrorMillis();
    wallOffsetMillis += byMillis;
  }

  /** Corrects the wall clock. */
  public void correct() {
    maxErrorMillis = maxErrorMillis();
    wallOffsetMillis = timeline.millis() - (long) (localMicros() / 1000);
  }

  /** The most by which the wall clock has ever been wrong, in either direction. */
  public long maxErrorMillis() {
    long error = wallOffsetMillis + (long) (localMicros() / 1000) - timeline.millis();
    return Math.max(maxErrorMillis, Math.abs(error));
  }

  /** The virtual time that passes while this clock advances by that many milliseconds. */
  public long realMicros(long localMillis) {
    return Math.max(0, (long) Math.ceil(localMillis * 1000 / rate));
  }

  private double localMicros() {
    return micros + (timeline.now() - rateSinceMicros) * rate;
  }

  @Override
  public long millis() {
    return timeline.startDate()
        + timeline.skippedMillis()
        + wallOffsetMillis
        + (long) (localMicros() / 1000);
  }

  @Override
  public long nanos() {
    return (long) (localMicros() * 1000);
  }
}
