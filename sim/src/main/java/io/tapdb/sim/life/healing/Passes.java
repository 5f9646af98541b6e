// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.healing;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.RequestLoop;
import io.tapdb.sim.life.model.Workload;
import io.tapdb.sim.set.FaultKind;
import java.util.random.RandomGenerator;

/**
 * An operator who begins scrubs and comparisons by hand and checks the storage, at random moments.
 */
public final class Passes implements Workload {
  private static final long MAX_PAUSE_MILLIS = 20_000;

  private final Deployment deployment;
  private final Client client;
  private final RandomGenerator random;
  private final RequestLoop loop;

  /** On the other days a difference goes unnoticed, and may be copied. */
  private boolean comparesToday;

  public Passes(Deployment deployment) {
    this.deployment = deployment;
    this.client = deployment.newClient();
    this.random = deployment.newRandom();
    this.loop = new RequestLoop(deployment, MAX_PAUSE_MILLIS, this::begin);
  }

  @Override
  public void start() {
    comparesToday = deployment.has(Feature.COMPARISONS) && random.nextBoolean();
    loop.start();
  }

  private void begin(Runnable done) {
    if (deployment.has(Feature.SCRUBS) && random.nextBoolean()) {
      client.hosts().forEach(host -> client.send(host, "admin", json("{scrub: 1}"), reply -> {}));
    } else if (comparesToday) {
      client.send("admin", json("{replSetCompare: 1}"), reply -> {});
    }
    if (random.nextInt(6) == 0) {
      deployment.faults().repair(fault -> fault.kind() == FaultKind.STORE_DAMAGE);
    }
    done.run();
  }

  @Override
  public void stop() {
    loop.stop();
  }
}
