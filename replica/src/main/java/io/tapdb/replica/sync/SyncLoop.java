// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.replica.port.NodePorts;
import java.util.concurrent.Executor;

/** The executor to which an initial sync is confined, with its calls and pauses. */
final class SyncLoop implements Executor {
  /** How long a source may take for a simple answer. */
  static final long ANSWER_MILLIS = 5000;

  private final NodePorts ports;
  private final Executor serial;
  private final PeerCalls calls;
  private volatile boolean stopped;

  SyncLoop(NodePorts ports) {
    this.ports = ports;
    this.serial = ports.threads().serial("initial sync");
    this.calls = new PeerCalls(ports.peers(), serial);
  }

  @Override
  public void execute(Runnable task) {
    serial.execute(task);
  }

  /** Calls whose answers arrive on this executor. */
  PeerCalls calls() {
    return calls;
  }

  /** Lets a source release a checkpoint, without waiting for its answer. */
  void release(HostPort source, long checkpoint) {
    calls.ask(
        source, CheckpointRequests.close(checkpoint), ANSWER_MILLIS, reply -> {}, failure -> {});
  }

  /** Runs a task after a pause, unless the node closes meanwhile. */
  void after(long millis, Runnable task) {
    Runnable unlessStopped =
        () -> {
          if (!stopped) {
            task.run();
          }
        };
    ports.workers().reserve().schedule(millis, () -> execute(unlessStopped));
  }

  void stop() {
    stopped = true;
  }

  boolean isStopped() {
    return stopped;
  }
}
