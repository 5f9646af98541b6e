// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.model;

import io.tapdb.replica.parameter.Parameter;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.set.SimSet;
import java.io.IOException;
import java.io.UncheckedIOException;

/** What an operator can do on the hosts of a set, apart from sending commands. */
public final class Machines {
  private final SimSet set;

  public Machines(SimSet set) {
    this.set = set;
  }

  private SimMember host(String name) {
    return set.hosts.stream()
        .filter(host -> host.address().toString().equals(name))
        .findFirst()
        .orElseThrow();
  }

  public boolean isRunning(String name) {
    return host(name).isRunning();
  }

  /** What the readiness probe answers. */
  public boolean isReady(String name) {
    SimMember host = host(name);
    return host.isRunning() && !host.isPaused() && host.node().isReady();
  }

  /** Stops the node as a service manager does: cleanly, or else by force. */
  public void stop(String name) {
    SimMember host = host(name);
    if (!host.isRunning()) {
      return;
    }
    if (host.isPaused() || host.hasFailingDisk()) {
      host.kill();
      return;
    }
    try {
      host.stop();
    } catch (IOException unsynced) {
      host.kill();
    }
  }

  /** Starts the node, unless it runs or its machine is dead. */
  public void start(String name) {
    SimMember host = host(name);
    if (!host.isRunning() && !set.lost.contains(host)) {
      try {
        host.start();
      } catch (IOException refused) {
        throw new UncheckedIOException(host + " does not start", refused);
      }
    }
  }

  /** Restarts the node with that {@code maxHealingsPerDay}, and returns its usual value. */
  public long restartWithHealingLimit(String name, long limit) {
    stop(name);
    start(name);
    Parameter<Long> parameter = host(name).node().parameters().maxHealingsPerDay;
    long usual = parameter.get();
    parameter.put(limit);
    return usual;
  }

  /** Restarts the node with an empty data directory. */
  public void reinstall(String name) {
    stop(name);
    set.wipe(host(name));
    start(name);
  }
}
