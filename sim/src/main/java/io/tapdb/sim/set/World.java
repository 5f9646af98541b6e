// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.sim.backup.BackupHost;
import io.tapdb.sim.backup.BackupWorld;
import io.tapdb.sim.invariant.OneVotePerTerm;
import io.tapdb.sim.link.LinkRun;
import io.tapdb.sim.link.LinkWorld;
import io.tapdb.sim.link.LinkedSet;
import io.tapdb.sim.member.MemberWorld;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.StartDate;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** What the sets of a run share: one timeline and one network. */
public final class World {
  /** So few that the simulator's collections need several rounds of a feed. */
  private static final int ROUND_DOCUMENTS = 5;

  private static final RandomGeneratorFactory<RandomGenerator> RANDOM =
      RandomGeneratorFactory.of("L64X128MixRandom");

  private static final int HEALED = 7310932;
  private static final int RESUMED = 7310903;

  final SetSimulation.Settings settings;
  final RandomGenerator random;
  public final Trace trace = new Trace();
  public final Coverage coverage = new Coverage();
  final OneVotePerTerm votes = new OneVotePerTerm();
  public final Timeline timeline;
  public final SimNetwork network;

  /** One set, or two if the run has links. */
  final List<SimSet> sets = new ArrayList<>();

  /** Null if the run has one set. */
  LinkRun links;

  /** Null if the run takes no backups. */
  BackupHost backups;

  private final RandomGenerator nodes;
  private BiConsumer<SimMember, NodeLog.Event> logReaders = (member, event) -> {};

  /** A world without sets. */
  public World(SetSimulation.Settings settings, RandomGenerator random, long startDate) {
    this.settings = settings;
    this.random = random;
    this.timeline = new Timeline(random(random.nextLong()), trace, startDate);
    this.nodes = random(random.nextLong());
    this.network = new SimNetwork(timeline, random(random.nextLong()), coverage, votes);
    if (settings.auth()) {
      network.logInBy(
          (caller, to, request, ready, refused) ->
              setAt(to).logins.use(caller, to, request, ready, refused));
    }
  }

  /** A world with the sets that the seed and the features of a run ask for. */
  static World draw(SetSimulation.Settings settings) {
    RandomGenerator random = random(settings.seed());
    boolean hasDamage = settings.has(SetSimulation.Feature.DAMAGE);
    SetPlan drawn = SetPlan.draw(random, settings.members());
    SetPlan plan = hasDamage ? drawn.forDamage(settings.seed()) : drawn;
    World world = new World(settings, random, StartDate.ofSet(settings.seed(), settings.seconds()));
    boolean hasLinks = settings.has(SetSimulation.Feature.LINKS);
    Map<String, String> others = hasDamage ? Map.of("maxHealingsPerDay", "1000") : Map.of();
    world.addSet(plan, hasLinks ? LinkRun.OF_ORIGIN : others);
    if (hasLinks) {
      world.links = world.linkToSecondSet();
    }
    if (settings.has(SetSimulation.Feature.BACKUPS)) {
      world.backups = world.backUp(world.sets.getLast());
    }
    return world;
  }

  /** Adds the hosts of a set, whose members are started with these further parameters. */
  public SimSet addSet(SetPlan plan, Map<String, String> parameters) {
    sets.add(new SimSet(this, "rs" + sets.size(), plan, parameters));
    return sets.getLast();
  }

  private LinkRun linkToSecondSet() {
    SetPlan plan = SetPlan.draw(random, settings.members());
    addSet(plan, LinkRun.ofReplica(sets.getFirst().hosts));
    List<LinkedSet> linked =
        sets.stream()
            .map(set -> LinkedSet.of(set.hosts, set.book, set.operator.run(), set::primary))
            .toList();
    LinkWorld world = new LinkWorld(timeline, network, random(random.nextLong()), coverage);
    LinkRun run = new LinkRun(world, linked.getFirst(), linked.getLast());
    sets.getFirst().invariants.addAll(run.invariantsOf(0));
    sets.getLast().invariants.addAll(run.invariantsOf(1));
    return run;
  }

  private BackupHost backUp(SimSet set) {
    BackupHost host =
        new BackupHost(
            new BackupWorld(
                timeline, network, random(random.nextLong()), coverage, set.hosts, set.book));
    if (settings.auth()) {
      set.logins.addTool(host.place());
    }
    return host;
  }

  public static RandomGenerator random(long seed) {
    return RANDOM.create(seed);
  }

  /** The surroundings of members that are started with these settings. */
  MemberWorld members(NodeSettings node) {
    NodeSettings small = node.withLimits(node.limits().withRoundDocuments(ROUND_DOCUMENTS));
    return new MemberWorld(
        timeline,
        network,
        nodes,
        nodes,
        trace,
        coverage,
        small,
        settings.strategies(),
        this::logged);
  }

  /** Adds a reader of all members' logs; it runs in the middle of their work. */
  public void readLogs(BiConsumer<SimMember, NodeLog.Event> reader) {
    logReaders = logReaders.andThen(reader);
  }

  private void logged(SimMember member, NodeLog.Event event) {
    logReaders.accept(member, event);
    if (event.id() == HEALED) {
      coverage.count(Coverage.Event.HEALED);
    } else if (event.id() == RESUMED) {
      coverage.count(Coverage.Event.DATA_RESUMED);
    }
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
  public List<SimMember> hosts() {
    return sets.stream().flatMap(set -> set.hosts.stream()).toList();
  }
}
