// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.Wait;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Writes that wait beside the lane, so that others pass them: large ones for the memory that other
 * plans hold or for a flush, and any for the {@link FormatGate}. Thread-safe.
 */
final class WaitingWrites {
  /** After so many flushes a write takes its place in the queue, however busy small ones are. */
  private static final int MAX_FLUSHES = 8;

  private final Consumer<LaneItem> lane;
  private final VersionStore store;
  private final Admission admission;
  private final long maxKeyBytes;
  private final Reservation ofOwnWrites;
  private final AtomicLong heldByPlans = new AtomicLong();
  private final Deque<WriteJob<?>> forMemory = new ArrayDeque<>();
  private final List<WriteJob<?>> forFlush = new ArrayList<>();
  private final List<WriteJob<?>> forFormat = new ArrayList<>();
  private volatile FormatGate format = FormatGate.OPEN;
  private boolean isOpeningFormat;

  /** What was flushed when the first of {@link #forFlush} came; null while there is none. */
  private volatile OpTime flushed;

  WaitingWrites(
      Consumer<LaneItem> lane, VersionStore store, Admission admission, WriteAccounts accounts) {
    this.lane = lane;
    this.store = store;
    this.admission = admission;
    this.maxKeyBytes = accounts.maxKeyBytes();
    this.ofOwnWrites = accounts.reserve().open();
  }

  /**
   * The memory for the plans of one write; to be closed. The node's own writes, such as those of
   * links, are charged to the reserve and never lack memory.
   */
  PlanMemory memoryFor(Operation operation) {
    boolean own = operation.memory() == Reservation.UNCOUNTED;
    Reservation reservation = own ? ofOwnWrites : operation.memory();
    return new PlanMemory(reservation, operation.meter(), maxKeyBytes, own, this);
  }

  long heldByPlans() {
    return heldByPlans.get();
  }

  void addToPlans(long bytes) {
    heldByPlans.addAndGet(bytes);
  }

  /** Submits a job again when another plan has given its memory back; fails it if none can. */
  void awaitMemory(WriteJob<?> job, PlanMemory.NoRoom shortage) {
    // the others may be waiting for the transaction that a job commits
    if (!shortage.isDueToPlans || job.transaction != null) {
      job.failed(shortage.refusal);
      return;
    }
    job.task.operation().waitsFor(Wait.MEMORY);
    job.discardPlan();
    job.returnClaim();
    synchronized (this) {
      if (heldByPlans() > 0) {
        forMemory.add(job);
        return;
      }
    }
    lane.accept(job);
  }

  /** Submits the job that has waited longest for memory; its end wakes the one after it. */
  void wakeNext() {
    WriteJob<?> next;
    synchronized (this) {
      forMemory.removeIf(WriteJob::isRunningOrEnded);
      next = forMemory.poll();
    }
    if (next != null) {
      lane.accept(next);
    }
  }

  /** Sets a job aside if it is large and the room that is left is for small ones; lane only. */
  boolean awaitsFlush(WriteJob<?> job) {
    boolean isLarge = job.isLong || job.planned.writes().isLarge();
    if (!isLarge || job.flushes >= MAX_FLUSHES || admission.takesLarge()) {
      return false;
    }
    job.task.operation().waitsFor(Wait.MEMORY);
    job.flushes++;
    job.returnClaim();
    synchronized (this) {
      flushed = forFlush.isEmpty() ? store.flushed() : flushed;
      forFlush.add(job);
    }
    resume();
    return true;
  }

  boolean waitForFlush() {
    return flushed != null;
  }

  /** Submits those that wait for a flush again, if there was one or there is room. */
  void resume() {
    OpTime before = flushed;
    if (before != null && (admission.takesLarge() || !before.equals(store.flushed()))) {
      resumeAnyway();
    }
  }

  void resumeAnyway() {
    List<WriteJob<?>> all;
    synchronized (this) {
      all = List.copyOf(forFlush);
      forFlush.clear();
      flushed = null;
    }
    all.forEach(lane);
  }

  void formatGate(FormatGate gate) {
    format = gate;
  }

  /** Sets a job aside if it needs the new format, until the gate is open; lane only. */
  boolean awaitsFormat(WriteJob<?> job) {
    if (!job.planned.writes().needsNewFormat() || format.isOpen()) {
      return false;
    }
    job.outdated = true;
    job.returnClaim();
    synchronized (this) {
      forFormat.removeIf(WriteJob::isRunningOrEnded);
      forFormat.add(job);
      if (isOpeningFormat) {
        return true;
      }
      isOpeningFormat = true;
    }
    format.open(
        () -> takeForFormat().forEach(lane),
        why -> takeForFormat().stream().filter(WriteJob::claim).forEach(each -> each.failed(why)));
    return true;
  }

  private synchronized List<WriteJob<?>> takeForFormat() {
    List<WriteJob<?>> all = List.copyOf(forFormat);
    forFormat.clear();
    isOpeningFormat = false;
    return all;
  }

  /** Ends those whose requests have been killed. */
  void failKilledWrites() {
    List<WriteJob<?>> all;
    synchronized (this) {
      all = new ArrayList<>(forMemory);
      all.addAll(forFlush);
      all.addAll(forFormat);
    }
    all.forEach(WriteJob::endIfStopped);
  }
}
