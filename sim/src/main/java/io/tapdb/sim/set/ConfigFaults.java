// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.config.Spares;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Changes of the set's configuration, as operators make them. */
final class ConfigFaults {
  private static final double[] PRIORITIES = {0.5, 1, 1, 2, 5};
  private static final int LONGEST_DELAY_SECS = 8;

  private final SimSet set;
  private final RandomGenerator random;
  private int memberIds = 100;

  ConfigFaults(SimSet set) {
    this.set = set;
    this.random = set.random;
  }

  List<Fault> all() {
    return List.of(
        this::changePriority,
        this::changeVotes,
        this::changeDelay,
        this::makeSpare,
        this::addMember,
        this::addMember,
        this::removeMember,
        this::replaceMembers,
        this::replaceMembers);
  }

  private boolean changePriority() {
    return change(
        Coverage.Event.PRIORITY_CHANGED,
        member ->
            member.isArbiter() || !member.isElectable()
                ? member
                : member.withOptions(
                    member.options().withPriority(PRIORITIES[random.nextInt(PRIORITIES.length)])));
  }

  private boolean changeVotes() {
    return change(
        Coverage.Event.VOTES_CHANGED,
        member ->
            member.isArbiter()
                ? member
                : member.withOptions(
                    member.options().votes() == 0
                        ? MemberOptions.ORDINARY
                        : MemberOptions.NON_VOTING));
  }

  /** Makes a member delayed, or ends that. */
  private boolean changeDelay() {
    MemberOptions delayed =
        MemberOptions.ORDINARY
            .withPriority(0)
            .withHidden(true)
            .withDelay(1 + random.nextInt(LONGEST_DELAY_SECS));
    return change(
        Coverage.Event.DELAY_CHANGED,
        member ->
            member.isArbiter()
                ? member
                : member.withOptions(
                    member.options().secondaryDelaySecs() > 0 ? MemberOptions.ORDINARY : delayed));
  }

  /**
   * Makes a member a spare and asks for as many replicas as there were, or one more or less, so
   * that primaries promote spares now or after a later removal.
   */
  private boolean makeSpare() {
    SimMember primary = set.primary();
    if (primary == null) {
      return false;
    }
    SetConfig config = primary.view().config().orElseThrow();
    List<Member> members = new ArrayList<>(config.members());
    int chosen = random.nextInt(members.size());
    if (members.get(chosen).isArbiter() || members.get(chosen).host().equals(primary.address())) {
      return false;
    }
    members.set(chosen, members.get(chosen).withOptions(MemberOptions.SPARE));
    int replicas = Math.max(2, Spares.replicas(config) + random.nextInt(-1, 2));
    SetConfig next =
        config.withMembers(members).withSettings(config.settings().withReplicas(replicas));
    return propose(Coverage.Event.SPARE_MADE, primary, next);
  }

  private interface Change {
    Member of(Member member);
  }

  private boolean change(Coverage.Event kind, Change change) {
    SimMember primary = set.primary();
    if (primary == null) {
      return false;
    }
    SetConfig config = primary.view().config().orElseThrow();
    List<Member> members = new ArrayList<>(config.members());
    int chosen = random.nextInt(members.size());
    members.set(chosen, change.of(members.get(chosen)));
    return propose(kind, primary, config.withMembers(members));
  }

  private boolean propose(Coverage.Event kind, SimMember primary, SetConfig next) {
    SetConfig present = primary.view().config().orElseThrow();
    // one member has to be electable while another one is wiped
    if (next.members().equals(present.members()) || next.electable().size() < 2) {
      return false;
    }
    set.operator.reconfigure(
        primary,
        next,
        reply -> {
          if (Operator.isOk(reply)) {
            set.coverage.count(kind);
          }
        });
    return true;
  }

  /** Adds a running host that is in no set, or was removed from this one. */
  private boolean addMember() {
    SimMember primary = set.primary();
    if (primary == null) {
      return false;
    }
    SetConfig config = primary.view().config().orElseThrow();
    List<SimMember> free = free(config);
    if (free.isEmpty()) {
      return false;
    }
    List<Member> members = new ArrayList<>(config.members());
    members.add(Member.of(memberIds++, free.getFirst().address(), MemberOptions.ORDINARY));
    return propose(Coverage.Event.MEMBER_ADDED, primary, config.withMembers(members));
  }

  private List<SimMember> free(SetConfig config) {
    return set.hosts.stream()
        .filter(host -> config.byHost(host.address()).isEmpty() && !set.lost.contains(host))
        .toList();
  }

  /** Moves member ids to free hosts, which may be more changes than are allowed at once. */
  private boolean replaceMembers() {
    SimMember primary = set.primary();
    if (primary == null) {
      return false;
    }
    SetConfig config = primary.view().config().orElseThrow();
    List<Member> members = new ArrayList<>(config.members());
    for (SimMember host : free(config)) {
      int chosen = random.nextInt(members.size());
      Member old = members.get(chosen);
      if (!old.host().equals(primary.address())) {
        members.set(chosen, Member.of(old.id(), host.address(), old.options()));
      }
    }
    return propose(Coverage.Event.MEMBER_REPLACED, primary, config.withMembers(members));
  }

  private boolean removeMember() {
    SimMember primary = set.primary();
    if (primary == null) {
      return false;
    }
    SetConfig config = primary.view().config().orElseThrow();
    List<Member> members = new ArrayList<>(config.members());
    Member removed = members.remove(random.nextInt(members.size()));
    if (members.size() < 3 || removed.host().equals(primary.address())) {
      return false;
    }
    return propose(Coverage.Event.MEMBER_REMOVED, primary, config.withMembers(members));
  }
}
