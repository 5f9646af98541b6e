// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.fitness.HealingState.Step;
import io.tapdb.replica.fitness.Situation.LogState;
import io.tapdb.replica.fitness.Situation.Peer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what a damaged member waits for. It names a step that loses data only when no other is left.
 */
final class Advice {
  private static final long MIB = 1 << 20;

  static final HealingState OFF =
      new HealingState(Step.OFF, "it does not heal, because maxHealingsPerDay is 0");

  static final HealingState TOO_OFTEN =
      new HealingState(
          Step.TOO_OFTEN,
          "it has healed as often in 24 hours as maxHealingsPerDay allows; replace its disk, or"
              + " raise that parameter");

  private Advice() {}

  /** For a node whose only damage is in entries that it has applied. */
  static HealingState ofEntries(LogState log) {
    return log == LogState.DAMAGED_BEHIND_STORE
        ? new HealingState(
            Step.NOT_NEEDED,
            "its store has these entries, so its data are intact and only readers of that part of"
                + " the oplog fail; the file goes when the oplog drops it. Look at its disk")
        : new HealingState(
            Step.FLUSHING,
            "it has applied these entries, and needs them no more once they are committed and"
                + " flushed; leave it running until then");
  }

  /** For a member whose damaged entries cannot be committed. */
  static HealingState stranded(Situation now) {
    return new HealingState(
        Step.STRANDED,
        "it has applied these entries, but cannot send them, and no member in reach has them, so"
            + " no later write can reach a majority; "
            + (now.silent().isEmpty()
                ? ""
                : "start " + hosts(now.silent()) + ", which may have them. If that does not help, ")
            + "stop the writes, export from this member what the others lack, and only then"
            + " restart it, which gives up the writes that it alone has");
  }

  /** For a node that no member can ever help. */
  static HealingState lastCopy(boolean isStuck) {
    return new HealingState(
        Step.NO_SOURCE,
        "no other member has intact data, so its files stay as they are; check its disk and run"
            + " scrub, which clears the mark if they can be read again. If not, "
            + (isStuck
                ? "copy its data directory, and save what tapdb inspect can read before you"
                    + " restore a backup"
                : "move its data to a new node while it serves them"));
  }

  static HealingState noSource(Situation now) {
    Stream<Member> unsuitable =
        now.peers().stream()
            .filter(each -> !each.report().store().isDamaged())
            .filter(each -> each.report().service() != FitnessReport.Service.STUCK)
            .map(Peer::member);
    List<Member> awaited = Stream.concat(now.silent().stream(), unsuitable).toList();
    return awaited.isEmpty()
        ? lastCopy(now.own().isStuck())
        : new HealingState(
            Step.NO_SOURCE,
            "no member that it can copy is in reach, so its files stay as they are; it waits for "
                + hosts(awaited)
                + " to run and catch up");
  }

  static HealingState sourceDiffers(Situation now, Member source) {
    return new HealingState(
        Step.SOURCE_DIFFERS,
        "a comparison has found that "
            + source.host()
            + " may have wrong data, so it does not copy that member; "
            + (now.silent().isEmpty() ? "" : "start " + hosts(now.silent()) + ", or ")
            + "find out which member is right, as the problem membersDiffer says");
  }

  static HealingState noRoom(Repair repair, long roomBytes) {
    return new HealingState(
        Step.NO_ROOM,
        "a copy takes "
            + Math.ceilDiv(repair.bytes(), MIB)
            + " MiB, and its disk has room for "
            + roomBytes / MIB
            + " MiB; it waits for more room");
  }

  static HealingState noRoomForLog(long shortfallBytes) {
    return new HealingState(
        Step.NO_ROOM,
        "a new oplog needs "
            + Math.ceilDiv(shortfallBytes, MIB)
            + " MiB more than its disk has; it waits for more room");
  }

  static HealingState unknownDurabilityFloor(Situation now) {
    return new HealingState(
        Step.UNKNOWN_PROMISES,
        "its oplog is lost, and it waits for a primary or for all other voters, who know what it"
            + " has acknowledged"
            + (now.silent().isEmpty() ? "" : "; start " + hosts(now.silent())));
  }

  static HealingState needed(Situation now, Need need) {
    String next;
    if (!need.isLasting(now)) {
      next = "it heals as soon as the set can spare it, and waits for " + hosts(missed(now, need));
    } else if (need == Need.PRIMARY) {
      next = "add a member, or give another one a priority above 0";
    } else {
      // one more voter beside an arbiter would raise the majority too
      boolean hasArbiter = now.config().voters().stream().anyMatch(Member::isArbiter);
      next =
          (hasArbiter ? "replace an arbiter by a member with data" : "add a member with data")
              + ", or run resync on it at a time when writes with w: \"majority\" can wait for the copy";
    }
    return new HealingState(
        Step.NEEDED, "it stays in service, because " + lack(need) + "; " + next);
  }

  static String lack(Need need) {
    return need == Need.PRIMARY
        ? "no other member could take over as primary"
        : "no write could reach a majority without it";
  }

  /** The members that are configured to meet a need, and do not. */
  static List<Member> missed(Situation now, Need need) {
    SetConfig config = now.config().asConfigured();
    List<Member> all = need == Need.PRIMARY ? config.electable() : config.dataVoters();
    List<Integer> present =
        Need.remaining(now).stream()
            .filter(each -> each.member().isVoter())
            .filter(each -> need != Need.PRIMARY || Need.canSucceed(each))
            .map(each -> each.member().id())
            .toList();
    return all.stream()
        .filter(each -> each.id() != now.view().selfId() && !present.contains(each.id()))
        .toList();
  }

  static HealingState copying(Repair repair) {
    return new HealingState(
        Step.COPYING,
        repair.replacesStore()
            ? "it copies the data of " + repair.source().host()
            : "it keeps its store, and fetches its oplog again from " + repair.source().host());
  }

  static String hosts(List<Member> members) {
    return members.stream()
        .map(each -> each.host().toString())
        .sorted()
        .collect(Collectors.joining(" and "));
  }
}
