// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Operation;
import io.tapdb.engine.catalog.ReadView;

/**
 * A write request that can be planned repeatedly, on any thread, until there is no conflict.
 *
 * @param <R> the type of the answer
 */
public interface WriteTask<R> {
  /**
   * Plans the writes; read-only.
   *
   * @throws io.tapdb.document.TapdbException when the request cannot be executed
   */
  Planned<R> plan(ReadView view);

  /**
   * Called when the plan contains a document that an open transaction has changed. The task will be
   * planned again after that has ended; one of many documents should then plan for fewer.
   */
  default void blocked() {}

  /** The memory that its plan gets even when the node is short of it. */
  default long assuredBytes() {
    return 0;
  }

  /** The request behind the task; while the task waits, it is checked for having been killed. */
  default Operation operation() {
    return Operation.UNSTOPPABLE;
  }

  /**
   * Writes and the answer to return once they are committed.
   *
   * @param writes what to do, which may be nothing
   */
  record Planned<R>(WritePlan writes, R answer) {}
}
