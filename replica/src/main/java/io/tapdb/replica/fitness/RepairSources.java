// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import io.tapdb.election.HealingFloor;
import io.tapdb.election.message.Amnesia;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.fitness.Situation.LogState;
import io.tapdb.replica.fitness.Situation.OwnLog;
import io.tapdb.replica.fitness.Situation.Peer;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans the {@link Repair} of a member: which peer to copy from, whether to replace the store, the
 * oplog or both, and the durability floor that a new oplog must reach.
 */
record RepairSources(Situation now) {
  /** The smallest repair that removes the damage, from one of the allowed peers. */
  Optional<Repair> forDamage(Predicate<Peer> allowed) {
    Optional<Repair> ofLog =
        now.own().hasDamagedStore() || now.self().isArbiter()
            ? Optional.empty()
            : best(allowed.and(this::continuesStore))
                .map(source -> repair(source, Repair.Scope.OPLOG));
    return ofLog.or(() -> copy(allowed, this::needsNewLog));
  }

  /** The repair for an operator's resync: it replaces the store, and an oplog with any damage. */
  Optional<Repair> forOperator(Predicate<Peer> allowed) {
    return copy(allowed, source -> log().state() != LogState.INTACT);
  }

  /** Whether the oplog is lost, or has damaged entries that the source's store does not include. */
  private boolean needsNewLog(Peer source) {
    return log().state() == LogState.LOST
        || (log().state() == LogState.DAMAGED
            && now.own().report().log().intactFrom().isAfter(source.report().store().at()));
  }

  private Optional<Repair> copy(Predicate<Peer> allowed, Predicate<Peer> withNewLog) {
    return best(allowed.and(peer -> canBeCopied(peer, withNewLog.test(peer))))
        .map(
            source ->
                repair(
                    source,
                    withNewLog.test(source) || hasOtherHistory(source)
                        ? Repair.Scope.BOTH
                        : Repair.Scope.STORE));
  }

  private OwnLog log() {
    return now.own().log();
  }

  private Optional<Peer> best(Predicate<Peer> suitable) {
    return now.peers().stream()
        .filter(peer -> peer.report().service() != FitnessReport.Service.NONE)
        .filter(suitable)
        .min(
            Comparator.comparing(Peer::hasFailed)
                .thenComparingLong(each -> each.member().options().secondaryDelaySecs())
                .thenComparing(Peer::last, Comparator.reverseOrder()));
  }

  private Repair repair(Peer source, Repair.Scope scope) {
    long told = source.report().store().bytes();
    long bytes = told == FitnessReport.Store.UNKNOWN ? now.own().report().store().bytes() : told;
    return new Repair(
        source.member(),
        scope,
        log().state() == LogState.LOST ? durabilityFloor() : log().last(),
        scope == Repair.Scope.OPLOG || now.self().isArbiter() ? 0 : bytes);
  }

  /**
   * Whether a peer's oplog can continue this member's store. Earlier releases, which report no
   * size, cannot send the entry that a new oplog begins with.
   */
  private boolean continuesStore(Peer peer) {
    OpTime at = now.own().report().store().at();
    return peer.report().store().bytes() != FitnessReport.Store.UNKNOWN
        && peer.had().contains(at)
        && !peer.report().log().intactFrom().isAfter(at)
        && !needsRollback(peer)
        && canReplaceLog(peer);
  }

  private boolean canBeCopied(Peer peer, boolean newLog) {
    if (peer.report().store().isDamaged() || needsRollback(peer)) {
      return false;
    }
    if (peer.last().equals(OpTime.NULL)) {
      // the peer has lost its oplog, so this member's oplog must continue the peer's store
      OpTime at = peer.report().store().at();
      return !newLog
          && !at.equals(OpTime.NULL)
          && !log().first().isAfter(at)
          && !now.own().report().log().intactFrom().isAfter(at)
          && !at.isAfter(log().last());
    }
    return newLog ? canReplaceLog(peer) : !log().first().isAfter(peer.last());
  }

  private boolean canReplaceLog(Peer peer) {
    return !peer.report().log().isDamaged() && !log().needed().isAfter(peer.last());
  }

  /** A rollback comes first if it is possible, because it saves what it removes. */
  private boolean needsRollback(Peer peer) {
    return hasOtherHistory(peer) && !now.own().isStuck();
  }

  private boolean hasOtherHistory(Peer peer) {
    OpTime last = log().last();
    return !last.equals(OpTime.NULL)
        && !peer.had().contains(last)
        && peer.last().isAfter(last)
        && !peer.first().isAfter(last);
  }

  /** The {@link HealingFloor} of a lost oplog, or null if there is none yet. */
  private OpTime durabilityFloor() {
    CoreView view = now.view();
    OpTime newest = now.peers().stream().map(Peer::last).max(OpTime::compareTo).orElseThrow();
    Set<Integer> inTouch =
        view.members().stream()
            .filter(each -> each.isUp() && each.amnesia().knowsTerm())
            .map(MemberView::id)
            .collect(Collectors.toSet());
    Set<Integer> witnesses =
        now.peers().stream()
            .filter(each -> !each.report().log().mayLackAcknowledged())
            .map(each -> each.member().id())
            .filter(id -> view.member(id).filter(it -> it.amnesia() != Amnesia.NONE).isEmpty())
            .collect(Collectors.toSet());
    CoreView.Role role = view.role();
    return new HealingFloor(
            now.config(), view.selfId(), role.term(), role.primaryId(), inTouch, witnesses, newest)
        .bound()
        .orElse(null);
  }
}
