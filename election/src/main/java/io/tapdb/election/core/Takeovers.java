// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.config.Member;
import io.tapdb.oplog.OpTime;

/**
 * Schedules takeovers from a primary that is up: by priority, or because it lacks entries.
 *
 * <p>A last resort never takes over by priority. It replaces a primary that fails to fetch its
 * entries only after twice the usual time, and only because that one takes no writes.
 */
final class Takeovers {
  private static final long NOT_PLANNED = Long.MAX_VALUE;

  /**
   * A member whose last entry is from the same second as the newest one is fresh if it lacks fewer
   * entries than this.
   */
  private static final int FRESH_INCREMENTS = 1000;

  private final CoreState core;
  private final RoleTransitions roles;
  private ElectionReason reason = ElectionReason.PRIORITY_TAKEOVER;
  private int fromId = -1;
  private long due = NOT_PLANNED;

  Takeovers(CoreState core, RoleTransitions roles) {
    this.core = core;
    this.roles = roles;
  }

  long due() {
    return due;
  }

  void cancel() {
    due = NOT_PLANNED;
  }

  void settle(Eligibility eligibility) {
    if (core.self() == null) {
      cancel();
      return;
    }
    Peer primary = core.peers.get(core.election.primaryId());
    if (primary == null || core.isShuttingDown() || !core.self().isElectable()) {
      cancel();
      return;
    }
    boolean priority =
        !core.isLastResort()
            && !core.isHeldDown()
            && primary.member().priority() < core.self().priority();
    boolean catchUp = isCatchingUpWithUs(primary);
    if (!priority && !catchUp) {
      cancel();
      return;
    }
    int rank = rank();
    ElectionReason wanted =
        priority && (!catchUp || rank == 0)
            ? ElectionReason.PRIORITY_TAKEOVER
            : ElectionReason.CATCH_UP_TAKEOVER;
    if (due == NOT_PLANNED || wanted != reason || fromId != primary.id()) {
      plan(wanted, primary, rank);
    } else if (core.now() >= due) {
      due = NOT_PLANNED;
      run(eligibility, primary);
    }
  }

  private void plan(ElectionReason wanted, Peer primary, int rank) {
    reason = wanted;
    fromId = primary.id();
    long timeout = core.electionTimeout();
    long jitter = core.randomMillis(timeout * core.settings().offsetFraction());
    long delay =
        wanted == ElectionReason.PRIORITY_TAKEOVER
            ? (rank + 1L) * timeout + jitter
            : core.timeouts().catchUpTakeoverDelayMillis() * (core.isLastResort() ? 2L : 1L);
    due = core.now() + delay;
    core.out.log(
        LogEvent.TAKEOVER_PLANNED, "reason", reason, "primaryId", fromId, "inMillis", delay);
  }

  private void run(Eligibility eligibility, Peer primary) {
    String doubt = new WayIn(core).isInDoubt() ? "too few members have connected to it lately" : "";
    String refusal = eligibility.refusalNow().orElse(doubt);
    boolean fresh =
        reason == ElectionReason.PRIORITY_TAKEOVER
            ? isFresh()
            : isCatchingUpWithUs(primary) && isFirst();
    if (refusal.isEmpty() && fresh) {
      roles.campaign(reason);
    } else {
      String because = refusal.isEmpty() ? "its entries are not fresh enough" : refusal;
      core.out.log(LogEvent.TAKEOVER_DROPPED, "reason", reason, "because", because);
    }
  }

  /** How many members have a higher priority, whether they are up or not. */
  private int rank() {
    int rank = 0;
    for (Member member : core.config().members()) {
      rank += member.priority() > core.self().priority() ? 1 : 0;
    }
    return rank;
  }

  /** Whether the primary has not written in its term yet and this member has more entries. */
  private boolean isCatchingUpWithUs(Peer primary) {
    boolean wanted =
        core.timeouts().catchUpTakeoverDelayMillis() >= 0
            && core.timeouts().catchUpTimeoutMillis() != 0;
    OpTime theirs = primary.log().written().opTime();
    OpTime own = core.lastWritten();
    return wanted
        && !theirs.equals(OpTime.NULL)
        && theirs.term() < core.election.term()
        && own.term() < core.election.term()
        && own.isAfter(theirs);
  }

  private boolean isFirst() {
    return !core.peers.newestWritten().isAfter(core.lastWritten());
  }

  private boolean isFresh() {
    OpTime own = core.lastWritten();
    OpTime furthest = core.peers.newestWritten();
    if (!furthest.isAfter(own)) {
      return true;
    }
    if (own.term() != furthest.term()) {
      return false;
    }
    return own.seconds() == furthest.seconds()
        ? furthest.increment() - own.increment() < FRESH_INCREMENTS
        : own.seconds() + core.settings().freshnessSeconds() >= furthest.seconds();
  }
}
