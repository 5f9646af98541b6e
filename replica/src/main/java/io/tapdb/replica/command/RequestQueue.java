// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.ErrorCode;
import io.tapdb.replica.port.Workers;

/** Hands new requests to worker threads; the number of waiting requests is limited. */
public record RequestQueue(Workers workers) {
  /**
   * Runs a task on a worker.
   *
   * @throws io.tapdb.document.TapdbException when too many requests wait already
   */
  void run(Invocation invocation, Runnable task) {
    check(threadsFor(invocation).tryExecute(task));
  }

  /** The same for a request that was tried on the event loop, so it is likely to be short. */
  void runShort(Invocation invocation, Runnable task) {
    check(threadsFor(invocation).tryExecuteShort(task));
  }

  private Workers threadsFor(Invocation invocation) {
    return invocation.operation().usesReserve() ? workers.reserve() : workers;
  }

  private static void check(boolean queued) {
    if (!queued) {
      throw ErrorLabels.overloaded(
          ErrorCode.ADMISSION_QUEUE_OVERFLOW,
          "too many requests wait already; the request was not started, try it again later");
    }
  }
}
