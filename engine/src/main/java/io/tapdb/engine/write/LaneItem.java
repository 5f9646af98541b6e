// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.TapdbException;

/** One unit of work for a commit lane. */
sealed interface LaneItem permits WriteJob, TransactionStatement, LaneItem.Errand, OplogBatch {
  /** Ends it if its request has been killed; on any thread. */
  default void endIfStopped() {}

  /** Fails it, although it may be half done; lane only. */
  default void abandon(TapdbException why) {
    switch (this) {
      case WriteJob<?> job -> job.failed(why);
      case TransactionStatement<?> statement -> statement.fail(why);
      case OplogBatch batch -> batch.fail(why);
      case Errand errand -> {}
    }
  }

  /** Whether a thread works on it or has ended it. */
  default boolean isRunningOrEnded() {
    return false;
  }

  /** About how many bytes it adds to the log and the memtable; 0 if that is not known yet. */
  default long bytes() {
    return 0;
  }

  /** Work to be done between two writes. */
  record Errand(Runnable work) implements LaneItem {}
}
