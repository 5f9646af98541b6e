// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.OpTime;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Works off the {@link LaneQueue}, on the thread that has found the lane free. That may be an event
 * loop, on which heartbeats arrive, so after a short stint it leaves the rest to a worker.
 */
final class LaneRunner {
  /** What a thread commits for others before it hands the lane to a worker: a few milliseconds. */
  private static final long STINT_BYTES = 1 << 20;

  /** The most items in a stint, however small they are. */
  static final int STINT_ITEMS = 256;

  /** What does the work of the items. */
  record Handlers(WriteProcessor writes, EntryApplier entries, LongWrites longWrites) {}

  private final CommitLane lane;
  private final VersionStore store;
  private final LaneQueue queue;
  private final Admission admission;
  private final WriteProcessor writes;
  private final EntryApplier entryApplier;
  private final LongWrites longWrites;
  private final Executor planners;
  private final Consumer<Throwable> onFault;

  LaneRunner(
      CommitLane lane,
      VersionStore store,
      LaneQueue queue,
      Admission admission,
      Handlers handlers,
      Executor planners,
      Consumer<Throwable> onFault) {
    this.lane = lane;
    this.store = store;
    this.queue = queue;
    this.admission = admission;
    this.writes = handlers.writes();
    this.entryApplier = handlers.entries();
    this.longWrites = handlers.longWrites();
    this.planners = planners;
    this.onFault = onFault;
  }

  /** Does the first item, and those after it as far as they fit into a stint. */
  void runStint() {
    drain(STINT_BYTES);
  }

  private void drain(long stintBytes) {
    Preemption.disable();
    try {
      long left = stintBytes;
      LaneItem item = queue.next();
      while (item != null) {
        if (!run(item)) {
          return;
        }
        boolean done = !(item instanceof OplogBatch batch) || passed(batch);
        if (done && !queue.done()) {
          return;
        }
        left -= Math.max(queue.first().bytes(), STINT_BYTES / STINT_ITEMS);
        left -= longWrites.hasTurn(queue.first()) ? STINT_BYTES : 0;
        // the workers of a closed lane may have stopped
        if (left < 0 && !admission.isClosed()) {
          planners.execute(() -> drain(Long.MAX_VALUE));
          return;
        }
        item = queue.next();
      }
    } catch (Throwable fault) {
      onFault.accept(fault);
    } finally {
      Preemption.enable();
    }
  }

  /** Does an item, or a part of a batch; false if the lane now belongs to other threads. */
  private boolean run(LaneItem item) {
    OpTime before = store.published();
    try {
      switch (item) {
        case WriteJob<?> job -> writes.run(job);
        case TransactionStatement<?> statement -> lane.transactions().waits().run(statement);
        case LaneItem.Errand errand -> errand.work().run();
        case OplogBatch batch -> {
          return step(batch);
        }
      }
    } catch (RuntimeException failure) {
      abandon(item, failure);
    }
    longWrites.endTurn(item, before);
    return true;
  }

  /** Ends an item that could not read, and may be half done; rethrows any other failure. */
  private void abandon(LaneItem item, RuntimeException failure) {
    if (DamagedDataException.in(failure) == null && !DiskErrors.isOfFileLimit(failure)) {
      throw failure;
    }
    // first, so that nothing half done is flushed
    onFault.accept(failure);
    lane.freeze(ErrorCode.INTERRUPTED_AT_SHUTDOWN);
    item.abandon(admission.whyClosed());
  }

  /** Applies a part of a batch; false if the lane now belongs to threads that prepare it. */
  private boolean step(OplogBatch batch) {
    if (admission.isClosed()) {
      batch.fail(admission.whyClosed());
      return true;
    }
    if (lane.gate().isOpen()) {
      throw new IllegalStateException("a primary cannot apply entries from another node");
    }
    return entryApplier.step(batch, this::prepareElsewhere, () -> endPause(batch));
  }

  /** The lane waits for this work, which therefore waits for nothing. */
  private void prepareElsewhere(Runnable part) {
    planners.execute(
        () -> {
          Preemption.disable();
          try {
            part.run();
          } finally {
            Preemption.enable();
          }
        });
  }

  /** Continues on the thread that was the last to finish its part of a batch. */
  private void endPause(OplogBatch batch) {
    try {
      entryApplier.put(batch);
    } catch (RuntimeException failure) {
      abandon(batch, failure);
    }
    if (!passed(batch) || queue.done()) {
      runStint();
    }
  }

  private boolean passed(OplogBatch batch) {
    if (queue.passed(batch)) {
      batch.notifyListener();
      return true;
    }
    return false;
  }
}
