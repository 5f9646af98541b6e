// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Reservation;
import io.tapdb.engine.catalog.WriteMemory;

/**
 * The memory of writes that another member has made. They must not fail, so it is taken from the
 * reserve whatever the limits, in steps as by {@link PlanMemory}. The owner of the reservation
 * gives it back.
 */
final class AppliedMemory implements WriteMemory {
  /** Ends the work on a document that can be left for later. */
  static final class Enough extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Enough() {
      super(null, null, false, false);
    }
  }

  private final Reservation reserve;
  private final long maxKeyBytes;
  private long maxBytes = Long.MAX_VALUE;
  private long kept;
  private long working;
  private long taken;

  /**
   * Memory that is empty.
   *
   * @param maxKeyBytes for the keys of an index whose build may still fail on the other member
   */
  AppliedMemory(Reservation reserve, long maxKeyBytes) {
    this.reserve = reserve;
    this.maxKeyBytes = maxKeyBytes;
  }

  /** From now on, taking more than that much in all throws {@link Enough}. */
  void stopAt(long bytes) {
    maxBytes = bytes;
  }

  @Override
  public void take(long bytes) {
    working += bytes;
    if (kept + working > maxBytes) {
      throw new Enough();
    }
    charge();
  }

  @Override
  public void keep(long bytes) {
    kept += bytes;
    working = 0;
    charge();
  }

  private void charge() {
    long more = kept + working - taken;
    if (more >= MemoryClaim.STEP_BYTES) {
      reserve.growAnyway(more);
      taken += more;
    }
  }

  @Override
  public long maxKeyBytes() {
    return maxKeyBytes;
  }
}
