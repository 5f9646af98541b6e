// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.view.CoreView;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.sim.access.Logins;
import io.tapdb.sim.access.PrivilegesFollowUsers;
import io.tapdb.sim.client.CausalConsistency;
import io.tapdb.sim.client.ClientWorld;
import io.tapdb.sim.client.ExactlyOnce;
import io.tapdb.sim.client.Histories;
import io.tapdb.sim.client.MajorityReads;
import io.tapdb.sim.client.SimClient;
import io.tapdb.sim.client.SnapshotIsolation;
import io.tapdb.sim.invariant.CommitIsOnMajority;
import io.tapdb.sim.invariant.CommitPointOnlyRises;
import io.tapdb.sim.invariant.ConfigsOnlyRise;
import io.tapdb.sim.invariant.DurableIsOnDisk;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.invariant.LeaderHasAllCommitted;
import io.tapdb.sim.invariant.LogMatching;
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
import io.tapdb.sim.watch.CommittedLog;
import io.tapdb.sim.watch.WatchWorld;
import io.tapdb.sim.watch.Watchers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** One set of a {@link World}: its hosts, clients, operator and invariants. */
public final class SimSet {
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

  public final String name;
  public final SetPlan plan;
  final RandomGenerator random;
  final Coverage coverage;
  final Timeline timeline;
  public final List<SimMember> hosts = new ArrayList<>();

  /** Hosts that were given up: their data must not come back. */
  public final Set<SimMember> lost = new LinkedHashSet<>();

  final SimNetwork network;
  final LogMatching book;
  final List<Invariant> invariants = new ArrayList<>();
  final DiskLosses losses = new DiskLosses(this);
  final CommittedLog committed;
  final Histories histories = new Histories();
  final MajorityReads reads;
  final ExactlyOnce once = new ExactlyOnce();
  final SnapshotIsolation snapshots;
  final CausalConsistency diaries;
  final List<SimClient> clients = new ArrayList<>();
  final Operator operator;
  final Watchers watchers;
  public final FaultInjector injector;

  /** Null without access control. */
  public final Logins logins;

  private final Optional<SeriesWrites> series;
  final Optional<Searches> searches;

  /** A set whose members are started with these further parameters. */
  SimSet(World world, String name, SetPlan plan, Map<String, String> parameters) {
    this.name = name;
    this.plan = plan;
    this.random = world.random;
    this.coverage = world.coverage;
    this.timeline = world.timeline;
    this.network = world.network;
    this.book = new LogMatching(coverage);
    this.committed = new CommittedLog(book);
    this.reads = new MajorityReads(book);
    this.snapshots = new SnapshotIsolation(book.documents());
    MemberWorld memberWorld = world.members(nodeSettings(parameters, world.settings));
    for (int host = 0; host < plan.hosts(); host++) {
      hosts.add(new SimMember(memberWorld));
    }
    addInvariants(world.votes);
    if (world.settings.has(SetSimulation.Feature.COMPARE)) {
      invariants.add(new NoFalseAlarm(coverage));
    }
    this.diaries = new CausalConsistency(plan.clients());
    ClientWorld clientWorld =
        new ClientWorld(
            timeline,
            network,
            World.random(random.nextLong()),
            coverage,
            hosts,
            histories,
            reads,
            once,
            snapshots,
            diaries,
            plan.safest(),
            plan.padding());
    world.settings.strategies().midWrite().accept(() -> hosts.forEach(clientWorld::readNow));
    for (int client = 0; client < plan.clients(); client++) {
      clients.add(new SimClient(clientWorld, network.addCaller()));
    }
    this.operator = new Operator(this, network.addCaller());
    RandomGenerator watching = World.random(~world.settings.seed() + hosts.getFirst().place());
    this.watchers =
        new Watchers(new WatchWorld(timeline, network, watching, coverage, hosts), committed);
    this.logins = world.settings.auth() ? requireLogins() : null;
    this.injector = new FaultInjector(this, world.settings);
    this.series =
        world.settings.has(SetSimulation.Feature.SERIES)
            ? Optional.of(new SeriesWrites(this))
            : Optional.empty();
    this.searches =
        world.settings.has(SetSimulation.Feature.SEARCH)
            ? Optional.of(new Searches(this))
            : Optional.empty();
    series.ifPresent(writes -> invariants.add(new SeriesEqualsTwin(timeline, coverage)));
  }

  private NodeSettings nodeSettings(
      Map<String, String> parameters, SetSimulation.Settings settings) {
    Map<String, String> all = new TreeMap<>(PARAMETERS);
    all.putAll(parameters);
    if (settings.has(SetSimulation.Feature.COMPARE)) {
      all.putAll(NoFalseAlarm.PARAMETERS);
    }
    NodeSettings open = MemberWorld.settings(name, plan.log(), all);
    return settings.auth() ? open.withAccess(Logins.SETTINGS) : open;
  }

  private void addInvariants(OneVotePerTerm votes) {
    invariants.addAll(
        List.of(
            losses,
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
        new Logins(network, hosts, operator.run().owner(), World.random(random.nextLong()));
    invariants.add(new PrivilegesFollowUsers(timeline, coverage, required));
    return required;
  }

  /** Starts clients and faults. */
  void begin(boolean withWatchers) {
    clients.forEach(SimClient::begin);
    if (withWatchers) {
      watchers.begin();
    }
    series.ifPresent(SeriesWrites::begin);
    searches.ifPresent(Searches::begin);
    injector.begin();
  }

  /** Begins no more faults and writes. */
  void rest() {
    injector.end();
    clients.forEach(SimClient::rest);
    watchers.rest();
    series.ifPresent(SeriesWrites::rest);
    searches.ifPresent(Searches::rest);
  }

  /** Whether one of its hosts is at that place. */
  boolean hasHostAt(int place) {
    return place >= hosts.getFirst().place() && place <= hosts.getLast().place();
  }

  /** Its host with that address. */
  SimMember host(HostPort address) {
    return SimMember.at(hosts, network.place(address));
  }

  /** The writable primary, of the newest term if there are two; or null. */
  public SimMember primary() {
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
  public void wipe(SimMember host) {
    coverage.count(Coverage.Event.MEMBER_WIPED);
    host.wipe();
    invariants.forEach(invariant -> invariant.wiped(host));
  }

  /**
   * Whether every primary will have all committed entries even if that host is wiped: all other
   * data-bearing voters have them, or so many that each majority includes one.
   */
  public boolean othersHoldAll(SimMember without) {
    SimMember primary = primary();
    if (primary == null) {
      return false;
    }
    SetConfig config = primary.view().config().orElseThrow();
    List<SimMember> others =
        config.dataVoters().stream()
            .map(member -> host(member.host()))
            .filter(host -> host != without)
            .toList();
    long holders = others.stream().filter(host -> book.holdsAllCommitted(host.place())).count();
    return holders == others.size() || config.voters().size() - holders < config.voteMajority();
  }

  /** Whether the oplog of a host has every committed entry. */
  public boolean holdsAllCommitted(SimMember host) {
    return book.holdsAllCommitted(host.place());
  }

  /** A random host. */
  SimMember anyHost() {
    return hosts.get(random.nextInt(hosts.size()));
  }

  @Override
  public String toString() {
    return plan.members() + " members" + (plan.arbiter() ? " with an arbiter" : "");
  }
}
