// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.admission.io.Preemption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Takes locks that may be held for long. */
final class Locks {
  private static final long CHECK_MILLIS = 20;

  private Locks() {}

  /** Waits for the lock until the operation is interrupted. Its holder is not preempted. */
  static void take(ReentrantLock lock, Operation operation) {
    try {
      while (!lock.tryLock(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
        operation.checkForInterrupt();
      }
    } catch (InterruptedException ending) {
      throw new TapdbException(ErrorCode.INTERRUPTED_AT_SHUTDOWN, "the node is shutting down");
    }
    Preemption.disable();
  }

  /** Ends {@link #take}. */
  static void release(ReentrantLock lock) {
    lock.unlock();
    Preemption.enable();
  }
}
