// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import java.util.random.RandomGenerator;

/** How long the work of a host takes: syncs, copies, and waits for a processor. */
public final class DiskSpeed {
  private static final long MIN_MICROS = 100;
  private static final long QUICK_MICROS = 1500;
  private static final long SLOW_MICROS = 900_000;
  private static final long QUOTA_MICROS = 20_000;

  private long maxMicros = QUICK_MICROS;
  private boolean stalled;
  private boolean indexerHeld;
  private long throttleMicros;
  private long copyMillis;
  private long delayMicros;

  /** Makes the disk slow, or fast again. */
  public void slow(boolean isSlow) {
    maxMicros = isSlow ? SLOW_MICROS : QUICK_MICROS;
  }

  /** Makes each sync and flush take that much longer. */
  public void delay(long millis) {
    delayMicros = millis * 1000;
  }

  /** Blocks all syncs, or lets them continue. */
  public void stall(boolean isStalled) {
    stalled = isStalled;
  }

  boolean isStalled() {
    return stalled;
  }

  /** Makes the indexer of search indexes wait, as a large collection would, or lets it go on. */
  public void holdIndexer(boolean isHeld) {
    indexerHeld = isHeld;
  }

  boolean isIndexerHeld() {
    return indexerHeld;
  }

  /** Lets threads run only at the start of each period, as a small CPU quota does; 0 ends that. */
  public void throttle(long periodMillis) {
    throttleMicros = periodMillis * 1000;
  }

  /** How long a thread that becomes runnable at that time waits for its quota. */
  long throttledMicros(long atMicros) {
    long inPeriod = throttleMicros == 0 ? 0 : atMicros % throttleMicros;
    return inPeriod < QUOTA_MICROS ? 0 : throttleMicros - inPeriod;
  }

  /** Makes each copy of a store take that much longer, as a large store would. */
  public void delayCopies(long millis) {
    copyMillis = millis;
  }

  long copyMillis() {
    return copyMillis;
  }

  void atMost(long micros) {
    maxMicros = micros;
  }

  long micros(RandomGenerator random) {
    return delayMicros + random.nextLong(MIN_MICROS, maxMicros);
  }
}
