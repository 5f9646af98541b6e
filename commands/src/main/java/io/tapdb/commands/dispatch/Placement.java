// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

/** On which thread a request runs. */
public enum Placement {
  /** On the thread that received it: the command never blocks. */
  INLINE,
  /** On that thread if everything it needs is in memory; otherwise it is restarted on a worker. */
  INLINE_IF_IN_MEMORY,
  /**
   * For a query that may be long: on the receiving thread if the {@link InlineExecutionPolicy}
   * admits it and it does not block; otherwise it is {@link #RESTARTABLE}.
   */
  INLINE_IF_IDLE,
  /** On a worker, for a read that has no effect before its reply, and so can begin again. */
  RESTARTABLE,
  /** On a worker: it may read from disk or take long. */
  WORKER
}
