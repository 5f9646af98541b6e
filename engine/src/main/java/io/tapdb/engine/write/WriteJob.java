// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.TapdbException;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Signature;
import io.tapdb.oplog.OpTime;
import java.util.concurrent.atomic.AtomicBoolean;

/** A plan on its way through the lane. */
final class WriteJob<R> implements LaneItem {
  final WriteTask<R> task;
  private final WriteListener<R> listener;
  final PlanMemory memory;

  /** The gate that admitted it; for a job that begins a term, the one it will open. */
  final WriteGate gate;

  /** The number of the request to open a gate, for a job that begins a term; 0 for any other. */
  final long openRequest;

  /** The transaction that it commits, or null. */
  final Transaction transaction;

  WriteTask.Planned<R> planned;

  /** Whether planning has read or computed too much to be repeated on the lane. */
  boolean isCostly;

  /** Whether it gives way to short writes; see {@link LongWrites}. */
  boolean isLong;

  /** Null unless its plan commits a large transaction. */
  CommitStaging staging;

  int attempts;

  /** How often it was set aside until a flush. */
  int flushes;

  /** The reservation under which its plan was made, or null. */
  WriteReservation reservation;

  /** Whether it has to be planned again in any case. */
  boolean outdated;

  /** Set by the thread that ends the job: the lane, or a sweep that found its request killed. */
  private final AtomicBoolean claimed = new AtomicBoolean();

  private WriteJob(
      WriteTask<R> task,
      Transaction transaction,
      WriteGate gate,
      long ask,
      PlanMemory memory,
      WriteListener<R> end) {
    this.task = task;
    this.transaction = transaction;
    this.gate = gate;
    this.openRequest = ask;
    this.memory = memory;
    this.listener = end;
    memory.assure(task.assuredBytes());
  }

  /**
   * A job that has no plan yet.
   *
   * @param transaction the one that it commits, or null
   */
  static <R> WriteJob<R> of(
      WriteTask<R> task,
      Transaction transaction,
      WriteGate gate,
      PlanMemory memory,
      WriteListener<R> listener) {
    return new WriteJob<>(task, transaction, gate, 0, memory, listener);
  }

  /** The first job of a term. */
  static <R> WriteJob<R> opening(
      WriteGate gate, long ask, WriteTask<R> task, PlanMemory memory, WriteListener<R> listener) {
    return new WriteJob<>(task, null, gate, ask, memory, listener);
  }

  /** Plans it on that view, in place of the plan that it had. */
  void plan(ReadView view, Signature signature) {
    memory.clear();
    Preemption.serve(
        task::operation,
        () -> planned = task.plan(view.writtenBy(task.operation(), memory, signature)));
    memory.finish(transaction == null);
    // a later attempt hurries: its reservation lasts for one turn
    staging = attempts == 0 ? CommitStaging.of(planned.writes()) : null;
    isCostly |= view.snapshot().hasReadMuch();
    outdated = false;
  }

  /** Frees a plan that is of no use, until a worker makes the next. */
  void discardPlan() {
    planned = new WriteTask.Planned<>(new WritePlan(0, 0), null);
    staging = null;
    memory.clear();
    isCostly = true;
    outdated = true;
  }

  void committed(OpTime at) {
    memory.close();
    listener.committed(planned.answer(), at);
  }

  void failed(RuntimeException why) {
    memory.close();
    listener.failed(why);
  }

  /** Whether it opens the gate it goes through. */
  boolean beginsTerm() {
    return openRequest != 0;
  }

  boolean claim() {
    return claimed.compareAndSet(false, true);
  }

  @Override
  public boolean isRunningOrEnded() {
    return claimed.get();
  }

  @Override
  public long bytes() {
    return planned.writes().handledBytes() + planned.writes().keyBytes();
  }

  void returnClaim() {
    claimed.set(false);
  }

  @Override
  public void endIfStopped() {
    try {
      task.operation().checkForInterrupt();
    } catch (TapdbException stopped) {
      if (claim()) {
        failed(stopped);
      }
    }
  }
}
