// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.engine.admission.AdmissionPolicy.Payment;
import io.tapdb.engine.admission.Demand;
import io.tapdb.engine.admission.RunQueue;
import io.tapdb.engine.admission.io.Preemption;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A task of a {@link WorkerPool}. At its checkpoints it counts its service, and gives way. */
final class WorkerTask implements Preemption.Scheduler {
  /** How often a read begins again for its own memory. It may need more than it would get alone. */
  private static final int MAX_SHORTAGES = 3;

  private final WorkerPool pool;
  private final Runnable work;

  /** When its request arrived. */
  private final long arrivalNanos;

  /** Null until it runs. */
  private volatile Thread thread;

  private volatile boolean waits;

  /** Whether it was seen computing for so long that it should take turns. */
  private volatile boolean isLong;

  /** The operation with which it has last waited, for a turn or for room; or null. */
  private volatile Operation waiter;

  /** Whether it was ended because it could not pay for its thread. */
  private boolean isRefused;

  /** How often its earlier starts have failed for other memory than that. */
  private int shortages;

  /** Whether an earlier start was ended before it had proved long. */
  private boolean wasCutShort;

  /** What begins its operation again when there is room; or null. */
  private WorkerTask successor;

  /** Where its thread is charged; null while that is one of the pool's. */
  private Reservation payer;

  /** The numbers of the pool's looks when it got its slot, and when it was last seen computing. */
  private volatile long grantedAtLook;

  private volatile long activeAtLook;

  private long serviceNanos;
  private boolean takesTurns;
  private boolean helps;
  private boolean canBeginAgain;
  private long checkpointNanos;
  private long yieldNanos;
  private long turnNanos;

  /** Null until it needs a large buffer. */
  private BufferGate.Visitor visitor;

  WorkerTask(WorkerPool pool, Runnable work, long serviceNanos, long arrivalNanos) {
    this.arrivalNanos = arrivalNanos;
    this.pool = pool;
    this.work = work;
    this.serviceNanos = serviceNanos;
  }

  /** A task that never waits for a turn, since another one waits for it. */
  static WorkerTask helper(WorkerPool pool, Runnable work) {
    WorkerTask task = new WorkerTask(pool, work, 0, System.nanoTime());
    task.helps = true;
    return task;
  }

  /** Enters the queue; under the pool's lock. */
  void enter(RunQueue<WorkerTask> queue, Demand demand, long nowNanos) {
    takesTurns = AdmissionPolicy.takesTurns(demand, serviceNanos);
    waits = takesTurns;
    if (payer != null) {
      queue.pays(this);
    }
    queue.add(this, demand, serviceNanos, nowNanos - arrivalNanos, nowNanos);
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

  boolean isLong() {
    return isLong;
  }

  long activeAtLook() {
    return activeAtLook;
  }

  boolean wasCutShort() {
    return wasCutShort;
  }

  WorkerTask successor() {
    return successor;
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
        refund();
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
            ? AdmissionPolicy.isTurnOver(demand, now - turnNanos)
            : AdmissionPolicy.takesTurns(demand, serviceNanos);
    if (queues && !isLong) {
      isLong = true;
    }
    if (queues && !helps && pool.sharing() == WorkerPool.Sharing.TAKES_TURNS && pays(operation)) {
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

  /**
   * Without room it keeps its slot and the pool's thread, but only until it has proved long. In a
   * backlog, one that can begin again gets that try later.
   */
  private boolean pays(Operation operation) {
    if (payer != null) {
      if (canBeginAgain && pool.isCrowded() && AdmissionPolicy.leavesCrowd(serviceNanos, payer)) {
        throw refusal();
      }
      return true;
    }
    if (tryPay(operation, canBeginAgain, pool.hasDeferred())) {
      return true;
    }
    if (AdmissionPolicy.endsUnpaid(serviceNanos) || (canBeginAgain && pool.hasBacklog())) {
      throw refusal();
    }
    return false;
  }

  private TapdbException refusal() {
    isRefused = true;
    return new TapdbException(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        "not enough memory for one more long operation; run fewer at once, end some with killOp,"
            + " or start the node with a larger --memoryMB");
  }

  /** Charges its thread to the operation. */
  private boolean tryPay(Operation operation, boolean restartable, boolean othersWait) {
    Reservation memory = operation.memory();
    Payment payment =
        AdmissionPolicy.payment(
            pool.isCrowded(), restartable, AdmissionPolicy.hasPlentyOfRoom(memory), othersWait);
    if (payment == Payment.ANYWAY) {
      memory.growAnyway(AdmissionPolicy.THREAD_BYTES);
    } else if (payment == Payment.NONE || !memory.tryGrowSparingly(AdmissionPolicy.THREAD_BYTES)) {
      return false;
    }
    payer = memory;
    return true;
  }

  private void refund() {
    if (payer != null) {
      payer.shrink(AdmissionPolicy.THREAD_BYTES);
      payer = null;
    }
  }

  @Override
  public boolean tryBeside(Runnable help) {
    return pool.tryBeside(help);
  }

  @Override
  public boolean mayStayBeside() {
    return pool.allowsHelpers(0);
  }

  @Override
  public void allowRestart() {
    canBeginAgain = true;
  }

  @Override
  public boolean defer(Operation operation, Runnable again) {
    boolean defers =
        isRefused
            || (shortages < MAX_SHORTAGES
                && pool.isCrowded()
                && !AdmissionPolicy.hasPlentyOfRoom(operation.memory()));
    if (defers) {
      refund();
      successor = new WorkerTask(pool, again, 0, arrivalNanos);
      successor.waiter = operation;
      successor.shortages = shortages + (isRefused ? 0 : 1);
      successor.wasCutShort = isRefused && !AdmissionPolicy.endsUnpaid(serviceNanos);
    }
    return defers;
  }

  /** For the first of the deferred tasks: whether there is room for it now, which it then takes. */
  boolean takesRoom() {
    return tryPay(waiter, true, false);
  }

  /** Whether it waits for a turn or for room, and its operation has to end. */
  boolean isInterrupted() {
    Operation operation = waiter;
    try {
      if (operation != null) {
        operation.checkForInterrupt();
      }
      return false;
    } catch (RuntimeException interrupted) {
      return true;
    }
  }

  void wake() {
    LockSupport.unpark(thread);
  }

  private void awaitTurn(Operation operation) {
    pool.admission().preemptions.increment();
    waiter = operation;
    try {
      while (waits) {
        LockSupport.park(this);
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
      try {
        visitor.await(
            bytes,
            request.get(),
            () -> {
              standAside();
              beforeWaiting.run();
            });
      } finally {
        rejoin();
      }
    }
  }

  @Override
  public boolean await(BooleanSupplier charge, Operation request) {
    try {
      return pool.gate().await(charge, request, this::standAside);
    } finally {
      rejoin();
    }
  }

  private void standAside() {
    pool.standAside(this);
    pool.admission().bufferWaits.increment();
  }

  private void rejoin() {
    if (payer == null) {
      pool.rejoin(this);
    }
  }

  @Override
  public void countLongWrite(boolean deferred) {
    pool.admission().longWrites.increment();
    pool.admission().deferredWrites.add(deferred ? 1 : 0);
  }
}
