// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.Amnesia;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.member.SimMember;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows which losses of disks the guarantees cover. They need a voter that keeps each committed
 * entry, no forced configuration, and no change between two voters and more. A disk that was set
 * back must be noticed, or have caught up, before its member helps a primary that it would have
 * refused.
 */
final class DiskLosses implements Invariant {
  /** How far a member had come. */
  private record Promises(long term, OpTime last) {
    Promises or(Promises other) {
      return new Promises(Math.max(term, other.term), Collections.max(List.of(last, other.last)));
    }
  }

  private final SimSet set;
  private final Map<SimMember, Promises> furthest = new LinkedHashMap<>();
  private final Map<SimMember, Promises> unnoticed = new LinkedHashMap<>();
  private final Map<SimMember, SetConfig> configs = new LinkedHashMap<>();
  private long newestLedTerm;
  private boolean isLossAllowed;

  DiskLosses(SimSet set) {
    this.set = set;
  }

  /** Whether the guarantees hold if that host loses its disk now. */
  boolean isCovered(SimMember host) {
    return set.lost.isEmpty()
        && configs.values().stream().noneMatch(it -> it.version().term() == ConfigVersion.NO_TERM)
        && !isChangingPair()
        && set.hosts.stream().anyMatch(other -> other != host && keepsAll(other));
  }

  private boolean isChangingPair() {
    return configs.values().stream().anyMatch(it -> it.voterCount() <= 2)
        && configs.values().stream().anyMatch(it -> it.voterCount() > 2);
  }

  /** It votes in each configuration that a member has, since any of them may come into force. */
  private boolean keepsAll(SimMember host) {
    return set.holdsAllCommitted(host)
        && configs.containsKey(host)
        && configs.entrySet().stream()
            .filter(each -> each.getValue().byHost(each.getKey().address()).isPresent())
            .allMatch(
                each ->
                    each.getValue().byHost(host.address()).filter(it -> it.isVoter()).isPresent());
  }

  void setBack(SimMember host) {
    unnoticed.put(host, furthest.get(host));
  }

  /** Whether something has happened after which the guarantees promise nothing. */
  boolean isLossAllowed() {
    return isLossAllowed;
  }

  @Override
  public List<String> after(SimMember member) {
    member.view().config().ifPresent(config -> configs.put(member, config));
    long term = member.view().term();
    if (member.view().state() == MemberState.PRIMARY && term > newestLedTerm) {
      newestLedTerm = term;
      isLossAllowed |= !unnoticed.isEmpty();
    }
    OpTime last = member.log().durable();
    furthest.merge(member, new Promises(term, last), Promises::or);
    Promises before = unnoticed.get(member);
    if (before == null) {
      return List.of();
    }
    boolean hasCaughtUp = !before.last().isAfter(last) && last.term() >= before.term();
    if (hasCaughtUp || member.view().core().amnesia() == Amnesia.ASKING) {
      unnoticed.remove(member);
    } else {
      isLossAllowed |= term < before.term() && member.view().core().role().primaryId() != -1;
    }
    return List.of();
  }

  @Override
  public void wiped(SimMember member) {
    unnoticed.remove(member);
    configs.remove(member);
  }
}
