// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.config.Spares;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The loss of a majority, and how an operator repairs it: a remaining member is forced to a
 * configuration without the lost ones, which come back empty and are added again.
 *
 * <p>The majority of a forced configuration need not overlap with the majority before, so the
 * operator has to ensure what otherwise the rules ensure: the forced member has everything
 * committed and an entry of the newest term, no other member knows a newer configuration, and no
 * lost member ever comes back with its old data.
 */
final class MajorityLoss {
  private static final long LOOK_MILLIS = 1000;

  private final SimSet set;
  private final FaultInjector injector;
  private final ProcessFaults processes;
  private boolean under;
  private long newestTerm;

  MajorityLoss(SimSet set, FaultInjector injector, ProcessFaults processes) {
    this.set = set;
    this.injector = injector;
    this.processes = processes;
  }

  /** Cuts the power of a majority of the voters, if all members are up. */
  boolean inject() {
    SimMember primary = set.primary();
    if (under || primary == null || set.hosts.stream().anyMatch(MajorityLoss::isAway)) {
      return false;
    }
    SetConfig config = primary.view().config().orElseThrow();
    List<SimMember> lostVoters = lostVoters(config);
    if (!canContinueWithout(config, lostVoters)) {
      return false;
    }
    under = true;
    newestTerm = set.hosts.stream().mapToLong(host -> host.view().term()).max().orElseThrow();
    for (SimMember host : lostVoters) {
      set.coverage.count(Coverage.Event.POWER_LOSS);
      set.lost.add(host);
      host.losePower(set.random.nextInt(3) == 0);
    }
    injector.later(500, 6000, this::decide);
    return true;
  }

  private static boolean isAway(SimMember host) {
    return !host.isRunning() || host.isPaused();
  }

  private SimMember host(Member member) {
    return set.host(member.host());
  }

  private List<SimMember> lostVoters(SetConfig config) {
    List<SimMember> voters = new ArrayList<>(config.voters().stream().map(this::host).toList());
    Collections.shuffle(voters, Random.from(set.random));
    return voters.subList(0, voters.size() / 2 + 1);
  }

  /**
   * Whether the others can form a set; a configuration with a smaller write majority is refused.
   */
  private boolean canContinueWithout(SetConfig config, List<SimMember> lostVoters) {
    SetConfig left = without(config, lostVoters);
    return !left.electable().isEmpty()
        && left.impliesMajorityWrites() == config.impliesMajorityWrites();
  }

  private void decide() {
    for (SimMember host : set.hosts) {
      if (canBeForced(host)) {
        force(host);
        return;
      }
    }
    // forcing is not safe, so all have to come back with their data
    List<SimMember> back = List.copyOf(set.lost);
    set.lost.clear();
    back.forEach(processes::start);
    under = false;
  }

  private boolean canBeForced(SimMember host) {
    if (set.lost.contains(host) || isAway(host)) {
      return false;
    }
    SetConfig config = host.view().config().orElse(null);
    return config != null
        && config.byHost(host.address()).filter(Member::isElectable).isPresent()
        && config.members().stream().noneMatch(Member::newlyAdded)
        && (Spares.missing(config) == 0 || Spares.of(config).isEmpty())
        && host.log().durable().term() >= newestTerm
        && set.book.holdsAllCommitted(host.place())
        && canContinueWithout(config, List.copyOf(set.lost))
        && set.hosts.stream().allMatch(other -> agrees(other, config));
  }

  /** Whether the other host has no newer configuration and agrees on whether it is a member. */
  private boolean agrees(SimMember other, SetConfig config) {
    if (set.lost.contains(other)) {
      return true;
    }
    if (isAway(other)) {
      return false;
    }
    SetConfig its = other.view().config().orElse(null);
    boolean listed = config.byHost(other.address()).isPresent();
    boolean believes = its != null && its.byHost(other.address()).isPresent();
    return listed == believes && (its == null || !its.version().isNewerThan(config.version()));
  }

  private SetConfig without(SetConfig config, Collection<SimMember> gone) {
    return config.withMembers(
        config.members().stream().filter(member -> !gone.contains(host(member))).toList());
  }

  /** Repeats the command until it succeeds: after the first attempt there is no way back. */
  private void force(SimMember host) {
    if (!isAway(host)) {
      SetConfig config = host.view().config().orElseThrow();
      SetConfig left = without(config, set.lost);
      if (config.members().equals(left.members())) {
        set.coverage.count(Coverage.Event.FORCED_RECONFIG);
        processes.emptyLater(List.copyOf(set.lost));
        return;
      }
      set.operator.force(host, left);
    }
    injector.later(LOOK_MILLIS, 2 * LOOK_MILLIS, () -> force(host));
  }
}
