// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.forming;

import io.tapdb.election.config.MemberList;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.sim.invariant.OneVotePerTerm;
import io.tapdb.sim.member.MemberWorld;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.NetworkFaultRates;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.report.Violation;
import io.tapdb.sim.set.SetSimulation;
import io.tapdb.sim.time.StartDate;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** The hosts of a run, their network and time; checks {@link OneSet} after every event. */
final class FormingWorld {
  private static final OplogSettings OPLOG = new OplogSettings(1 << 20, 1 << 16, 1 << 18, 0);
  private static final NodeSettings NODE = MemberWorld.settings("rs0", OPLOG, Map.of());
  private static final NetworkFaultRates POOR =
      new NetworkFaultRates(0.02, 0.02, 0.01, 20_000, 0.05, 4_000_000);

  final List<SimMember> hosts = new ArrayList<>();
  final Trace trace = new Trace();
  final RandomGenerator random;
  final Timeline timeline;
  final SimNetwork network;

  private final SetSimulation.Settings settings;
  private final MemberWorld members;
  private final OneSet oneSet = new OneSet();

  FormingWorld(SetSimulation.Settings settings) {
    this.settings = settings;
    this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(settings.seed());
    this.timeline =
        new Timeline(random, trace, StartDate.ofSet(settings.seed(), settings.seconds()));
    Coverage coverage = new Coverage();
    this.network = new SimNetwork(timeline, random, coverage, new OneVotePerTerm());
    this.members =
        new MemberWorld(
            timeline,
            network,
            random,
            random,
            trace,
            coverage,
            NODE,
            settings.strategies(),
            this::logged);
  }

  private void logged(SimMember member, NodeLog.Event event) {
    settings
        .listener()
        .accept(
            timeline.millis()
                + " m"
                + member.place()
                + " "
                + event.message()
                + " "
                + event.attributes());
  }

  /** Adds hosts; every node has the longer list from its next start on. */
  void add(int count) {
    for (int i = 0; i < count; i++) {
      hosts.add(new SimMember(members));
    }
    MemberList listed = new MemberList(hosts.stream().map(SimMember::address).toList());
    hosts.forEach(host -> host.settings(NODE.withMembers(listed)));
  }

  SimMember any(List<SimMember> among) {
    return among.get(random.nextInt(among.size()));
  }

  /** Starts or resumes the node. */
  void revive(SimMember host) throws IOException {
    if (!host.isRunning()) {
      host.start();
    } else if (host.isPaused()) {
      host.resume();
    }
  }

  void crash(SimMember host) {
    if (host.isRunning() && random.nextBoolean()) {
      host.kill();
    } else if (host.isRunning()) {
      host.losePower(random.nextBoolean());
    }
  }

  void wipe(SimMember host) {
    crash(host);
    host.wipe();
    oneSet.wiped(host);
  }

  /** Begins or ends a fault among these hosts; no disk is lost. */
  void disturb(List<SimMember> among) throws IOException {
    SimMember host = any(among);
    switch (random.nextInt(12)) {
      case 0 -> crash(host);
      case 1 -> {
        if (host.isRunning() && !host.isPaused()) {
          host.pause();
        }
      }
      case 2 -> network.cut(host.place(), any(among).place());
      case 3 -> network.faultRates(random.nextBoolean() ? POOR : NetworkFaultRates.FAIR);
      case 4, 5 ->
          among.forEach(from -> among.forEach(to -> network.heal(from.place(), to.place())));
      default -> revive(host);
    }
  }

  void isolate(SimMember host) {
    for (SimMember other : hosts) {
      network.cut(host.place(), other.place());
      network.cut(other.place(), host.place());
    }
  }

  /** Ends all faults. */
  void heal() throws IOException {
    network.healAll();
    network.quickenAll();
    network.faultRates(NetworkFaultRates.FAIR);
    for (SimMember host : hosts) {
      revive(host);
    }
  }

  /** Lets time pass up to the event after which the condition holds; false if there is none. */
  boolean runUntil(long millis, BooleanSupplier condition) {
    long end = timeline.now() + millis * 1000;
    while (!condition.getAsBoolean()) {
      if (!timeline.step(end)) {
        return false;
      }
      int owner = timeline.last().owner();
      if (owner >= 0 && owner < hosts.size() && hosts.get(owner).isRunning()) {
        SimMember host = hosts.get(owner);
        requireNone("OneSet", oneSet.after(host));
        requireNone("Fault", host.faults());
        requireNone("InternalError", host.errors());
      }
    }
    return true;
  }

  private void requireNone(String invariant, List<?> problems) {
    if (!problems.isEmpty()) {
      throw violation(invariant, problems.getFirst().toString(), null);
    }
  }

  Violation violation(String invariant, String problem, Throwable cause) {
    return new Violation(
        invariant,
        String.format(
            Locale.ROOT,
            "seed %d, after %d ms: %s: %s | replay: tapdb sim --seed %d --members %d --forming",
            settings.seed(),
            timeline.millis(),
            invariant,
            problem,
            settings.seed(),
            settings.members()),
        cause);
  }
}
