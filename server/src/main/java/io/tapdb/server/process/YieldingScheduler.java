// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.document.Operation;
import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.engine.admission.AdmissionState;
import io.tapdb.engine.admission.Demand;
import io.tapdb.engine.admission.io.Preemption;
import java.util.function.BooleanSupplier;

/** Schedules a background thread of the node: it offers its processor, but never waits. */
final class YieldingScheduler implements Preemption.Scheduler {
  private final AdmissionState admission;
  private final BooleanSupplier urgent;
  private long yieldNanos = System.nanoTime();

  YieldingScheduler(AdmissionState admission, BooleanSupplier urgent) {
    this.admission = admission;
    this.urgent = urgent;
  }

  /** Its writes take no turns. */
  @Override
  public Demand demand() {
    return Demand.NONE;
  }

  @Override
  @SuppressWarnings("ThreadPriorityCheck")
  public void checkpoint(Operation operation) {
    long now = System.nanoTime();
    if (AdmissionPolicy.yieldsProcessor(admission.demand(now), now - yieldNanos)
        && !urgent.getAsBoolean()) {
      Thread.yield();
      yieldNanos = System.nanoTime();
    }
  }

  @Override
  public void countLongWrite(boolean deferred) {}
}
