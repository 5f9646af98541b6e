// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.Wait;
import io.tapdb.document.WorkMeter;

/** The request of a client, which a test can kill, and overtake between its plan and the lane. */
final class TestRequest implements Operation {
  private final WorkMeter meter = new WorkMeter(this);
  private final Reservation memory;
  private Runnable afterPlan = () -> {};
  private int checksLeft = Integer.MAX_VALUE;
  Wait awaited = Wait.NOTHING;

  TestRequest() {
    this.memory = Reservation.UNCOUNTED;
  }

  TestRequest(MemoryAccount account) {
    this.memory = account.open();
  }

  void kill() {
    killAfter(0);
  }

  void killAfter(int checks) {
    checksLeft = checks;
  }

  void afterPlan(Runnable once) {
    afterEachPlan(
        () -> {
          afterEachPlan(() -> {});
          once.run();
        });
  }

  void afterEachPlan(Runnable work) {
    afterPlan = work;
  }

  @Override
  public void checkForInterrupt() {
    if (checksLeft == 0) {
      throw new TapdbException(ErrorCode.INTERRUPTED, "operation was interrupted");
    }
    checksLeft--;
  }

  @Override
  public void planned() {
    afterPlan.run();
  }

  @Override
  public void waitsFor(Wait what) {
    awaited = what;
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }

  @Override
  public Reservation memory() {
    return memory;
  }
}
