// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.HistoryHold;
import io.tapdb.engine.store.Snapshot;

/**
 * Sees whether writes have moved documents among the keys of a running step, whenever its {@link
 * ScanContext} changes snapshots. It counts such changes, or prevents them: the context then stays
 * with the last state before the move, which the store's history keeps between batches.
 */
final class MoveWatch {
  /**
   * A context that stays opens its snapshot anew after it has kept it so often. A state of the
   * history has one layer, so that lets go of the others which were unflushed at its time.
   */
  private static final int MAX_KEPT = 512;

  private final PlanNode step;
  private final Stage stage;
  private final CollectionEntry collection;
  private final boolean stays;

  /** That of the context's current or last snapshot. */
  private long timestamp;

  private HistoryHold hold;
  private int crossed;
  private long kept;

  /**
   * Begins at the current snapshot of a context.
   *
   * @param stage the step as it runs
   * @param stays whether the context should not cross a move before that stage has ended
   */
  MoveWatch(PlanNode step, Stage stage, ScanContext context, boolean stays) {
    this.step = step;
    this.stage = stage;
    this.collection = context.collection();
    this.stays = stays;
    this.timestamp = context.timestamp();
  }

  /** How many changes of the snapshot may have crossed a move. */
  int crossed() {
    return crossed;
  }

  /** Whether it may need the current snapshot again. */
  boolean mayStay() {
    return stays && !stage.stats().atEnd;
  }

  /**
   * Holds the context's state if it may be needed again. Called before the context leaves it, and
   * during a long scan, since the history may drop a state soon after its flush.
   */
  void secure(Snapshot current) {
    if (!mayStay()) {
      release();
    } else if (hold == null) {
      hold = current.hold();
    }
  }

  /** Notes that the context goes on at a newer timestamp. */
  void follow(long newer, boolean acrossMoves) {
    timestamp = newer;
    crossed += acrossMoves ? 1 : 0;
    release();
  }

  /** The context's state from the history; null if that lacks it, or if the open one will do. */
  Snapshot reopen(Snapshot newest, boolean isOpen) {
    boolean isDue = !isOpen || kept++ % MAX_KEPT == 0;
    return hold != null && isDue ? newest.reopen(hold) : null;
  }

  /** Whether there may have been moves since the context's state. */
  boolean hasMoves(Snapshot newest) {
    return hasMoves(step, newest);
  }

  private boolean hasMoves(PlanNode part, Snapshot newest) {
    if (part instanceof SeriesScan || hasTestedBranch(part)) {
      return newest.mayHaveMoves(collection.recordTable(), timestamp);
    }
    return part.index() != null
        ? newest.mayHaveMoves(part.index().table(), timestamp)
        : part.inputs().stream().anyMatch(input -> hasMoves(input.running(), newest));
  }

  /** Any update can then take a document from one branch to another. */
  private static boolean hasTestedBranch(PlanNode step) {
    return step.inputs().size() > 1
        && !step.inputs().stream()
            .allMatch(input -> input.running() instanceof IndexScan scan && !scan.testsKeys());
  }

  /** Lets go of the state that it holds, if any. */
  void release() {
    if (hold != null) {
      hold.close();
      hold = null;
    }
  }
}
