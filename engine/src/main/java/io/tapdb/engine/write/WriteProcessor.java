// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.TapdbException;
import io.tapdb.document.Wait;
import io.tapdb.document.WouldBlock;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.util.concurrent.Executor;

/**
 * Commits the writes of this node one at a time. Used by the lane only.
 *
 * <p>A plan that is no longer valid is made again: a small one immediately, on the lane, where
 * nothing can interfere, as long as that takes a few milliseconds; any other on a worker, and after
 * repeated conflicts in a {@link WriteReservation}.
 */
final class WriteProcessor {
  /** How long a plan on the lane may take, in the checks of a {@link WorkMeter}. */
  static final int CHECKS_ON_LANE = 4;

  private static final int ATTEMPTS_BEFORE_RESERVING = 1;
  private static final int ATTEMPTS_BEFORE_RESERVING_COLLECTIONS = 5;

  private final CommitLane lane;
  private final VersionStore store;
  private final CatalogHistory catalogs;
  private final PlanCommitter commits;
  private final Admission admission;
  private final Conflicts conflicts;
  private final TransactionWaits transactionWaits;
  private final WriteReservations reservations;
  private final WaitingWrites waiting;
  private final Executor planners;

  WriteProcessor(
      CommitLane lane,
      VersionStore store,
      CatalogHistory catalogs,
      PlanCommitter commits,
      Admission admission,
      Executor planners) {
    this.lane = lane;
    this.transactionWaits = lane.transactions().waits();
    this.reservations = lane.reservations();
    this.waiting = lane.waiting();
    this.store = store;
    this.catalogs = catalogs;
    this.commits = commits;
    this.admission = admission;
    this.planners = planners;
    this.conflicts = new Conflicts(store);
  }

  /** Commits the write at the head of the queue, fails it, or sees to it that it comes again. */
  void run(WriteJob<?> job) {
    if (!job.claim()) {
      return;
    }
    TapdbException refusal = admission.refusal(job);
    if (refusal != null) {
      job.failed(refusal);
    } else if (!admission.open(job)) {
      job.failed(WriteGate.replacedError());
    } else if (!waiting.awaitsFlush(job)) {
      if (!job.outdated && job.staging != null && job.staging.advance(store, lane.undo())) {
        requeue(job);
      } else if (job.outdated
          || conflicts.hasConflict(job.planned.writes(), catalogs.newest(), job.reservation)) {
        runAgain(job);
      } else {
        make(job);
      }
    }
  }

  private void make(WriteJob<?> job) {
    if (meetsTransaction(job) || awaitsReservation(job) || waiting.awaitsFormat(job)) {
      return;
    }
    try {
      RecordIdAssignment.assign(job.planned.writes(), store);
    } catch (TapdbException unsound) {
      job.failed(unsound);
      return;
    }
    OpTime last = commits.make(job.planned.writes(), job.gate.term());
    OpTime awaited;
    try {
      awaited = commits.durabilityTarget(last);
    } catch (TapdbException notDurable) {
      job.failed(notDurable);
      return;
    }
    job.committed(awaited);
  }

  /** Makes a job wait if a transaction has written what it writes. */
  private boolean meetsTransaction(WriteJob<?> job) {
    Transaction holder = transactionWaits.holderFor(job);
    if (holder == null) {
      return false;
    }
    if (job.transaction != null) {
      // in a unique index that is newer than its statements; two must not wait for each other
      job.failed(TransactionStatement.conflict());
      return true;
    }
    transactionWaits.await(holder, job);
    job.task.blocked();
    job.outdated = true;
    job.returnClaim();
    return true;
  }

  /** Makes a job wait if another one has a reservation for what it writes. */
  private boolean awaitsReservation(WriteJob<?> job) {
    WriteReservation reservation = reservations.blocking(job, job.planned.writes());
    if (reservation != null) {
      job.task.operation().waitsFor(Wait.CONFLICT);
      reservations.await(reservation, job);
      job.returnClaim();
    }
    return reservation != null;
  }

  private void runAgain(WriteJob<?> job) {
    job.outdated = true;
    if (job.isCostly || !job.planned.writes().isSmall()) {
      runOnWorker(job);
    } else if (planOnLane(job)) {
      // it may have grown
      Journal.Room room = admission.room(job);
      TapdbException refusal = admission.refusal(job, room);
      if (room == Journal.Room.LATER) {
        requeue(job);
      } else if (refusal != null) {
        job.failed(refusal);
      } else {
        make(job);
      }
    }
  }

  /** Plans a job again; false if it has failed, waits, or has been passed to a worker. */
  private boolean planOnLane(WriteJob<?> job) {
    RuntimeException failure;
    job.memory.work().limit(CHECKS_ON_LANE);
    try {
      failure = plan(job);
    } finally {
      job.memory.work().removeLimit();
    }
    if (failure instanceof WouldBlock) {
      job.isCostly = true;
      runOnWorker(job);
    } else if (failure != null) {
      fail(job, failure);
    }
    return failure == null;
  }

  private void runOnWorker(WriteJob<?> job) {
    if (job.attempts < ATTEMPTS_BEFORE_RESERVING) {
      job.attempts++;
      job.task.operation().workers(planners).execute(() -> planOnWorker(job));
    } else if (!awaitsReservation(job) && (job.transaction != null || !meetsTransaction(job))) {
      job.reservation =
          new WriteReservation(
              job, job.planned.writes(), job.attempts++ >= ATTEMPTS_BEFORE_RESERVING_COLLECTIONS);
      reservations.begin(job.reservation, () -> planOnWorker(job));
    }
  }

  private void planOnWorker(WriteJob<?> job) {
    job.discardPlan();
    RuntimeException failure = plan(job);
    if (failure == null) {
      requeue(job);
    } else {
      fail(job, failure);
    }
  }

  private void requeue(WriteJob<?> job) {
    job.returnClaim();
    lane.enqueue(job);
  }

  private void fail(WriteJob<?> job, RuntimeException failure) {
    if (failure instanceof PlanMemory.NoRoom shortage) {
      waiting.awaitMemory(job, shortage);
    } else {
      job.failed(failure);
    }
  }

  /**
   * Plans a job again, and returns why that failed, or null. Planning changes nothing, so any
   * exception concerns only this write.
   */
  private RuntimeException plan(WriteJob<?> job) {
    try (ReadView view = catalogs.readView(store.open())) {
      job.plan(view, lane.sign(job.task, null));
      return null;
    } catch (RuntimeException failed) {
      return failed;
    } catch (StackOverflowError deep) {
      return overflow(deep);
    }
  }

  static RuntimeException overflow(StackOverflowError deep) {
    return new IllegalStateException("planning a write overflowed the stack", deep);
  }
}
