// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.election.config.SetConfig;
import io.tapdb.election.view.CoreView;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.sim.access.Logins;
import io.tapdb.sim.access.RightsFollowUsers;
import io.tapdb.sim.client.ClientWorld;
import io.tapdb.sim.client.DiaryBook;
import io.tapdb.sim.client.ExactlyOnce;
import io.tapdb.sim.client.Histories;
import io.tapdb.sim.client.MajorityReads;
import io.tapdb.sim.client.SimClient;
import io.tapdb.sim.client.SnapshotBook;
import io.tapdb.sim.invariant.CommitIsOnMajority;
import io.tapdb.sim.invariant.CommitPointOnlyRises;
import io.tapdb.sim.invariant.ConfigsOnlyRise;
import io.tapdb.sim.invariant.DurableIsOnDisk;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.invariant.LeaderHasAllCommitted;
import io.tapdb.sim.invariant.LogBook;
import io.tapdb.sim.invariant.OneLeaderPerTerm;
import io.tapdb.sim.invariant.OneVotePerTerm;
import io.tapdb.sim.invariant.OnlyCommittedIsFlushed;
import io.tapdb.sim.invariant.RollbackFilesKeepAll;
import io.tapdb.sim.invariant.StateWatch;
import io.tapdb.sim.member.MemberWorld;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import io.tapdb.sim.watch.CommittedLog;
import io.tapdb.sim.watch.WatchWorld;
import io.tapdb.sim.watch.Watchers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** The parts of one run: hosts, network, clients and invariants. */
final class SimSet {
  private static final RandomGeneratorFactory<RandomGenerator> RANDOM =
      RandomGeneratorFactory.of("L64X128MixRandom");

  /** Transactions that clients abandon must not hold up others for long; passwords are cheap. */
  private static final Map<String, String> PARAMETERS =
      Map.of(
          "syncdelay",
          "3",
          "transactionLifetimeLimitSeconds",
          "4",
          "transactionWaitMillis",
          "100",
          "scramSHA256IterationCount",
          "5000");

  final SetPlan plan;
  final RandomGenerator random;
  final Trace trace = new Trace();
  final Coverage coverage = new Coverage();
  final Timeline timeline;
  final List<SimMember> hosts = new ArrayList<>();

  /** Hosts that were given up: their data must not come back. */
  final Set<SimMember> lost = new LinkedHashSet<>();

  final SimNetwork network;
  final LogBook book = new LogBook(coverage);
  final List<Invariant> invariants = new ArrayList<>();
  final CommittedLog committed = new CommittedLog(book);
  final Histories histories = new Histories();
  final MajorityReads reads = new MajorityReads(book);
  final ExactlyOnce once = new ExactlyOnce();
  final SnapshotBook snapshots = new SnapshotBook(book.documents());
  final DiaryBook diaries;
  final List<SimClient> clients = new ArrayList<>();
  final Operator operator;
  final Watchers watchers;

  /** Null without access control. */
  final Logins logins;

  SimSet(SetSimulation.Settings settings) {
    long seed = settings.seed();
    this.random = RANDOM.create(seed);
    this.plan = SetPlan.draw(random, settings.members());
    this.timeline = new Timeline(RANDOM.create(random.nextLong()), trace);
    RandomGenerator nodes = RANDOM.create(random.nextLong());
    OneVotePerTerm votes = new OneVotePerTerm();
    this.network = new SimNetwork(timeline, RANDOM.create(random.nextLong()), coverage, votes);
    MemberWorld memberWorld =
        new MemberWorld(
            timeline,
            network,
            nodes,
            nodes,
            trace,
            coverage,
            nodeSettings(settings.auth()),
            settings.strategies(),
            (member, event) -> logged(settings.listener(), member, event));
    for (int host = 0; host < plan.hosts(); host++) {
      hosts.add(new SimMember(memberWorld));
    }
    addInvariants(votes);
    this.diaries = new DiaryBook(plan.clients());
    ClientWorld clientWorld =
        new ClientWorld(
            timeline,
            network,
            RANDOM.create(random.nextLong()),
            coverage,
            hosts,
            histories,
            reads,
            once,
            snapshots,
            diaries,
            plan.safest(),
            plan.padding());
    hosts.forEach(host -> host.reader(clientWorld::readNow));
    for (int client = 0; client < plan.clients(); client++) {
      clients.add(new SimClient(clientWorld, network.addCaller()));
    }
    this.operator = new Operator(this, network.addCaller());
    this.watchers =
        new Watchers(
            new WatchWorld(timeline, network, RANDOM.create(~seed), coverage, hosts), committed);
    this.logins = settings.auth() ? requireLogins() : null;
  }

  private NodeSettings nodeSettings(boolean auth) {
    NodeSettings open = MemberWorld.settings(SetPlan.SET_NAME, plan.log(), PARAMETERS);
    return auth ? open.withAccess(Logins.SETTINGS) : open;
  }

  private void addInvariants(OneVotePerTerm votes) {
    invariants.addAll(
        List.of(
            votes,
            new OneLeaderPerTerm(coverage),
            new ConfigsOnlyRise(coverage),
            new StateWatch(coverage),
            book,
            new RollbackFilesKeepAll(book, coverage),
            new CommitIsOnMajority(book, network),
            new CommitPointOnlyRises(),
            new OnlyCommittedIsFlushed(book),
            new DurableIsOnDisk(),
            new LeaderHasAllCommitted(book),
            committed));
  }

  private Logins requireLogins() {
    Logins required =
        new Logins(network, hosts, operator.run().owner(), RANDOM.create(random.nextLong()));
    network.logInBy(required);
    invariants.add(new RightsFollowUsers(timeline, coverage, required));
    return required;
  }

  private void logged(Consumer<String> listener, SimMember member, NodeLog.Event event) {
    listener.accept(
        timeline.millis()
            + " m"
            + member.place()
            + " "
            + event.component()
            + " "
            + event.message()
            + " "
            + event.attributes());
  }

  /** The writable primary, of the newest term if there are two; or null. */
  SimMember primary() {
    SimMember found = null;
    for (SimMember host : hosts) {
      if (host.isRunning()
          && host.view().core().role().phase() == CoreView.LeaderPhase.WRITABLE
          && (found == null || host.view().term() > found.view().term())) {
        found = host;
      }
    }
    return found;
  }

  /** Wipes a host where nothing runs. */
  void wipe(SimMember host) {
    coverage.count(Coverage.Event.MEMBER_WIPED);
    host.wipe();
    invariants.forEach(invariant -> invariant.wiped(host));
  }

  /**
   * Whether every primary will have all committed entries even if that host is wiped: all other
   * data-bearing voters have them, or so many that each majority includes one.
   */
  boolean othersHoldAll(SimMember without) {
    SimMember primary = primary();
    if (primary == null) {
      return false;
    }
    SetConfig config = primary.view().config().orElseThrow();
    List<SimMember> others =
        config.dataVoters().stream()
            .map(member -> hosts.get(network.place(member.host())))
            .filter(host -> host != without)
            .toList();
    long holders = others.stream().filter(host -> book.holdsAllCommitted(host.place())).count();
    return holders == others.size() || config.voters().size() - holders < config.voteMajority();
  }

  /** A random host. */
  SimMember anyHost() {
    return hosts.get(random.nextInt(hosts.size()));
  }
}
