// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import java.util.concurrent.Executor;

/**
 * Runs the orders of the member one at a time. A lengthy step must finish before the next order
 * begins, and of the orders that arrive meanwhile only the last one is executed. Confined to one
 * executor, except for {@link #submit}.
 */
final class DataPlaneQueue {
  private final Executor home;
  private int busy;
  private Runnable next;
  private boolean closed;

  DataPlaneQueue(Executor home) {
    this.home = home;
  }

  /** Submits an order, from any thread. */
  void submit(Runnable order) {
    home.execute(
        () -> {
          if (busy > 0) {
            next = order;
          } else if (!closed) {
            order.run();
          }
        });
  }

  /** A step begins that must finish before the next order. */
  void begin() {
    busy++;
  }

  /** The step has finished. */
  void end() {
    busy--;
    if (busy > 0) {
      return;
    }
    Runnable waiting = next;
    next = null;
    if (waiting != null && !closed) {
      waiting.run();
    }
  }

  /** Ignores all further orders. */
  void close() {
    closed = true;
  }

  /** Whether a step is in progress, or none may begin any more. */
  boolean isBusy() {
    return busy > 0 || closed;
  }

  boolean isClosed() {
    return closed;
  }
}
