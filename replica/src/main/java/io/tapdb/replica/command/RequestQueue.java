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
  void run(Runnable task) {
    if (!workers.tryExecute(task)) {
      throw ErrorLabels.overloaded(
          ErrorCode.ADMISSION_QUEUE_OVERFLOW,
          "too many requests wait already; the request was not started, try it again later");
    }
  }
}
