// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;

/**
 * Commits the writes of this node one at a time. Used by the lane only, except for {@link #plan}.
 *
 * <p>A plan that is no longer valid is made again: a small one immediately, on the lane, where
 * nothing can interfere; a large one first outside the lane, and on it only after repeated
 * conflicts.
 */
final class WriteProcessor {
  private static final int ATTEMPTS_OUTSIDE = 5;

  /** The outcome of one attempt. */
  enum Outcome {
    /** It was committed or has failed; its listener has been called. */
    ENDED,
    /** It has grown, and there is no room now: it must be submitted again. */
    LATER,
    /** It must be planned again outside the lane, and then submitted again. */
    OUTSIDE,
    /** It waits for the end of a transaction. */
    PARKED
  }

  private final VersionStore store;
  private final CatalogHistory catalogs;
  private final PlanCommitter commits;
  private final Admission admission;
  private final Conflicts conflicts;
  private final Transactions transactions;

  WriteProcessor(
      VersionStore store,
      CatalogHistory catalogs,
      PlanCommitter commits,
      Admission admission,
      Transactions transactions) {
    this.transactions = transactions;
    this.store = store;
    this.catalogs = catalogs;
    this.commits = commits;
    this.admission = admission;
    this.conflicts = new Conflicts(store);
  }

  /** Commits the write at the head of the queue. */
  <R> Outcome run(WriteJob<R> job) {
    if (!job.claim()) {
      return Outcome.ENDED;
    }
    TapdbException refusal = admission.refusal(job);
    if (refusal != null) {
      return fail(job, refusal);
    }
    if (!admission.open(job)) {
      return fail(job, WriteGate.replacedError());
    }
    if (job.outdated || conflicts.hasConflict(job.planned.writes(), catalogs.newest())) {
      job.outdated = false;
      return runAgain(job);
    }
    return make(job);
  }

  private static Outcome fail(WriteJob<?> job, TapdbException why) {
    job.listener.failed(why);
    return Outcome.ENDED;
  }

  private <R> Outcome make(WriteJob<R> job) {
    Transaction holder = transactions.holderFor(job);
    if (holder != null) {
      if (job.transaction != null) {
        // in a unique index that is newer than its statements; what holds claims never waits
        return fail(job, TransactionStatement.conflict());
      }
      transactions.await(holder, job);
      job.task.blocked();
      job.outdated = true;
      job.returnClaim();
      return Outcome.PARKED;
    }
    try {
      RecordIdAssignment.assign(job.planned.writes(), store);
    } catch (TapdbException unsound) {
      return fail(job, unsound);
    }
    OpTime last = commits.make(job.planned.writes(), job.gate.term());
    OpTime awaited;
    try {
      awaited = commits.durabilityTarget(last);
    } catch (TapdbException notDurable) {
      return fail(job, notDurable);
    }
    job.listener.committed(job.planned.answer(), awaited);
    return Outcome.ENDED;
  }

  private <R> Outcome runAgain(WriteJob<R> job) {
    job.attempts++;
    boolean small = !job.readMuch && job.planned.writes().isSmall();
    if (!small && job.attempts <= ATTEMPTS_OUTSIDE) {
      return Outcome.OUTSIDE;
    }
    if (!plan(job)) {
      return Outcome.ENDED;
    }
    // it may have grown
    Journal.Room room = admission.room(job);
    if (room == Journal.Room.LATER) {
      return Outcome.LATER;
    }
    TapdbException refusal = admission.refusal(job, room);
    return refusal == null ? make(job) : fail(job, refusal);
  }

  /**
   * Plans a job again; false if that failed. Planning changes nothing, so any exception concerns
   * only this write.
   */
  <R> boolean plan(WriteJob<R> job) {
    RuntimeException failure;
    try (ReadView view = catalogs.readView(store.open())) {
      job.planned = job.task.plan(view);
      job.readMuch = view.snapshot().hasReadMuch();
      return true;
    } catch (RuntimeException failed) {
      failure = failed;
    } catch (StackOverflowError deep) {
      failure = new IllegalStateException("planning a write overflowed the stack", deep);
    }
    job.listener.failed(failure);
    return false;
  }
}
