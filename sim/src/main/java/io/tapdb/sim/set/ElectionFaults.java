// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.election.message.MemberState;
import io.tapdb.sim.client.SimClient;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Unnecessary elections, at the worst moments and over faulty links. */
final class ElectionFaults {
  private static final long SLOW_MICROS = 300_000;

  private final SimSet set;
  private final FaultInjector injector;
  private final NetworkFaults networks;
  private final ProcessFaults processes;
  private final RandomGenerator random;

  ElectionFaults(
      SimSet set, FaultInjector injector, NetworkFaults networks, ProcessFaults processes) {
    this.set = set;
    this.injector = injector;
    this.networks = networks;
    this.processes = processes;
    this.random = set.random;
  }

  List<Fault> all() {
    return List.of(
        this::stepDown,
        this::stepDown,
        this::challenge,
        this::challenge,
        this::challenge,
        this::duel,
        this::duel,
        this::duel,
        this::runCutOffFromPrimary,
        this::runCutOffFromPrimary,
        this::replaceUnnoticed,
        this::replaceUnnoticed,
        this::replaceForAMoment,
        this::replaceForAMoment,
        this::runIsolated,
        this::runIsolated,
        this::runIsolated,
        this::runWithoutReceiving,
        this::runWithoutReceiving,
        this::runWithoutReceiving);
  }

  private boolean stepDown() {
    SimMember primary = set.primary();
    if (primary == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.STEP_DOWN);
    set.operator.stepDown(primary);
    return true;
  }

  /**
   * Makes one member run for election, or two at the same time, cut off from the primary or not;
   * one may be killed in the middle of it and restarted before the election is over.
   */
  private boolean challenge() {
    SimMember rival = anySecondary();
    SimMember primary = set.primary();
    if (rival == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.CHALLENGE);
    if (primary != null && random.nextBoolean()) {
      part(primary, rival);
      injector.later(500, 8000, () -> join(primary, rival));
    }
    if (random.nextBoolean()) {
      networks.congest();
    }
    set.operator.stepUp(rival, random.nextBoolean());
    SimMember another = anySecondary();
    if (another != rival && random.nextInt(3) > 0) {
      set.operator.stepUp(another, random.nextBoolean());
      injector.later(0, 30, () -> processes.interrupt(set.anyHost()));
    }
    return true;
  }

  /**
   * Makes two members run at the same time that cannot reach each other, while all others can reach
   * both.
   */
  private boolean duel() {
    SimMember one = anySecondary();
    SimMember other = secondary(host -> host != one && haveSameLog(host, one));
    if (one == null || other == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.CHALLENGE);
    part(one, other);
    set.operator.stepUp(one, true);
    set.operator.stepUp(other, true);
    injector.later(500, 4000, () -> join(one, other));
    return true;
  }

  /**
   * Makes a member run for election while the primary is slow to notice: the two are cut off from
   * each other, and messages of the others reach the primary slowly, as do the candidate's messages
   * to the others. For a while members follow the primary after they have elected the candidate.
   */
  private boolean runCutOffFromPrimary() {
    SimMember rival = anySecondary();
    SimMember primary = set.primary();
    if (primary == null || rival == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.CHALLENGE);
    part(primary, rival);
    for (SimMember other : set.hosts) {
      if (other != primary && other != rival) {
        set.network.slow(other.place(), primary.place(), SLOW_MICROS);
        set.network.slow(rival.place(), other.place(), SLOW_MICROS / 2);
      }
    }
    set.operator.stepUp(rival, random.nextBoolean());
    injector.later(
        1000,
        6000,
        () -> {
          join(primary, rival);
          networks.clear();
        });
    return true;
  }

  /** Makes a member run for election, and soon the former primary, which clients may not notice. */
  boolean replaceForAMoment() {
    SimMember primary = set.primary();
    SimMember rival = anySecondary();
    if (primary == null || rival == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.CHALLENGE);
    set.operator.stepUp(rival, true);
    injector.later(300, 2000, () -> set.operator.stepUp(primary, true));
    return true;
  }

  /**
   * Makes a member run for election while no member reaches the primary. Clients reach both, so for
   * a while there are two primaries for them; those that lose their connection find the new one.
   */
  boolean replaceUnnoticed() {
    SimMember primary = set.primary();
    SimMember rival = anySecondary();
    if (primary == null || rival == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.CHALLENGE);
    for (SimMember other : set.hosts) {
      if (other != primary) {
        part(primary, other);
      }
    }
    set.operator.stepUp(rival, true);
    injector.later(
        100,
        600,
        () -> {
          for (SimClient client : set.clients) {
            set.network.reset(primary.place(), client.run().owner());
          }
        });
    injector.later(1000, 8000, () -> rejoin(primary));
    return true;
  }

  /**
   * Makes a member run for election that can send but not receive. The others vote, but nobody is
   * elected, and they keep following the primary, which learns of their votes and of their new
   * entries at the same time.
   */
  private boolean runWithoutReceiving() {
    SimMember primary = set.primary();
    if (primary == null || primary.isPaused()) {
      return false;
    }
    SimMember rival = secondary(host -> haveSameLog(host, primary));
    if (rival == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.LOST_CANDIDACY);
    part(primary, rival);
    for (SimMember other : set.hosts) {
      if (other != primary && other != rival) {
        set.network.cut(other.place(), rival.place());
        set.network.cut(other.place(), primary.place());
      }
    }
    set.operator.stepUp(rival, true);
    injector.later(50, 600, () -> letHear(primary, rival));
    injector.later(600, 3000, () -> rejoin(rival));
    return true;
  }

  /**
   * Makes an isolated member run for election and kills it, so that its vote for itself is only on
   * its disk. Soon another member runs. If the first one has forgotten its vote, it may vote twice
   * in that term.
   */
  private boolean runIsolated() {
    SimMember rival = anySecondary();
    if (rival == null) {
      return false;
    }
    set.coverage.count(Coverage.Event.LOST_CANDIDACY);
    for (SimMember other : set.hosts) {
      if (other != rival) {
        part(other, rival);
      }
    }
    set.operator.stepUp(rival, true);
    injector.later(
        3,
        60,
        () -> {
          processes.interrupt(rival);
          rejoin(rival);
        });
    injector.later(500, 4000, () -> runAgain(rival));
    return true;
  }

  private void runAgain(SimMember before) {
    SimMember rival = secondary(host -> host != before);
    if (rival != null) {
      set.operator.stepUp(rival, random.nextBoolean());
    }
  }

  private void part(SimMember one, SimMember other) {
    set.network.cut(one.place(), other.place());
    set.network.cut(other.place(), one.place());
  }

  private void join(SimMember one, SimMember other) {
    set.network.heal(one.place(), other.place());
    set.network.heal(other.place(), one.place());
  }

  private void letHear(SimMember primary, SimMember rival) {
    for (SimMember other : set.hosts) {
      if (other != rival) {
        set.network.heal(other.place(), primary.place());
      }
    }
  }

  private void rejoin(SimMember rival) {
    for (SimMember other : set.hosts) {
      join(other, rival);
    }
    networks.clear();
  }

  private static boolean haveSameLog(SimMember one, SimMember other) {
    return one.log().last().equals(other.log().last());
  }

  private SimMember anySecondary() {
    return secondary(host -> true);
  }

  /** The first matching secondary, starting at a random host. */
  private SimMember secondary(Predicate<SimMember> wanted) {
    int first = random.nextInt(set.hosts.size());
    for (int i = 0; i < set.hosts.size(); i++) {
      SimMember host = set.hosts.get((first + i) % set.hosts.size());
      boolean fit =
          host.isRunning() && !host.isPaused() && host.view().state() == MemberState.SECONDARY;
      if (fit && wanted.test(host)) {
        return host;
      }
    }
    return null;
  }
}
