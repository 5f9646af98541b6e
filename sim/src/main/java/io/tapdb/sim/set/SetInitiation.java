// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.SetConfig;
import io.tapdb.sim.member.SimMember;
import java.io.IOException;

/** The start of a run: all hosts start, and the operator initiates the set. */
final class SetInitiation {
  private static final long LONGEST_MILLIS = 60_000;

  private final SetSimulation simulation;
  private final SimSet set;
  private Doc reply;

  SetInitiation(SetSimulation simulation, SimSet set) {
    this.simulation = simulation;
    this.set = set;
  }

  void run() throws IOException {
    for (SimMember host : set.hosts) {
      host.start();
    }
    SetConfig config =
        set.plan.config(set.name, set.hosts.stream().map(SimMember::address).toList(), set.random);
    set.operator.initiate(config, answer -> reply = answer);
    boolean answered = simulation.runUntil(LONGEST_MILLIS, () -> reply != null);
    if (!answered || !Operator.isOk(reply)) {
      throw simulation.violation("Liveness", "replSetInitiate was answered with " + reply, null);
    }
    if (!simulation.runUntil(LONGEST_MILLIS, () -> set.primary() != null)) {
      throw simulation.violation("Liveness", "a new set has no primary", null);
    }
  }
}
