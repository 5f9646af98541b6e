// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.sim.invariant.OneVotePerTerm;
import io.tapdb.sim.member.MemberWorld;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** What the sets of a run share: one timeline and one network. */
final class World {
  private static final RandomGeneratorFactory<RandomGenerator> RANDOM =
      RandomGeneratorFactory.of("L64X128MixRandom");

  final SetSimulation.Settings settings;
  final RandomGenerator random;
  final Trace trace = new Trace();
  final Coverage coverage = new Coverage();
  final OneVotePerTerm votes = new OneVotePerTerm();
  final Timeline timeline;
  final SimNetwork network;

  /** One set, or two if the run has links. */
  final List<SimSet> sets = new ArrayList<>();

  private final RandomGenerator nodes;

  World(SetSimulation.Settings settings) {
    this.settings = settings;
    this.random = random(settings.seed());
    SetPlan plan = SetPlan.draw(random, settings.members());
    this.timeline = new Timeline(random(random.nextLong()), trace);
    this.nodes = random(random.nextLong());
    this.network = new SimNetwork(timeline, random(random.nextLong()), coverage, votes);
    sets.add(new SimSet(this, "rs0", plan));
    if (settings.has(SetSimulation.Feature.LINKS)) {
      sets.add(new SimSet(this, "rs1", SetPlan.draw(random, settings.members())));
    }
    if (settings.auth()) {
      network.logInBy(
          (caller, to, request, ready, refused) ->
              setAt(to).logins.use(caller, to, request, ready, refused));
    }
  }

  static RandomGenerator random(long seed) {
    return RANDOM.create(seed);
  }

  /** The surroundings of members that are started with these settings. */
  MemberWorld members(NodeSettings node) {
    return new MemberWorld(
        timeline,
        network,
        nodes,
        nodes,
        trace,
        coverage,
        node,
        settings.strategies(),
        this::logged);
  }

  private void logged(SimMember member, NodeLog.Event event) {
    String source = timeline.millis() + " m" + member.place() + " " + event.component();
    settings.listener().accept(source + " " + event.message() + " " + event.attributes());
  }

  /** The set that has a host at that place, or null if the place is a client's. */
  SimSet setAt(int place) {
    for (SimSet set : sets) {
      if (set.hasHostAt(place)) {
        return set;
      }
    }
    return null;
  }

  /** The hosts of all sets. */
  List<SimMember> hosts() {
    return sets.stream().flatMap(set -> set.hosts.stream()).toList();
  }
}
