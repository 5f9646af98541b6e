// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.operator;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.sim.life.health.Configuration;
import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Machines;
import io.tapdb.sim.life.model.Reply;
import io.tapdb.sim.set.FaultKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/** The operator's planned work, done as the manual says and whatever faults strike meanwhile. */
public final class Maintenance {
  private static final long PATIENCE_MILLIS = 30_000;

  private final Deployment deployment;
  private final Machines machines;
  private final Client client;
  private final Reconfigurations reconfigurations;
  private final Runbook runbook;
  private final RandomGenerator random;

  public Maintenance(Deployment deployment, Machines machines) {
    this.deployment = deployment;
    this.machines = machines;
    this.client = deployment.newClient();
    this.reconfigurations = new Reconfigurations(deployment, client, machines);
    this.runbook = new Runbook(deployment, client, machines);
    this.random = deployment.newRandom();
  }

  /** Does the work of one day, which is often none. */
  public void run() {
    if (deployment.has(Feature.RECONFIGS) && random.nextInt(3) == 0) {
      deployment.runFor(random.nextLong(10_000));
      reconfigurations
          .committed()
          .ifPresent(config -> deployment.operatorLog().disturb(() -> reconfigure(config)));
    }
    if (deployment.has(Feature.ROLLING_RESTARTS) && random.nextInt(4) == 0) {
      deployment.runFor(random.nextLong(10_000));
      reconfigurations.committed().ifPresent(this::restartOneByOne);
    }
  }

  /** On some days, recopies a member without a look at health, and relies on the refusals. */
  public void resyncAnyMember() {
    if (deployment.has(Feature.RESYNCS) && random.nextBoolean()) {
      reconfigurations.committed().map(Configuration::of).ifPresent(this::resyncAnyOf);
    }
  }

  private void resyncAnyOf(Configuration config) {
    List<String> hosts = new ArrayList<>(config.hosts(Configuration.Member::hasData));
    Collections.shuffle(hosts, random);
    String host = hosts.getFirst();
    // the source may differ unnoticed, and the spare may be copying it
    boolean leavesIntactCopy =
        config.hosts(Configuration.Member::isDataVoter).stream()
            .filter(other -> !other.equals(host) && !other.equals(client.hosts().getLast()))
            .anyMatch(
                other -> deployment.faults().of(other).stream().noneMatch(FaultKind::isOfData));
    if (leavesIntactCopy) {
      String from = random.nextBoolean() ? "" : ", from: '" + hosts.getLast() + "'";
      deployment.reached(Feature.RESYNCS);
      runbook.resync(host, "{resync: 1" + from + "}", config);
    }
  }

  /** Restarts the primary last, and gives up when one of the others does not become ready. */
  private void restartOneByOne(Reply config) {
    List<String> hosts =
        Configuration.of(config).hosts().stream()
            .sorted(Comparator.comparing(config.host()::equals))
            .toList();
    for (String host : hosts) {
      if (!deployment.poll(
          PATIENCE_MILLIS,
          () -> hosts.stream().allMatch(other -> other.equals(host) || machines.isReady(other)))) {
        return;
      }
      deployment.operatorLog().disturb(() -> restart(host));
    }
  }

  private void restart(String host) {
    deployment.log("the operator restarts %s", host);
    client.call(host, "admin", json("{replSetStepDown: 15}"));
    machines.stop(host);
    deployment.runFor(random.nextLong(200, 5000));
    machines.start(host);
    deployment.reached(Feature.ROLLING_RESTARTS);
  }

  private void reconfigure(Reply config) {
    List<String> members = Configuration.of(config).hosts();
    String spare = client.hosts().getLast();
    if (random.nextBoolean()) {
      int priority = random.nextInt(4);
      reconfigurations.setPriority(
          members.get(random.nextInt(members.size())),
          priority,
          priority == 0 && random.nextBoolean());
    } else if (!members.contains(spare)) {
      reconfigurations.add(spare);
    } else if (members.size() == client.hosts().size()) {
      reconfigurations.remove(spare);
    }
  }
}
