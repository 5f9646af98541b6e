// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.oplog.OpTime;
import java.util.Set;

/** Decides when a member without a primary runs for election. */
final class ElectionTimer {
  /** Longer than a round of votes, so that one is over before the next begins. */
  private static final long STEP_MILLIS = 150;

  private static final int MAX_DOUBLINGS = 20;

  private final CoreState core;
  private long due = Long.MAX_VALUE;

  /** How often in a row {@link #retrySoon} was called. */
  private int retries;

  ElectionTimer(CoreState core) {
    this.core = core;
  }

  /**
   * When to run. A last resort first lets the timeouts of the others expire, which may have begun a
   * heartbeat later than its own.
   */
  long due() {
    boolean waits = due != Long.MAX_VALUE && retries == 0 && core.givesWay();
    return waits ? due + headStart() : due;
  }

  private long headStart() {
    return core.heartbeatInterval() + (long) offset() + STEP_MILLIS;
  }

  boolean isExpired() {
    return core.now() >= due();
  }

  /** Restarts the full timeout. */
  void restart() {
    retries = 0;
    electionStarted();
  }

  /** Restarts the full timeout as of an earlier moment. */
  void restartAt(long moment) {
    restart();
    due -= core.now() - moment;
  }

  /**
   * The member runs now; the next attempt follows after a full timeout, unless there is a reason to
   * run again soon.
   */
  void electionStarted() {
    due = core.now() + core.electionTimeout() + core.randomMillis(offset());
  }

  /**
   * Schedules the next attempt after an election that nobody won, without a full timeout. Among
   * rival candidates, the one with the newest entries, then the fittest, and then the one with the
   * highest priority runs first. The delay doubles each time, as it may be impossible to win: an
   * arbiter may vote against replacing a primary that only this member cannot reach.
   */
  void retrySoon(Set<Integer> rivals) {
    if (isExpired()) {
      electionStarted();
    }
    double step = Math.min(offset() / 2, STEP_MILLIS) * (1L << retries);
    long pause = (long) (step * (ahead(rivals) + 1.0 / 3)) + core.randomMillis(step / 2);
    due = Math.min(due, core.now() + 1 + pause);
    retries = Math.min(retries + 1, MAX_DOUBLINGS);
  }

  private long ahead(Set<Integer> rivals) {
    return rivals.stream()
        .map(core.peers::get)
        .filter(peer -> peer != null && isAhead(peer))
        .count();
  }

  /** Whether the other member should run first. Both members decide this by the same rule. */
  private boolean isAhead(Peer peer) {
    if (!peer.member().isElectable() || core.answerDeadline(peer) <= core.now()) {
      return false;
    }
    OpTime theirs = peer.log().written().opTime();
    int order = theirs.compareTo(core.lastWritten());
    if (order == 0) {
      order = Boolean.compare(core.isLastResort(), peer.standing().lastResort());
    }
    if (order == 0) {
      order = Boolean.compare(core.isDiskFull(), peer.standing().diskFull());
    }
    if (order == 0) {
      order = Double.compare(peer.member().priority(), core.self().priority());
    }
    return order > 0 || (order == 0 && peer.id() < core.selfId());
  }

  void stop() {
    due = Long.MAX_VALUE;
  }

  private double offset() {
    return core.electionTimeout() * core.settings().offsetFraction();
  }
}
