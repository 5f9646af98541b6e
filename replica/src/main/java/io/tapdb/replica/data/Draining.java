// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.replica.port.NodePorts;
import java.util.function.BooleanSupplier;

/**
 * Waits until no task uses the data, without blocking a thread.
 *
 * @param interrupt ends requests and cursors; called repeatedly
 */
record Draining(NodePorts ports, Runnable interrupt, BooleanSupplier isUnused) {
  private static final long POLL_MILLIS = 2;
  private static final long LONGEST_WAIT_NANOS = 60_000_000_000L;

  /** Runs a task on a worker then, or stops the node if that takes too long. */
  void then(Runnable task) {
    poll(ports.clock().nanos() + LONGEST_WAIT_NANOS, task);
  }

  private void poll(long deadline, Runnable task) {
    interrupt.run();
    if (isUnused.getAsBoolean()) {
      ports.workers().reserve().execute(task);
    } else if (ports.clock().nanos() > deadline) {
      ports
          .onFault()
          .accept(
              new IllegalStateException(
                  "requests did not end in time for the data to be reopened"));
    } else {
      ports.workers().reserve().schedule(POLL_MILLIS, () -> poll(deadline, task));
    }
  }
}
