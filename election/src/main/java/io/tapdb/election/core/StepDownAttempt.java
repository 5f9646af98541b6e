// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A step-down that waits for a secondary that can take over.
 *
 * @param frozenMillis how long this member does not run for election afterwards
 * @param deadline when it stops waiting
 * @param force whether it steps down then even if there is none
 */
record StepDownAttempt(
    Cause cause, long token, long frozenMillis, long begun, long deadline, boolean force) {
  /** How long writes are held for a wait that nobody has asked for. */
  private static final long PATIENCE_MILLIS = 2000;

  /** Why a primary steps down. */
  enum Cause {
    ASKED("it was asked to"),
    LEAVING("this member is shutting down"),
    DAMAGED("its files are damaged"),
    /** It leads as a last resort, and stays unless a fully fit member can take over. */
    MAKING_WAY("another member is fully fit, and this one is not");

    private final String reason;

    Cause(String reason) {
      this.reason = reason;
    }

    String reason() {
      return reason;
    }
  }

  /** An attempt that the primary makes of its own accord. */
  static StepDownAttempt unasked(Cause cause, long now) {
    return new StepDownAttempt(
        cause, Outbox.NOBODY, 0, now, now + PATIENCE_MILLIS, cause == Cause.DAMAGED);
  }

  /**
   * Whether a majority has all entries, and one of those members may become primary. A last resort
   * will do only after a fully fit member has had a moment to catch up.
   */
  boolean isReady(CoreState core) {
    List<Peer> successors = successors(core);
    if (successors.isEmpty() || !isMajority(core, peer -> isCaughtUp(core, peer))) {
      return false;
    }
    if (cause == Cause.MAKING_WAY) {
      return core.isLastResort()
          && successors.stream()
              .anyMatch(peer -> peer.isFitCandidate() && peer.reportedSince(begun).isPresent());
    }
    return successors.stream().anyMatch(Peer::isFitCandidate)
        || !core.peers.hasFitCandidate()
        || core.now() >= patientUntil();
  }

  /** When to look again if no event comes before. */
  long wakeUp(long now) {
    return now < patientUntil() ? patientUntil() : deadline;
  }

  private long patientUntil() {
    return Math.min(deadline, begun + PATIENCE_MILLIS);
  }

  /** Whether a majority and a fully fit member would soon have all entries if writes were held. */
  static boolean isFitSuccessorNear(CoreState core) {
    long recently = core.lastWritten().seconds() - core.settings().freshnessSeconds();
    Predicate<Peer> isNear = peer -> peer.isUp() && written(peer).seconds() >= recently;
    return isMajority(core, isNear)
        && core.peers.all().stream().anyMatch(isNear.and(Peer::isFitCandidate));
  }

  /** The members that could become primary next: last resorts last, else by priority and index. */
  static List<Peer> successors(CoreState core) {
    return core.peers.all().stream()
        .filter(peer -> peer.state() == MemberState.SECONDARY && peer.member().isElectable())
        .filter(peer -> isCaughtUp(core, peer))
        .sorted(
            Comparator.comparing((Peer peer) -> peer.standing().lastResort())
                .thenComparingDouble(peer -> -peer.member().priority()))
        .toList();
  }

  /** Whether this member and the others that pass the test are a majority of the voters. */
  private static boolean isMajority(CoreState core, Predicate<Peer> test) {
    long others =
        core.peers.all().stream().filter(test.and(peer -> peer.member().isVoter())).count();
    return others + (core.isVoter() ? 1 : 0) >= core.config().voteMajority();
  }

  private static boolean isCaughtUp(CoreState core, Peer peer) {
    return peer.isUp() && written(peer).compareTo(core.lastWritten()) >= 0;
  }

  private static OpTime written(Peer peer) {
    return peer.log().written().opTime();
  }
}
