// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import io.tapdb.server.process.NodeProcess;
import io.tapdb.server.rehearsal.Rehearsal;
import java.io.IOException;

/**
 * The shutdown hook: closes the node when a signal arrives, and exits with 0 if that succeeds.
 *
 * <p>Before a node serves there is nothing to save: the next start repeats what this one has done.
 */
final class ShutdownHook {
  private volatile NodeProcess node;
  private volatile Rehearsal rehearsal;
  private volatile boolean disabled;

  /** Installs the hook. */
  void install() {
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::end));
  }

  /** Sets the node to close on exit. */
  void setNode(NodeProcess served, Rehearsal beside) {
    rehearsal = beside;
    node = served;
  }

  /** Disables the hook: the process is about to exit with its own exit code. */
  void disable() {
    disabled = true;
  }

  private void end() {
    if (disabled) {
      return;
    }
    int exitCode = 0;
    NodeProcess serving = node;
    if (serving != null) {
      try {
        rehearsal.end();
        serving.close();
      } catch (IOException | InterruptedException failed) {
        System.err.println("tapdb: " + failed.getMessage());
        exitCode = 1;
      }
    }
    Runtime.getRuntime().halt(exitCode);
  }
}
