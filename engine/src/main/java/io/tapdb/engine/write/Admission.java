// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.store.VersionStore;

/**
 * Decides which work of a lane can be done now, which has to wait, and which is refused. Queried on
 * the lane; changed by any thread, which must then make the lane check again.
 */
final class Admission {
  private final VersionStore store;
  private final Journal journal;
  private final WriteGateHolder leadership;
  private final WritePause pause = new WritePause();
  private volatile boolean diskFull;
  private volatile boolean held;
  private volatile boolean closed;
  private volatile ErrorCode damaged;

  Admission(VersionStore store, Journal journal, WriteGateHolder leadership) {
    this.store = store;
    this.journal = journal;
    this.leadership = leadership;
  }

  /**
   * Sets whether the disk under the store is full: writes are then refused rather than kept
   * waiting.
   */
  void diskFull(boolean full) {
    diskFull = full;
  }

  /** Makes everything that changes data wait, or resumes it. */
  void hold(boolean hold) {
    held = hold;
  }

  /** Refuses everything from now on. */
  void close() {
    closed = true;
    held = false;
  }

  /** Makes damage the reason that is given once it is closed; the first code stays. */
  synchronized void damaged(ErrorCode code) {
    if (damaged == null) {
      damaged = code;
    }
  }

  TapdbException whyClosed() {
    return damaged != null ? Refusals.damaged(damaged) : Refusals.shuttingDown();
  }

  boolean isClosed() {
    return closed;
  }

  WritePause pause() {
    return pause;
  }

  /** Whether an item has to wait, and with it all that came after it. */
  boolean mustWait(LaneItem item) {
    return switch (item) {
      case WriteJob<?> job -> room(job) == Journal.Room.LATER;
      case LaneItem.Errand errand -> false;
      case TransactionStatement<?> statement -> false;
      case OplogBatch batch -> !closed && !acceptsEntries();
    };
  }

  /** Whether entries from another node can be applied now. */
  boolean acceptsEntries() {
    return !closed && !held && hasRoom();
  }

  /** Whether a large write is treated like any other, rather than set aside until a flush. */
  boolean takesLarge() {
    return closed || diskFull || store.room().forLargeWrite();
  }

  private boolean hasRoom() {
    return diskFull ? store.room().onFullDisk() : store.room().forWrite();
  }

  /** Whether there is room for a write; one that fails anyway needs none. */
  Journal.Room room(WriteJob<?> job) {
    if (closed || isGateReplaced(job)) {
      return Journal.Room.YES;
    }
    if (held || pause.blocks(job.gate)) {
      return Journal.Room.LATER;
    }
    if (job.beginsTerm()) {
      // it is small, and freeing space may need a primary
      return journal.roomForNewTerm(job.planned.writes().bytes());
    }
    if (!hasRoom()) {
      return diskFull ? Journal.Room.FULL : Journal.Room.LATER;
    }
    if (!store.room().inStableStore() && !job.planned.writes().onlyRemoves()) {
      return Journal.Room.FULL;
    }
    return journal.roomFor(job.planned.writes().bytes());
  }

  /** Whether the gate that admitted the write has been replaced, so that it has to fail. */
  private boolean isGateReplaced(WriteJob<?> job) {
    return job.beginsTerm()
        ? !leadership.isLatestRequest(job.openRequest)
        : job.gate != leadership.gate();
  }

  /** The error for a write that has reached its turn but cannot be committed; null if it can. */
  TapdbException refusal(WriteJob<?> job) {
    if (closed) {
      return whyClosed();
    }
    return isGateReplaced(job) ? WriteGate.replacedError() : refusal(job, room(job));
  }

  /** The error for a write that has only that much room; null if it is enough. */
  TapdbException refusal(WriteJob<?> job, Journal.Room room) {
    return switch (room) {
      case FULL -> store.room().inStableStore() ? Refusals.diskFull() : Refusals.memoryFull();
      case NEVER -> Refusals.tooLarge(job.planned.writes().bytes());
      case YES, LATER -> null;
    };
  }

  /**
   * Opens the gate of a write that begins a term; false if another role has been requested since.
   */
  boolean open(WriteJob<?> job) {
    return !job.beginsTerm() || leadership.open(job.openRequest, job.gate);
  }
}
