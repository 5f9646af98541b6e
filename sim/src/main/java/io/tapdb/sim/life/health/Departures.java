// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.health;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.InjectedFaults.Lasting;
import io.tapdb.sim.life.model.LogLine;
import io.tapdb.sim.life.model.Machines;
import io.tapdb.sim.set.FaultKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Judges each member that could go on serving, and leaves to heal: the others must be enough for a
 * majority. A simulated copy is mostly too short to be noticed as an outage; a real one is not.
 */
final class Departures {
  private static final int RESYNC_BEGUN = 7310923;
  private static final int HEALING_STATE = 7310931;

  /** How long before its copy a member that was able to serve has last been ready. */
  private static final long READY_MILLIS = 2000;

  /** No copy is shorter, so two that begin within this time overlap. */
  private static final long MIN_COPY_MILLIS = 1000;

  /** How long an accepted {@code resync} may begin copies. */
  private static final long RESYNC_MILLIS = 130_000;

  /** How long the last answer of a dead host may still count. */
  private static final long ANSWER_MILLIS = 5000;

  private final Deployment deployment;
  private final Client client;
  private final Machines machines;
  private final Map<String, Long> readyAt = new HashMap<>();
  private final Map<String, Long> resyncedAt = new HashMap<>();
  private final Map<String, Long> leftAt = new HashMap<>();

  Departures(Deployment deployment, Client client, Machines machines) {
    this.deployment = deployment;
    this.client = client;
    this.machines = machines;
    deployment.onLog(RESYNC_BEGUN, line -> resyncedAt.put(line.host(), line.millis()));
    deployment.onLog(HEALING_STATE, this::decided);
  }

  /** Notes which members are ready; called at least once a second. */
  void sample() {
    client.hosts().stream()
        .filter(machines::isReady)
        .forEach(host -> readyAt.put(host, deployment.millis()));
  }

  private void decided(LogLine line) {
    String host = line.host();
    leftAt.remove(host);
    if (!line.text("healing").equals("copying") || !isVoluntary(host)) {
      return;
    }
    leftAt.put(host, line.millis());
    Set<String> gone = new TreeSet<>(client.hosts());
    gone.removeIf(each -> !isWithin(MIN_COPY_MILLIS, leftAt, each) && !isLongDead(each));
    client.send(
        host,
        "admin",
        json("{replSetGetConfig: 1}"),
        config -> {
          if (config.isOk() && !deployment.operatorLog().isDisturbing()) {
            judge(line, Configuration.of(config), gone);
          }
        });
  }

  private void judge(LogLine line, Configuration config, Set<String> gone) {
    if (config.canCommitWith(each -> each.equals(line.host()) || !gone.contains(each))
        && !config.canCommitWith(each -> !gone.contains(each))) {
      throw deployment.broken(
          Guarantee.AVAILABILITY,
          "a member that can serve leaves to heal, and no majority is left without %s: %s",
          gone,
          line);
    }
  }

  private boolean isVoluntary(String host) {
    return isWithin(READY_MILLIS, readyAt, host)
        && !isWithin(RESYNC_MILLIS, resyncedAt, host)
        && faultsOf(host).stream().allMatch(Lasting::isBenign)
        && !deployment.faults().kinds().contains(FaultKind.READ_ERROR);
  }

  private boolean isLongDead(String host) {
    return faultsOf(host).stream()
        .filter(fault -> fault.kind() == FaultKind.DEAD_HOST)
        .anyMatch(fault -> deployment.millis() - fault.sinceMillis() > ANSWER_MILLIS);
  }

  private List<Lasting> faultsOf(String host) {
    return deployment.faults().lasting().stream()
        .filter(fault -> fault.host().equals(host))
        .toList();
  }

  private boolean isWithin(long millis, Map<String, Long> events, String host) {
    return deployment.millis() - events.getOrDefault(host, -millis) < millis;
  }
}
