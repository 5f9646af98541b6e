// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.fitness.FitnessReport.Service;
import io.tapdb.replica.fitness.Situation.Peer;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** What a set would lack without one of its members. */
enum Need {
  NONE,
  /** No other member could be primary. */
  PRIMARY,
  /** The others are too few for a write to reach a majority. */
  MAJORITY;

  /** Writes would wait for a member that is further behind, as flow control does by default. */
  private static final long MAX_LAG_SECONDS = 10;

  /** The need for this member. Those that have announced to leave count as gone. */
  static Need of(Situation now) {
    return among(now, peer -> !peer.report().announced());
  }

  /** The need for this member if only these others stay. */
  static Need among(Situation now, Predicate<Peer> stays) {
    List<Peer> present = remaining(now, stays);
    if (now.self().isElectable() && present.stream().noneMatch(Need::canSucceed)) {
      return PRIMARY;
    }
    return forWrites(now, present);
  }

  /** The need for the acknowledgements of this member alone, which {@link #PRIMARY} may hide. */
  static Need forWrites(Situation now) {
    return forWrites(now, remaining(now));
  }

  private static Need forWrites(Situation now, List<Peer> present) {
    long voters = present.stream().map(Peer::member).filter(Member::isDataVoter).count();
    return now.self().isDataVoter() && voters < now.config().writeMajority() ? MAJORITY : NONE;
  }

  /** The members that would acknowledge writes once this one has left. */
  static List<Peer> remaining(Situation now) {
    return remaining(now, peer -> !peer.report().announced());
  }

  /**
   * A member that does not reach the primary may get its entries only through this one, and does
   * not count. If the primary is not among them, the best connected member stands in for the next.
   */
  private static List<Peer> remaining(Situation now, Predicate<Peer> stays) {
    List<Peer> helping =
        now.peers().stream().filter(stays).filter(each -> helps(now, each)).toList();
    List<Peer> primary =
        helping.stream()
            .filter(each -> each.member().id() == now.view().role().primaryId())
            .toList();
    return (primary.isEmpty() ? helping : primary)
        .stream()
            .map(leader -> helping.stream().filter(each -> each.reaches(leader)).toList())
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
  }

  /**
   * Whether the set has this need even when all its members are well, and new ones have their vote.
   */
  boolean isLasting(Situation now) {
    SetConfig config = now.config().asConfigured();
    return switch (this) {
      case NONE -> false;
      case PRIMARY -> config.electable().size() == 1;
      case MAJORITY -> config.dataVoters().size() <= config.writeMajority();
    };
  }

  /** Whether another member can be counted on to acknowledge writes promptly. */
  static boolean helps(Situation now, Peer peer) {
    Service service = peer.report().service();
    return (service == Service.FULL || service == Service.ACKNOWLEDGES)
        && now.own().log().last().seconds() - peer.last().seconds() <= MAX_LAG_SECONDS;
  }

  static boolean canSucceed(Peer peer) {
    return peer.member().isElectable() && peer.report().service() == Service.FULL;
  }
}
