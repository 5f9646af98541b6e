// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import io.tapdb.oplog.OpTime;
import io.tapdb.replica.fitness.HealingState.Step;
import io.tapdb.replica.fitness.Role.Lead;
import io.tapdb.replica.fitness.Situation.LogState;
import io.tapdb.replica.fitness.Situation.Peer;
import io.tapdb.replica.fitness.Verdict.Duty;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a member with damaged files does, whether an operator may recopy one, and the {@link
 * Role} that follows from that and from its search indexes. ADR 44 has these rules as a table.
 *
 * <p>A member that can still serve leaves in two steps. It first announces that, and goes only if
 * the answers that it gets afterwards still let the set spare it. So of two members that leave at
 * once, at least one knows of the other; the one with the higher id gives way.
 */
public final class Fitness {
  private Fitness() {}

  /** What elections, routing and readiness make of a member. */
  public static Role role(FileHealth files, SearchFitness.Verdict search, boolean isPrimary) {
    boolean isImpaired = files.isStalled() || files.isDiskFull() || search.lastResort();
    Lead lead =
        switch (files.verdict().duty()) {
          case SERVES -> isImpaired ? Lead.AS_LAST_RESORT : Lead.WILLINGLY;
          case SERVES_AS_LAST_RESORT -> Lead.AS_LAST_RESORT;
          case ONLY_READS, STANDS_ASIDE -> Lead.NEVER;
        };
    // a stuck primary is better than none, and its read error may pass
    lead = files.isStuck() && !isPrimary ? Lead.NEVER : lead;
    return new Role(
        lead, lead != Lead.NEVER && !isImpaired, search.offered(), whyUnready(files, search));
  }

  private static String whyUnready(FileHealth files, SearchFitness.Verdict search) {
    if (files.isStuck()) {
      return "the data of this member cannot change; replSetHealth says why";
    }
    return search.ready()
        ? ""
        : "this member is rebuilding search indexes; replSetHealth names them";
  }

  /**
   * What a node without other members does about damage.
   *
   * @param log the state of its oplog
   */
  public static HealingState alone(boolean hasDamagedStore, boolean isStuck, LogState log) {
    return hasDamagedStore || isStuck ? Advice.lastCopy(isStuck) : Advice.ofEntries(log);
  }

  /**
   * Whether all damage is in entries that a flush makes dispensable, so no other member matters.
   */
  public static boolean isAboutEntriesOnly(Situation.Own own) {
    return !own.hasDamagedStore() && !own.isStuck();
  }

  /** Decides for a member that knows of damage in a store or in its oplog. */
  public static Verdict ofDamaged(Situation now) {
    if (isAboutEntriesOnly(now.own()) && !now.self().isArbiter()) {
      // a change stream resumes on the primary, so only another primary lets it go on
      Duty duty = now.own().hasFailedReaders() ? Duty.SERVES_AS_LAST_RESORT : Duty.SERVES;
      return Verdict.staying(
          duty, isStranded(now) ? Advice.stranded(now) : Advice.ofEntries(now.own().log().state()));
    }
    RepairSources sources = new RepairSources(now);
    Optional<Repair> repair = sources.forDamage(peer -> !now.isDivergent(peer.member()));
    if (repair.isEmpty()) {
      HealingState waiting =
          sources
              .forDamage(peer -> true)
              .map(wrong -> Advice.sourceDiffers(now, wrong.source()))
              .orElseGet(() -> Advice.noSource(now));
      return Verdict.staying(
          withoutSource(now), now.limits().allowed() == 0 ? Advice.OFF : waiting);
    }
    HealingState next = stateFor(now, repair.get());
    Optional<Repair> due = repair.filter(found -> next.step() == Step.COPYING);
    if (!now.canServe()) {
      return new Verdict(Duty.STANDS_ASIDE, due.isPresent(), next, due);
    }
    return next.step() == Step.OFF ? Verdict.staying(Duty.SERVES, next) : leave(now, next, due);
  }

  /** Whether a flush waits for damaged entries that no member in reach has, or can be sent. */
  private static boolean isStranded(Situation now) {
    OpTime intactFrom = now.own().report().log().intactFrom();
    return now.own().log().state() == LogState.DAMAGED
        && now.config().writeMajority() > 1
        && now.peers().stream()
            .allMatch(peer -> intactFrom.isAfter(peer.last()) && !Need.helps(now, peer));
  }

  /** Why a member gives up the copy that it is making, given the verdict that it would get now. */
  public static Optional<String> objection(Situation now, Verdict verdict, Repair begun) {
    if (verdict.healing().step() == Step.NEEDED) {
      return Optional.of("the set needs this member");
    }
    if (isAboutEntriesOnly(now.own())) {
      return Optional.of("the store of this member has turned out to be intact");
    }
    return now.isDivergent(begun.source())
        ? Optional.of("a comparison has found that the source may have wrong data")
        : Optional.empty();
  }

  /** A primary whose data change no more is better than none, but worse than any other. */
  private static Duty withoutSource(Situation now) {
    if (now.own().hasJustStarted()) {
      return Duty.STANDS_ASIDE;
    }
    boolean isReplaceable = now.own().isStuck() && now.peers().stream().anyMatch(Need::canSucceed);
    return isReplaceable ? Duty.ONLY_READS : Duty.SERVES;
  }

  private static HealingState stateFor(Situation now, Repair repair) {
    Situation.Limits limits = now.limits();
    if (limits.allowed() == 0) {
      return Advice.OFF;
    }
    if (limits.spent() >= limits.allowed()) {
      return Advice.TOO_OFTEN;
    }
    if (repair.bytes() > limits.roomBytes()) {
      return Advice.noRoom(repair, limits.roomBytes());
    }
    if (lacksRoomForLog(now, repair)) {
      return Advice.noRoomForLog(limits.logShortfallBytes());
    }
    return repair.durabilityFloor() == null
        ? Advice.unknownDurabilityFloor(now)
        : Advice.copying(repair);
  }

  /** An arbiter gives up its oplog in every repair. */
  private static boolean lacksRoomForLog(Situation now, Repair repair) {
    return (repair.replacesLog() || now.self().isArbiter()) && now.limits().logShortfallBytes() > 0;
  }

  /** Takes a member out that could go on serving, if the set can spare it. */
  private static Verdict leave(Situation now, HealingState next, Optional<Repair> due) {
    boolean hasAnnounced = now.own().report().announced();
    Need need = Need.of(now);
    if (need != Need.NONE) {
      int self = now.view().selfId();
      boolean goesFirst =
          hasAnnounced
              && Need.among(now, peer -> !peer.report().announced() || peer.member().id() > self)
                  == Need.NONE;
      HealingState waiting = due.isPresent() ? Advice.needed(now, need) : next;
      return new Verdict(Duty.SERVES_AS_LAST_RESORT, goesFirst, waiting, Optional.empty());
    }
    if (hasAnnounced || (now.own().isAside() && due.isEmpty())) {
      return new Verdict(Duty.STANDS_ASIDE, due.isPresent(), next, due);
    }
    Duty meanwhile = now.own().isAside() ? Duty.STANDS_ASIDE : Duty.SERVES;
    return new Verdict(meanwhile, true, HealingState.NONE, Optional.empty());
  }

  /**
   * The answer to an operator's {@code resync}.
   *
   * @param refusal why there is no repair
   */
  public record Permission(Optional<Repair> repair, String refusal) {
    private static Permission refused(String why) {
      return new Permission(Optional.empty(), why);
    }
  }

  /**
   * Decides about {@code resync}, for a member that has announced to leave. A set that never has a
   * member to spare for its majority can be recopied no other way, so that need does not count.
   */
  public static Permission ofResync(Situation now, ResyncSource wanted) {
    Optional<Repair> repair =
        new RepairSources(now)
            .forOperator(
                peer ->
                    wanted.names(peer.member())
                        && (wanted.isForced() || !now.isDivergent(peer.member())));
    if (repair.isEmpty()) {
      return Permission.refused(whyNoSource(now, wanted));
    }
    Need ofRole = now.leads() ? Need.of(now) : Need.forWrites(now);
    Need need = now.canServe() ? ofRole : Need.NONE;
    if (need == Need.PRIMARY) {
      return Permission.refused(Advice.lack(need));
    }
    boolean hasPrimary = now.view().role().primaryId() != -1;
    if (need == Need.MAJORITY && !need.isLasting(now) && !wanted.isForced() && hasPrimary) {
      return Permission.refused(
          Advice.lack(need)
              + ". Wait for "
              + Advice.hosts(Advice.missed(now, need))
              + ", or name the source in 'from' and add force: true");
    }
    if (repair.get().bytes() > now.limits().roomBytes()) {
      return Permission.refused(
          Advice.noRoom(repair.get(), now.limits().roomBytes()).explanation());
    }
    if (lacksRoomForLog(now, repair.get())) {
      return Permission.refused(
          Advice.noRoomForLog(now.limits().logShortfallBytes()).explanation());
    }
    return repair.get().durabilityFloor() == null
        ? Permission.refused(Advice.unknownDurabilityFloor(now).explanation())
        : new Permission(repair, "");
  }

  /** The verdict for a member that an operator may recopy. */
  public static Verdict ofPermitted(Repair repair) {
    return new Verdict(Duty.STANDS_ASIDE, true, Advice.copying(repair), Optional.of(repair));
  }

  private static String whyNoSource(Situation now, ResyncSource wanted) {
    List<Peer> divergent =
        now.peers().stream()
            .filter(each -> wanted.names(each.member()) && now.isDivergent(each.member()))
            .toList();
    if (!divergent.isEmpty() && !wanted.isForced()) {
      return "a comparison has found that "
          + Advice.hosts(divergent.stream().map(Peer::member).toList())
          + " may have wrong data, and no other source is in reach. If you know that a member is"
          + " right, name it in 'from' and add force: true";
    }
    return wanted.host() == null
        ? "no other member with intact data is in reach, so this may be the last copy"
        : wanted.host() + " is out of reach, damaged, or too far behind to be copied";
  }
}
