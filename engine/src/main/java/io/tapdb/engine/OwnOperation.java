// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.WorkMeter;
import io.tapdb.engine.admission.io.Preemption;

/**
 * One write that the node makes by itself, with the validators and indexes that users have defined.
 * Nobody can kill it, but its work is metered, so that the lane can leave a costly one to a worker.
 */
final class OwnOperation implements Operation {
  private final WorkMeter meter;
  private final Reservation memory;

  /** Its plan is charged to the reserve, and never refused. */
  OwnOperation() {
    this.meter = new WorkMeter(this);
    this.memory = Reservation.UNCOUNTED;
  }

  private OwnOperation(WorkMeter meter, Reservation memory) {
    this.meter = meter;
    this.memory = memory;
  }

  /** The same work, for the part of it that a user's expressions can make as large as they like. */
  Operation charging(Reservation reservation) {
    return new OwnOperation(meter, reservation);
  }

  @Override
  public Reservation memory() {
    return memory;
  }

  @Override
  public void giveWay() {
    Preemption.checkpoint(this);
  }

  @Override
  public void checkForInterrupt() {}

  @Override
  public boolean mayBeRefused() {
    return false;
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }
}
