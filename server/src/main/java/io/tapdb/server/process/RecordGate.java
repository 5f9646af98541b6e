// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.engine.admission.RecordLeases;
import java.util.concurrent.TimeUnit;

/** Where the workers of a node wait for their {@link RecordLeases}. Thread-safe. */
final class RecordGate {
  private final RecordLeases<WorkerTask> leases;

  RecordGate(long heapBytes) {
    this.leases = new RecordLeases<>(heapBytes);
  }

  /** Takes a lease if that needs no wait; otherwise the task has to {@link #enter} next. */
  synchronized boolean tryEnter(WorkerTask task) {
    return take(task) == 0;
  }

  /** Waits for a lease. A thread that is interrupted goes on without one. */
  synchronized void enter(WorkerTask task) {
    try {
      for (long nanos = take(task); nanos > 0; nanos = take(task)) {
        TimeUnit.NANOSECONDS.timedWait(this, nanos);
      }
    } catch (InterruptedException e) {
      leave(task);
      Thread.currentThread().interrupt();
    }
  }

  private long take(WorkerTask task) {
    long nanos = leases.take(task, System.nanoTime());
    if (nanos == 0) {
      notifyAll();
    }
    return nanos;
  }

  synchronized void leave(WorkerTask task) {
    leases.release(task);
    notifyAll();
  }
}
