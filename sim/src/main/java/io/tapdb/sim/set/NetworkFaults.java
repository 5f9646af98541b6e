// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.Firewall;
import io.tapdb.sim.net.NetworkFaultRates;
import io.tapdb.sim.report.Coverage;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Network faults: high fault rates, partitions in one direction or both, closed ports, connections
 * that break.
 */
final class NetworkFaults {
  private final SimSet set;
  private final FaultInjector injector;
  private final RandomGenerator random;
  private int storms;

  NetworkFaults(SimSet set, FaultInjector injector) {
    this.set = set;
    this.injector = injector;
    this.random = set.random;
  }

  List<Fault> all() {
    return List.of(
        this::storm,
        this::storm,
        this::isolate,
        this::isolate,
        this::isolate,
        this::isolatePrimary,
        this::isolatePrimary,
        this::split,
        this::deafen,
        this::deafen,
        this::cutOneWay,
        this::closePort,
        this::congest,
        this::reset);
  }

  Map<FaultKind, List<Fault>> byKind() {
    return Map.of(
        FaultKind.BAD_NETWORK,
        List.of(this::storm, this::congest, this::narrow, this::reset),
        FaultKind.PARTITION,
        List.of(
            this::isolate,
            this::isolatePrimary,
            this::split,
            this::deafen,
            this::cutOneWay,
            this::closePort));
  }

  private boolean storm() {
    boolean slow = random.nextBoolean();
    NetworkFaultRates faultRates =
        new NetworkFaultRates(
            random.nextDouble() * 0.3,
            random.nextDouble() * 0.2,
            random.nextDouble() * 0.01,
            slow ? random.nextLong(1000, 80_000) : 2000,
            random.nextDouble() * 0.2,
            random.nextLong(50_000, 3_000_000));
    set.network.faultRates(faultRates);
    int storm = ++storms;
    injector.later(
        1000,
        12_000,
        () -> {
          if (storm == storms) {
            set.network.faultRates(NetworkFaultRates.FAIR);
          }
        });
    return true;
  }

  private boolean isolate() {
    return isolate(set.anyHost().place(), true, true);
  }

  private boolean isolatePrimary() {
    return set.primary() != null && isolate(set.primary().place(), true, true);
  }

  private boolean deafen() {
    boolean hears = random.nextBoolean();
    return isolate(set.anyHost().place(), hears, !hears);
  }

  /** Partitions a member from all others, but not from clients. */
  private boolean isolate(int place, boolean incoming, boolean outgoing) {
    set.coverage.count(
        incoming && outgoing ? Coverage.Event.PARTITION : Coverage.Event.ONE_WAY_PARTITION);
    for (SimMember other : set.hosts) {
      if (incoming) {
        cut(other.place(), place);
      }
      if (outgoing) {
        cut(place, other.place());
      }
    }
    injector.later(1500, 25_000, () -> rejoin(place));
    return true;
  }

  private void cut(int from, int to) {
    if (from != to) {
      set.network.cut(from, to);
    }
  }

  private void rejoin(int place) {
    for (SimMember other : set.hosts) {
      set.network.heal(other.place(), place);
      set.network.heal(place, other.place());
    }
  }

  /** Partitions the members into two groups. */
  private boolean split() {
    set.coverage.count(Coverage.Event.PARTITION);
    int members = set.hosts.size();
    int group = random.nextInt(1, (1 << members) - 1);
    forSplit(group, this::cut);
    injector.later(1500, 20_000, () -> forSplit(group, set.network::heal));
    return true;
  }

  private interface Way {
    void from(int one, int other);
  }

  private void forSplit(int group, Way way) {
    for (int one = 0; one < set.hosts.size(); one++) {
      for (int other = 0; other < set.hosts.size(); other++) {
        if ((group >> one & 1) != (group >> other & 1)) {
          way.from(placeOf(one), placeOf(other));
        }
      }
    }
  }

  private int placeOf(int host) {
    return set.hosts.get(host).place();
  }

  private boolean cutOneWay() {
    int from = set.anyHost().place();
    int to = set.anyHost().place();
    if (from == to) {
      return false;
    }
    set.coverage.count(Coverage.Event.ONE_WAY_PARTITION);
    set.network.cut(from, to);
    injector.later(1500, 25_000, () -> set.network.heal(from, to));
    return true;
  }

  /** Keeps all or some members from connecting to one, which is often the primary. */
  private boolean closePort() {
    set.coverage.count(Coverage.Event.PORT_CLOSED);
    SimMember host = set.primary() != null && random.nextBoolean() ? set.primary() : set.anyHost();
    Firewall.Mode mode = Firewall.Mode.draw(random);
    boolean forAll = random.nextInt(3) > 0;
    List<Firewall.Rule> rules =
        set.hosts.stream()
            .filter(other -> other != host && (forAll || random.nextBoolean()))
            .map(other -> set.network.firewall().close(other.place(), host.place(), mode))
            .toList();
    injector.later(1500, 25_000, () -> rules.forEach(Firewall.Rule::remove));
    return true;
  }

  /** Makes some links slow, each direction by itself. */
  boolean congest() {
    set.coverage.count(Coverage.Event.CONGESTION);
    int hosts = set.hosts.size();
    for (int way = 0; way < hosts * hosts; way++) {
      boolean slow = way / hosts != way % hosts && random.nextInt(3) == 0;
      set.network.slow(
          placeOf(way / hosts), placeOf(way % hosts), slow ? random.nextLong(5_000, 300_000) : 0);
    }
    injector.later(1000, 10_000, this::clear);
    return true;
  }

  /** Gives the lines to one member a rate at which a batch of entries takes seconds. */
  private boolean narrow() {
    set.coverage.count(Coverage.Event.CONGESTION);
    int to = set.anyHost().place();
    long bytesPerSecond = 1000L << random.nextInt(8);
    long queueMicros = random.nextLong(10_000, 500_000);
    List<Integer> others =
        set.hosts.stream().map(SimMember::place).filter(from -> from != to).toList();
    others.forEach(from -> set.network.narrow(from, to, bytesPerSecond, queueMicros));
    injector.later(5000, 60_000, () -> others.forEach(from -> set.network.narrow(from, to, 0, 0)));
    return true;
  }

  void clear() {
    int hosts = set.hosts.size();
    for (int way = 0; way < hosts * hosts; way++) {
      set.network.slow(placeOf(way / hosts), placeOf(way % hosts), 0);
    }
  }

  private boolean reset() {
    set.coverage.count(Coverage.Event.CONNECTION_RESET);
    set.network.reset(set.anyHost().place(), set.anyHost().place());
    return true;
  }
}
