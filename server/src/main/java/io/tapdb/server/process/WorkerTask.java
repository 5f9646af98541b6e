// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.document.Operation;
import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.engine.admission.Demand;
import io.tapdb.engine.admission.RunQueue;
import io.tapdb.engine.admission.io.Preemption;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A task of a {@link WorkerPool}. At its checkpoints it counts its service, and gives way. */
final class WorkerTask implements Preemption.Scheduler {
  /** How often a task that waits for its turn checks whether its operation was interrupted. */
  private static final long CHECK_NANOS = 20_000_000;

  private final WorkerPool pool;
  private final Runnable work;

  /** Null until it runs. */
  private volatile Thread thread;

  private volatile boolean waits;

  /** The numbers of the pool's looks when it got its slot, and when it was last seen computing. */
  private volatile long grantedAtLook;

  private volatile long activeAtLook;

  private long serviceNanos;
  private boolean takesTurns;
  private long checkpointNanos;
  private long yieldNanos;
  private long turnNanos;

  /** Null until it needs a large buffer. */
  private BufferGate.Visitor visitor;

  WorkerTask(WorkerPool pool, Runnable work, long serviceNanos) {
    this.pool = pool;
    this.work = work;
    this.serviceNanos = serviceNanos;
  }

  /** Enters the queue; under the pool's lock. */
  void enter(RunQueue<WorkerTask> queue, Demand demand, long nowNanos) {
    takesTurns = AdmissionPolicy.takesTurns(demand, serviceNanos);
    waits = takesTurns;
    queue.add(this, demand, serviceNanos, nowNanos);
  }

  /** Tells it that it has a slot; false if it still needs a thread. Under the pool's lock. */
  boolean grant() {
    grantedAtLook = pool.looks();
    activeAtLook = grantedAtLook;
    waits = false;
    if (!Thread.currentThread().equals(thread)) {
      LockSupport.unpark(thread);
    }
    return thread != null;
  }

  long grantedAtLook() {
    return grantedAtLook;
  }

  long activeAtLook() {
    return activeAtLook;
  }

  void run() {
    thread = Thread.currentThread();
    if (pool.sharing() == WorkerPool.Sharing.NONE) {
      work.run();
    } else {
      beginTurn();
      try {
        Preemption.run(this, work);
      } finally {
        if (visitor != null) {
          visitor.leave();
        }
      }
    }
  }

  private void beginTurn() {
    turnNanos = System.nanoTime();
    checkpointNanos = turnNanos;
    yieldNanos = turnNanos;
  }

  @Override
  public Demand demand() {
    return pool.admission().demand(System.nanoTime());
  }

  @Override
  @SuppressWarnings("ThreadPriorityCheck")
  public void checkpoint(Operation operation) {
    long now = System.nanoTime();
    serviceNanos += AdmissionPolicy.serviceOfInterval(now - checkpointNanos);
    checkpointNanos = now;
    activeAtLook = pool.looks();
    Demand demand = pool.admission().demand(now);
    boolean queues =
        takesTurns
            ? AdmissionPolicy.isTurnOver(now - turnNanos)
            : AdmissionPolicy.takesTurns(demand, serviceNanos);
    if (queues && pool.sharing() == WorkerPool.Sharing.TAKES_TURNS) {
      pool.requeue(this, demand, now);
      if (waits) {
        awaitTurn(operation);
      }
      beginTurn();
    } else if (AdmissionPolicy.yieldsProcessor(demand, now - yieldNanos)) {
      Thread.yield();
      yieldNanos = System.nanoTime();
      checkpointNanos = yieldNanos;
    }
  }

  private void awaitTurn(Operation operation) {
    pool.admission().preemptions.increment();
    try {
      while (waits) {
        LockSupport.parkNanos(this, CHECK_NANOS);
        operation.checkForInterrupt();
      }
    } finally {
      if (waits) {
        pool.cancelWait(this);
      }
      pool.admission().preemptedNanos.add(System.nanoTime() - checkpointNanos);
    }
  }

  @Override
  public void admit(long bytes, Supplier<Operation> request, Runnable beforeWaiting) {
    if (visitor == null) {
      visitor = pool.gate().visitor();
    }
    if (!visitor.ask(bytes)) {
      pool.admission().bufferWaits.increment();
      visitor.await(bytes, request.get(), beforeWaiting);
    }
  }

  @Override
  public boolean await(BooleanSupplier charge, Operation request) {
    pool.admission().bufferWaits.increment();
    return pool.gate().await(charge, request);
  }

  @Override
  public void countLongWrite(boolean deferred) {
    pool.admission().longWrites.increment();
    pool.admission().deferredWrites.add(deferred ? 1 : 0);
  }
}
