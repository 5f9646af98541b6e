// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.engine.admission.SyncBacklog;
import io.tapdb.engine.admission.TurnOrder;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Lets long writes into the lane one at a time, in a {@link TurnOrder}, and no faster than the
 * oplog reaches a majority's disks. So a short write finds at most one of them ahead of it in the
 * lane, and few in the oplog. Thread-safe.
 */
final class LongWrites {
  private final CommitLane lane;
  private final VersionStore store;
  private final Journal journal;
  private final InstantSource clock;
  private final Executor workers;
  private final TurnOrder<WriteJob<?>> waiting = new TurnOrder<>();
  private final SyncBacklog backlog = new SyncBacklog();

  /** The one that is in the lane's queue or on its way there, or null. */
  private volatile WriteJob<?> admitted;

  /** False only while nothing waits and nothing is in the backlog. */
  private volatile boolean isActive;

  LongWrites(
      CommitLane lane, VersionStore store, Journal journal, InstantSource clock, Executor workers) {
    this.lane = lane;
    this.store = store;
    this.journal = journal;
    this.clock = clock;
    this.workers = workers;
  }

  /** Submits a short job at once, and a long one in its turn; on the thread that has planned it. */
  void submit(WriteJob<?> job) {
    // others may be waiting for the documents of a transaction
    job.isLong =
        job.transaction == null
            && AdmissionPolicy.isLongWrite(
                Preemption.demand(), job.planned.writes().admissionBytes());
    if (!job.isLong) {
      lane.enqueue(job);
      return;
    }
    WriteJob<?> next;
    synchronized (this) {
      // a single document passes the later parts of bulk writes
      waiting.add(job, job.task.operation().meter().total());
      next = admitNext();
    }
    Preemption.countLongWrite(next != job);
    if (next != null) {
      lane.enqueue(next);
    }
  }

  boolean hasTurn(LaneItem item) {
    return item == admitted;
  }

  /** Called by the lane after an item, whatever has become of it, with the last entry before it. */
  void endTurn(LaneItem item, OpTime before) {
    if (!hasTurn(item)) {
      return;
    }
    WriteJob<?> next;
    synchronized (this) {
      admitted = null;
      if (store.published().isAfter(before)) {
        backlog.committed(store.published(), clock.millis());
      }
      next = admitNext();
    }
    if (next != null) {
      lane.enqueue(next);
    }
  }

  /** Looks again whether the next may go. A worker commits it: the caller may be the committer. */
  void resume() {
    WriteJob<?> next = isActive ? admitNext() : null;
    if (next != null && lane.isClosed()) {
      // the workers may have stopped
      lane.enqueue(next);
    } else if (next != null) {
      workers.execute(() -> lane.enqueue(next));
    }
  }

  private synchronized WriteJob<?> admitNext() {
    // set before the conditions are read, so that whoever changes one afterwards looks again
    isActive = true;
    long now = clock.millis();
    backlog.synced(store.maintenance().stable(), now);
    boolean admits = admitted == null && !waiting.isEmpty() && mayGo(waiting.peek(), now);
    if (admits) {
      admitted = waiting.take();
    }
    isActive = !waiting.isEmpty() || !backlog.isEmpty();
    return admits ? admitted : null;
  }

  private boolean mayGo(WriteJob<?> job, long nowMillis) {
    boolean onlyFails = lane.isClosed() || job.gate != lane.gate();
    long room = job.planned.writes().bytes() + AdmissionPolicy.LOG_HEADROOM_BYTES;
    return onlyFails
        || journal.writesThrough()
        || (!backlog.isFull(nowMillis) && journal.roomFor(room) != Journal.Room.LATER);
  }

  /** Ends those whose requests have been killed, and the waits whose time is over. */
  void sweep() {
    List<WriteJob<?>> all;
    synchronized (this) {
      List.copyOf(waiting.all()).stream()
          .filter(WriteJob::isRunningOrEnded)
          .forEach(waiting::remove);
      all = List.copyOf(waiting.all());
    }
    all.forEach(WriteJob::endIfStopped);
    resume();
  }
}
