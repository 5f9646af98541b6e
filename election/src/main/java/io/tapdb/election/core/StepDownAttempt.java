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

  /** For so many election timeouts after it was full, a disk is taken to be at its limit. */
  private static final int TIMEOUTS_WITH_ROOM = 2;

  /** Why a primary steps down. */
  enum Cause {
    ASKED("it was asked to"),
    LEAVING("this member is shutting down"),
    DAMAGED("its files are damaged"),
    /** Nobody can catch up with it, so it does not wait. */
    NO_WAY_IN("too few members can connect to it"),
    /** It leads as a last resort, and stays unless a fitter member can take over. */
    MAKING_WAY("another member is fully fit, and this one is not");

    private final String reason;

    Cause(String reason) {
      this.reason = reason;
    }

    String reason(CoreState core) {
      return this == MAKING_WAY && core.isDiskFull()
          ? "its disk is full, and other members have room"
          : reason;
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
    if (cause == Cause.ASKED && successors.stream().noneMatch(Peer::isCandidate)) {
      // the set would have no primary until one of them may run
      return false;
    }
    if (cause == Cause.MAKING_WAY) {
      return core.isLastResort()
          && canBeSpared(core, last -> !core.lastWritten().isAfter(last))
          && successors.stream()
              .anyMatch(peer -> core.isFitter(peer) && peer.reportedSince(begun).isPresent());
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

  /** Whether a majority and a fitter member would soon have all entries if writes were held. */
  static boolean isFitSuccessorNear(CoreState core) {
    long recently = core.lastWritten().seconds() - core.settings().freshnessSeconds();
    Predicate<Peer> isNear = peer -> peer.isUp() && written(peer).seconds() >= recently;
    // only a primary that takes no writes has nothing to lose by a disk at its limit
    Predicate<Peer> isWorthTrying = peer -> !core.canWrite() || !core.isHeldDown(peer);
    return isMajority(core, isNear)
        && canBeSpared(core, last -> last.seconds() >= recently)
        && core.peers.all().stream().anyMatch(isNear.and(core::isFitter).and(isWorthTrying));
  }

  /**
   * A primary with a full disk would acknowledge nothing as a secondary, so the members with room
   * whose oplog is far enough must be a write majority. Else writes that it refuses would hang
   * instead.
   */
  private static boolean canBeSpared(CoreState core, Predicate<OpTime> isFarEnough) {
    long since = core.now() - TIMEOUTS_WITH_ROOM * core.electionTimeout();
    Predicate<Peer> acknowledges =
        peer ->
            peer.member().isDataVoter()
                && peer.isUpOrChained()
                && isFarEnough.test(written(peer))
                && peer.hasHadRoomSince(since);
    return !core.isDiskFull()
        || core.peers.all().stream().filter(acknowledges).count() >= core.config().writeMajority();
  }

  /** The members that could become primary next: the fittest first, then by priority and index. */
  static List<Peer> successors(CoreState core) {
    return successors(core, core.lastWritten());
  }

  /** The same if they need only have the entries up to that one. */
  static List<Peer> successors(CoreState core, OpTime needed) {
    return core.peers.all().stream()
        .filter(peer -> peer.state() == MemberState.SECONDARY && peer.member().isElectable())
        .filter(peer -> peer.isUp() && !needed.isAfter(written(peer)))
        .sorted(
            Comparator.comparing((Peer peer) -> peer.standing().lastResort())
                .thenComparing(peer -> peer.standing().diskFull())
                .thenComparing(peer -> core.isHeldDown(peer))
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
