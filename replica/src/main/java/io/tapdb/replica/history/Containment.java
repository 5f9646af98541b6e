// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.NodeLog;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the failures of history from the node's threads, where any exception ends the process. Only
 * the first is logged, since the work is periodic. Thread-safe.
 */
final class Containment {
  private static final int LOG_FAILED = 60611;

  private final NodeLog log;
  private final AtomicBoolean warned = new AtomicBoolean();

  Containment(NodeLog log) {
    this.log = log;
  }

  void run(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException failure) {
      if (!warned.getAndSet(true)) {
        log.warn(
            NodeLog.Component.CONTROL,
            LOG_FAILED,
            "The node's history lacks a sample or an event; no data are affected",
            new DocWriter().put("error", failure.toString()));
      }
    }
  }
}
