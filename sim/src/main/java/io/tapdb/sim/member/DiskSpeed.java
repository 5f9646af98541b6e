// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import java.util.random.RandomGenerator;

/** How long a disk takes to sync. */
public final class DiskSpeed {
  private static final long MIN_MICROS = 100;
  private static final long QUICK_MICROS = 1500;
  private static final long SLOW_MICROS = 900_000;

  private long maxMicros = QUICK_MICROS;
  private boolean stalled;
  private boolean indexerHeld;

  /** Makes the disk slow, or fast again. */
  public void slow(boolean isSlow) {
    maxMicros = isSlow ? SLOW_MICROS : QUICK_MICROS;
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

  void atMost(long micros) {
    maxMicros = micros;
  }

  long micros(RandomGenerator random) {
    return random.nextLong(MIN_MICROS, maxMicros);
  }
}
