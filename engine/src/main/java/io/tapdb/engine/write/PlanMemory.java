// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.engine.catalog.WriteMemory;

/**
 * The part of an operation's reservation that the plan of one write holds, from planning until it
 * is committed or planned again. While it grows it is taken in whole steps, and a small write
 * touches no shared counter.
 */
final class PlanMemory implements WriteMemory, AutoCloseable {
  /** Ends planning. It is no {@link TapdbException}, so no task takes it for a document's fault. */
  static final class NoRoom extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final TapdbException refusal;

    /** Whether other plans held a step or more, which they will give back soon. */
    final boolean isDueToPlans;

    NoRoom(TapdbException refusal, boolean isDueToPlans) {
      super(refusal.getMessage(), null, false, false);
      this.refusal = refusal;
      this.isDueToPlans = isDueToPlans;
    }
  }

  /** A finished plan up to this size is free: the limits of requests bound their number. */
  private static final int FREE_BYTES = 16 * 1024;

  private static final String PURPOSE = "the documents and index keys of a write";

  private final Reservation reservation;
  private final WorkMeter work;
  private final long maxKeyBytes;

  /** Such a plan never lacks memory, and frees none for clients. */
  private final boolean inReserve;

  private final WaitingWrites others;
  private long kept;
  private long working;
  private long taken;
  private long assured;

  /** Whether another write may be waiting for the end of this one. */
  private boolean isAwaited;

  PlanMemory(
      Reservation reservation,
      WorkMeter work,
      long maxKeyBytes,
      boolean inReserve,
      WaitingWrites others) {
    this.inReserve = inReserve;
    this.reservation = reservation;
    this.work = work;
    this.maxKeyBytes = maxKeyBytes;
    this.others = others;
  }

  /** Lets the plan take that much without being refused. */
  void assure(long bytes) {
    assured = bytes;
  }

  @Override
  public void take(long bytes) {
    // A stored document has to remain deletable, whatever its keys need. Only one that has got as
    // much as a new document may have goes on beyond the limits, so there are few at a time.
    boolean anyway = working >= maxKeyBytes;
    working += bytes;
    if (kept + working - taken >= MemoryClaim.STEP_BYTES) {
      resize(anyway || kept + working <= assured);
    }
  }

  @Override
  public void keep(long bytes) {
    kept += bytes;
    working = 0;
    resize(true);
  }

  /** Releases what was taken since the last {@link #keep}. */
  void releaseWorkingMemory() {
    keep(0);
  }

  /**
   * Charges the rest of a finished plan, of which thousands may wait for the lane.
   *
   * @param mayWait whether the write may wait for the memory of other plans instead
   */
  void finish(boolean mayWait) {
    releaseWorkingMemory();
    long rest = kept - taken;
    if (rest <= FREE_BYTES) {
      return;
    }
    try {
      take(rest, !mayWait || kept <= assured);
    } catch (NoRoom shortage) {
      if (shortage.isDueToPlans) {
        throw shortage;
      }
      take(rest, true);
    }
  }

  private void resize(boolean anyway) {
    long needed = kept + working;
    long more = needed - needed % MemoryClaim.STEP_BYTES - taken;
    if (more != 0) {
      take(more, anyway);
    }
  }

  private void take(long more, boolean anyway) {
    if (more < 0) {
      reservation.shrink(-more);
    } else if (anyway || inReserve) {
      reservation.growAnyway(more);
    } else {
      grow(more);
    }
    taken += more;
    if (!inReserve) {
      others.addToPlans(more);
      isAwaited = true;
    }
  }

  /**
   * Does not wait on its thread for other plans: they may be parked behind the {@link
   * WriteReservation} of this one, which ends only with this attempt.
   */
  private void grow(long more) {
    boolean wasBesidePlans = isBesidePlans();
    try {
      if (wasBesidePlans) {
        reservation.growAtOnce(more, PURPOSE);
      } else {
        reservation.grow(more, PURPOSE);
      }
    } catch (TapdbException refusal) {
      isAwaited = true;
      throw new NoRoom(refusal, wasBesidePlans || isBesidePlans());
    }
  }

  private boolean isBesidePlans() {
    return others.heldByPlans() - taken >= MemoryClaim.STEP_BYTES;
  }

  @Override
  public long maxKeyBytes() {
    return maxKeyBytes;
  }

  @Override
  public WorkMeter work() {
    return work;
  }

  /** Gives everything back, because the write is planned again. */
  void clear() {
    kept = 0;
    keep(0);
  }

  @Override
  public void close() {
    clear();
    if (isAwaited) {
      isAwaited = false;
      others.wakeNext();
    }
  }
}
