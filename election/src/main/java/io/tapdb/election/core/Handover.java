// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.oplog.OpTime;
import java.util.HashSet;
import java.util.Set;

/**
 * After a planned step-down, asks the members that could become primary to run, one after another,
 * until one agrees.
 *
 * <p>A member may refuse for a reason that is unknown here, such as a freeze. And one that lacks
 * the last entries now may have them a moment later.
 */
final class Handover {
  /** After this time the others will soon run by themselves. */
  private static final long WINDOW_MILLIS = 2000;

  /**
   * A last resort tries to make way once in so many election timeouts, as each try holds writes.
   */
  private static final int TIMEOUTS_PER_TRY = 3;

  private final CoreState core;
  private final ElectionTimer timer;
  private final Set<Integer> refused = new HashSet<>();
  private int askedId = -1;
  private long until = Long.MIN_VALUE;
  private StepDownAttempt.Cause cause;
  private long nextTry = Long.MIN_VALUE;

  Handover(CoreState core, ElectionTimer timer) {
    this.core = core;
    this.timer = timer;
  }

  /**
   * Whether this primary, as a last resort, tries now to make way for a fitter member. If so, the
   * members are asked afresh whether they would run.
   */
  boolean beginsToMakeWay() {
    boolean due = core.isLastResort() && core.settings().handoff() && core.now() >= nextTry;
    if (!due || !StepDownAttempt.isFitSuccessorNear(core)) {
      return false;
    }
    nextTry = core.now() + TIMEOUTS_PER_TRY * core.electionTimeout();
    core.peers.all().forEach(peer -> peer.heartbeat.makeDue());
    return true;
  }

  void begin(StepDownAttempt.Cause why) {
    cause = why;
    refused.clear();
    askedId = -1;
    until = core.now() + WINDOW_MILLIS;
    settle();
  }

  void refused(int memberId) {
    if (memberId == askedId) {
      refused.add(memberId);
      askedId = -1;
    }
  }

  /** Asks the best member that has not refused yet, unless one is being asked or leads already. */
  void settle() {
    if (core.now() >= until || askedId >= 0) {
      return;
    }
    if (core.election.primaryId() >= 0 || core.election.leaderId() >= 0) {
      until = Long.MIN_VALUE;
      return;
    }
    boolean makesWay = cause == StepDownAttempt.Cause.MAKING_WAY;
    OpTime needed =
        cause == StepDownAttempt.Cause.NO_WAY_IN ? core.peers.newestWritten() : core.lastWritten();
    for (Peer peer : StepDownAttempt.successors(core, needed)) {
      int id = peer.id();
      if (!refused.contains(id) && (!makesWay || core.isFitter(peer))) {
        askedId = id;
        core.out.log(LogEvent.HANDOFF, "memberId", id);
        core.out.add(new Effect.AskStepUp(id));
        return;
      }
    }
    if (makesWay) {
      // nobody took the role that it gave up unasked, and writes come first
      until = Long.MIN_VALUE;
      timer.retrySoon(Set.of());
    }
  }
}
