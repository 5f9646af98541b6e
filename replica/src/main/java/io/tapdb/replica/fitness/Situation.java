// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.view.CoreView;
import io.tapdb.oplog.OpTime;
import java.util.List;

/**
 * All that a member knows when it decides about its own fitness.
 *
 * @param view the set as this member saw it before it asked the others
 * @param peers the other members with data that have answered
 */
public record Situation(CoreView view, Own own, Limits limits, List<Peer> peers) {
  /** The state of the own oplog. */
  public enum LogState {
    INTACT,
    /** All that is damaged lies before the end of the stable store, so no start needs it. */
    DAMAGED_BEHIND_STORE,
    /** Some entries cannot be read, but its end is known. */
    DAMAGED,
    /** It could not be opened. */
    LOST
  }

  /**
   * The own oplog.
   *
   * @param needed the entry that a source must have reached to replace it
   */
  public record OwnLog(LogState state, OpTime first, OpTime last, OpTime needed) {}

  /**
   * What this member knows of itself.
   *
   * @param report what it told the others while they answered
   * @param isAside whether it has already stopped serving
   * @param hasJustStarted whether its start has met the damage, and the others may not have been
   *     heard yet
   * @param hasFailedReaders whether a request has lately needed damaged entries of its oplog
   */
  public record Own(
      FitnessReport report,
      OwnLog log,
      boolean hasDamagedLocalStore,
      boolean isAside,
      boolean hasJustStarted,
      boolean hasFailedReaders) {
    boolean isStuck() {
      return report.service() == FitnessReport.Service.STUCK;
    }

    boolean hasDamagedStore() {
      return report.store().isDamaged() || hasDamagedLocalStore;
    }
  }

  /**
   * What bounds the healing of this member.
   *
   * @param allowed the parameter {@code maxHealingsPerDay}
   * @param spent the healings of the last 24 hours
   * @param roomBytes the disk space that a copy may take
   * @param logShortfallBytes the disk space that is missing for a new oplog
   */
  public record Limits(long allowed, long spent, long roomBytes, long logShortfallBytes) {}

  /**
   * The answer of another member.
   *
   * @param first the oldest entry of its oplog
   * @param last the newest; {@link OpTime#NULL} if its oplog is lost
   * @param had which it has of two entries of this member: the last of the oplog and of the store
   * @param hasFailed whether a copy from it has failed lately
   */
  public record Peer(
      Member member,
      FitnessReport report,
      OpTime first,
      OpTime last,
      List<OpTime> had,
      boolean hasFailed) {
    boolean reaches(Peer other) {
      return !report.unreachable().contains(other.member.host().toString());
    }
  }

  SetConfig config() {
    return view.config().orElseThrow();
  }

  Member self() {
    return config().byId(view.selfId()).orElseThrow();
  }

  /** Whether this member is primary, or on its way into or out of that role. */
  public boolean leads() {
    return view.role().phase() != CoreView.LeaderPhase.NONE;
  }

  /** Whether any of the members knows of a comparison after which that one may be wrong. */
  boolean isDivergent(Member member) {
    String host = member.host().toString();
    return own.report().divergent().contains(host)
        || peers.stream().anyMatch(each -> each.report().divergent().contains(host));
  }

  /** Whether this member has data that can change, and entries that some oplog continues. */
  boolean canServe() {
    return !own.isStuck()
        && !view.role().tooStale()
        && (peers.isEmpty()
            || peers.stream().anyMatch(each -> !each.first().isAfter(own.log().last())));
  }

  /** The other members with data that have not answered. */
  List<Member> silent() {
    return config().members().stream()
        .filter(each -> each.id() != view.selfId() && !each.isArbiter())
        .filter(each -> peers.stream().noneMatch(peer -> peer.member().id() == each.id()))
        .toList();
  }
}
