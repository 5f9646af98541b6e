// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.CatalogHistory;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Signature;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.engine.undo.log.UndoLog;
import io.tapdb.oplog.OpTime;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Orders all writes: checks that a plan is still valid, assigns its optimes, logs it, and publishes
 * it to readers.
 *
 * <p><b>Threads.</b> The lane has none. A thread that submits a plan and finds the lane free does
 * the work, for itself and for plans submitted meanwhile; other threads leave their plan and return
 * ({@link LaneQueue}, {@link LaneRunner}). While there is no room in the log or in memory ({@link
 * Admission}), nothing is processed and the plans wait; {@link #resume} must be called when there
 * may be room again.
 *
 * <p><b>Nothing long.</b> Writes of many documents come in parts ({@link PlanBuilder#isFull}), and
 * costly ones are never planned here ({@link WriteReservations}). Large ones wait aside when memory
 * is short ({@link WaitingWrites}), and take turns with short ones ({@link LongWrites}).
 *
 * <p>{@link WriteProcessor} commits this node's own writes, {@link EntryApplier} applies entries
 * from another node.
 *
 * <p>Any exception other than a {@link TapdbException} is a broken invariant and goes to the fault
 * handler; the lane then stays occupied, so nothing more is written. Damaged data go there too, but
 * the lane then refuses all writes: what was published can still be read.
 */
public final class CommitLane implements Writer {
  private final VersionStore store;
  private final CatalogHistory catalogs;
  private final Applier applier;
  private final InstantSource clock;
  private final PlanCommitter planCommitter;
  private final LaneRunner runner;
  private final EntryApplier entryApplier;
  private final OpTimes opTimes;
  private final WriteGateHolder leadership = new WriteGateHolder();
  private final Admission admission;
  private final LaneQueue queue;
  private final Consumer<Throwable> onFault;
  private final Transactions transactions;
  private final WriteReservations reservations;
  private final WaitingWrites waiting;
  private final LongWrites longWrites;
  private final WriteAccounts accounts;

  /**
   * The environment of a lane.
   *
   * @param clock time, for optimes
   * @param planners where large plans are recomputed and entries of others prepared
   * @param processors how many of the planners can compute at once
   * @param onFault called with broken invariants
   * @param transactions limits of transactions
   * @param accounts limits of memory
   */
  public record Environment(
      InstantSource clock,
      Executor planners,
      int processors,
      Consumer<Throwable> onFault,
      Transactions.Settings transactions,
      WriteAccounts accounts) {}

  /** Creates a lane for a store with its catalogs and its journal; it accepts no writes yet. */
  public CommitLane(
      VersionStore store, CatalogHistory catalogs, Journal journal, Environment environment) {
    this.store = store;
    this.catalogs = catalogs;
    Executor planners = work -> environment.planners().execute(() -> guarded(work));
    this.accounts = environment.accounts();
    this.onFault = environment.onFault();
    this.opTimes = new OpTimes(environment.clock(), store.published());
    this.clock = environment.clock();
    this.applier = new Applier(store, catalogs);
    this.planCommitter = new PlanCommitter(store, journal, opTimes, applier);
    this.admission = new Admission(store, journal, leadership);
    this.queue = new LaneQueue(admission);
    this.reservations = new WriteReservations(this::enqueue, planners);
    this.waiting = new WaitingWrites(this::enqueue, store, admission, accounts);
    this.longWrites = new LongWrites(this, store, journal, environment.clock(), planners);
    this.transactions = new Transactions(this, store, catalogs, journal, environment);
    this.entryApplier =
        new EntryApplier(store, catalogs, applier, opTimes, environment.processors());
    WriteProcessor writes =
        new WriteProcessor(this, store, catalogs, planCommitter, admission, planners);
    LaneRunner.Handlers handlers = new LaneRunner.Handlers(writes, entryApplier, longWrites);
    this.runner = new LaneRunner(this, store, queue, admission, handlers, planners, onFault);
  }

  public SystemWrites systemWrites() {
    return applier.systemWrites();
  }

  public WriteAccounts accounts() {
    return accounts;
  }

  /** The open transactions whose commits this lane writes. */
  public Transactions transactions() {
    return transactions;
  }

  @Override
  public <R> void submit(WriteTask<R> task, boolean memoryOnly, WriteListener<R> listener) {
    // read before the snapshot is opened: if the gate is replaced in between, the write fails
    submit(task, memoryOnly, null, leadership.gate(), listener);
  }

  /** Plans and submits a write through that gate: for a commit, the one of its transaction. */
  <R> void submit(
      WriteTask<R> task,
      boolean memoryOnly,
      Transaction transaction,
      WriteGate gate,
      WriteListener<R> listener) {
    PlanMemory memory = waiting.memoryFor(task.operation());
    WriteJob<R> job = WriteJob.of(task, transaction, gate, memory, listener);
    try {
      long read = plan(job, memoryOnly);
      if (job.planned.writes().isEmpty()) {
        task.operation().planned();
        job.committed(planCommitter.durabilityTarget(new OpTime(read, store.published().term())));
        return;
      }
    } catch (TapdbException refused) {
      job.failed(refused);
      return;
    } catch (PlanMemory.NoRoom shortage) {
      task.operation().planned();
      waiting.awaitMemory(job, shortage);
      return;
    } catch (RuntimeException thrown) {
      memory.close();
      throw thrown;
    } catch (StackOverflowError deep) {
      memory.close();
      throw WriteProcessor.overflow(deep);
    }
    task.operation().planned();
    longWrites.submit(job);
  }

  /** Returns the timestamp of the plan's snapshot, which is closed before anybody is answered. */
  private long plan(WriteJob<?> job, boolean memoryOnly) {
    job.gate.check();
    try (ReadView view = catalogs.readView(store.open())) {
      if (memoryOnly) {
        view.snapshot().memoryOnly();
      }
      job.plan(view, sign(job.task, null));
      return view.timestamp();
    }
  }

  /** Runs some work on the lane, between two writes. */
  public void runBetweenWrites(Runnable work) {
    enqueue(new LaneItem.Errand(work));
  }

  public UndoLog undo() {
    return applier.undo();
  }

  /** The signature for a plan of that task, in a transaction or none; null if it needs none. */
  Signature sign(WriteTask<?> task, Transaction transaction) {
    UndoLog undo = applier.undo();
    if (!undo.isOn()) {
      return null;
    }
    long statement =
        transaction == null
            ? 0
            : transaction.undoStatement(() -> undo.signers().newStatement(clock.millis()));
    return undo.sign(task.operation(), statement, clock);
  }

  WriteReservations reservations() {
    return reservations;
  }

  WaitingWrites waiting() {
    return waiting;
  }

  /** The present gate. */
  WriteGate gate() {
    return leadership.gate();
  }

  /** What refills collections in memory; for work on the lane, and for recovery. */
  public MemoryApplier memory() {
    return applier.memory();
  }

  public boolean isClosed() {
    return admission.isClosed();
  }

  void enqueue(LaneItem item) {
    if (queue.add(item)) {
      runner.runStint();
    }
  }

  /** Accepts writes from now on, in that term; for a standalone node. */
  public void lead(long term) {
    leadership.open(leadership.requestOpen(), WriteGate.open(term));
  }

  /**
   * Accepts writes in that term once everything submitted before has been done, beginning with the
   * given one. If another role is requested meanwhile, it fails and nothing is accepted.
   *
   * @param first a write that cannot conflict with others, such as a no-op
   */
  public <R> void lead(long term, WriteTask<R> first, WriteListener<R> listener) {
    long ask = leadership.requestOpen();
    PlanMemory memory = waiting.memoryFor(first.operation());
    WriteJob<R> job = WriteJob.opening(WriteGate.open(term), ask, first, memory, listener);
    try (ReadView view = catalogs.readView(store.open())) {
      job.plan(view, sign(job.task, null));
    }
    enqueue(job);
  }

  /**
   * Stops accepting writes, because another node or none is primary; waiting writes fail.
   *
   * @param last called with the last entry as soon as no write is in progress any more
   */
  public void follow(Consumer<OpTime> last) {
    shut(WriteGate.notLeading());
    runBetweenWrites(() -> last.accept(store.published()));
  }

  /** Refuses writes from now on with that error. */
  public void refuse(ErrorCode code, String why) {
    shut(WriteGate.closed(code, why));
  }

  private void shut(WriteGate gate) {
    leadership.close(gate);
    runBetweenWrites(waiting::resumeAnyway);
    runBetweenWrites(transactions::endOutdated);
    resume();
  }

  /**
   * Fails unless writes are accepted now.
   *
   * @throws TapdbException when this node is not the primary
   */
  public void checkLeads() {
    leadership.gate().check();
  }

  /**
   * Advances the clock, so that everything written from now on has a later timestamp; on any
   * thread.
   */
  public void advanceClock(long timestamp) {
    opTimes.advanceClock(timestamp);
  }

  public void formatGate(FormatGate gate) {
    waiting.formatGate(gate);
  }

  /** Sets what fills the indexes whose build another node has finished. */
  public void indexFilling(IndexFilling how) {
    entryApplier.fillWith(how);
  }

  /**
   * Applies entries from another node in order. Each DDL operation, and all entries between two of
   * them, become visible at once. Further batches may be submitted before this one is done.
   *
   * @param timer called with the time that each entry takes
   * @param listener called when the last entry is visible to readers
   */
  public void apply(
      List<ParsedLogEntry> entries, EntryTimer timer, WriteListener<OpTime> listener) {
    if (entries.isEmpty()) {
      throw new IllegalArgumentException("no entries to apply");
    }
    enqueue(new OplogBatch(entries, accounts.reserve(), timer, listener));
  }

  @Override
  public OpTime durabilityTarget() {
    return planCommitter.durabilityTarget(store.published());
  }

  /** Resumes work if the lane has stopped because there was no room. */
  public void resume() {
    if (queue.resume()) {
      runner.runStint();
    }
    waiting.resume();
    longWrites.resume();
  }

  /** Must be called when the store's stable optime has advanced. */
  public void stableAdvanced() {
    longWrites.resume();
  }

  /** Whether writes wait because there is no room. */
  public boolean isStalled() {
    return queue.isStalled() || waiting.waitForFlush();
  }

  /**
   * Sets whether the disk under the store is full: writes are then refused rather than kept
   * waiting.
   */
  public void diskFull(boolean full) {
    admission.diskFull(full);
    resume();
  }

  /**
   * Makes writes wait while this node hands over to another one, until it steps down or resumes.
   *
   * @param last called with the last entry before the pause
   */
  public void pause(Consumer<OpTime> last) {
    WriteGate gate = leadership.gate();
    admission.pause().request(gate);
    runBetweenWrites(
        () -> {
          admission.pause().begin(gate);
          last.accept(store.published());
        });
  }

  /** Resumes writes after a pause. */
  public void endPause() {
    admission.pause().end();
    resume();
  }

  /** Makes writes wait, or resumes them; for short periods in which nothing must change. */
  public void hold(boolean hold) {
    admission.hold(hold);
    if (!hold) {
      resume();
    }
  }

  /** Ends waiting writes whose requests have been killed. */
  public void failKilledWrites() {
    queue.failKilledWrites();
    waiting.failKilledWrites();
    longWrites.sweep();
    reservations.failKilledWrites();
    transactions.waits().checkWaiting();
  }

  /** Refuses every write from now on. */
  public void close() {
    admission.close();
    runBetweenWrites(transactions::endOutdated);
    resume();
  }

  /** Refuses every write from now on with that error, because the store is damaged. */
  public void freeze(ErrorCode code) {
    admission.damaged(code);
    close();
  }

  private void guarded(Runnable work) {
    try {
      work.run();
    } catch (Throwable fault) {
      onFault.accept(fault);
    }
  }

  /** Runs a task immediately without logging it; in recovery, when nothing else uses the lane. */
  public <R> R runNow(WriteTask<R> task) {
    try (Reservation reserve = accounts.reserve().open();
        ReadView view = catalogs.readView(store.open())) {
      WriteTask.Planned<R> planned =
          task.plan(view.charging(new AppliedMemory(reserve, accounts.maxKeyBytes())));
      RecordIdAssignment.assign(planned.writes(), store);
      planCommitter.make(planned.writes(), leadership.gate().term());
      return planned.answer();
    }
  }

  /**
   * Whether indexes that another node builds may be filled: while it is primary and there is room.
   * Called on the lane.
   */
  public boolean canFillIndexes() {
    return !leadership.gate().isOpen() && admission.acceptsEntries();
  }

  /** Applies an entry from this node's log at startup, when nothing else uses the lane. */
  public void replay(ParsedLogEntry entry) {
    entryApplier.replay(entry);
  }
}
