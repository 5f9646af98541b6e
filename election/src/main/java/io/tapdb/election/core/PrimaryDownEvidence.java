// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.config.Member;
import io.tapdb.oplog.OpTime;

/**
 * Evidence that the process of the primary is gone, and the elections that it triggers for a short
 * while.
 *
 * <p>Evidence affects dry runs only; real elections follow the usual rules. So wrong evidence can
 * at worst cause a needless election, and only if the primary's address has refused connections
 * from two members.
 */
final class PrimaryDownEvidence {
  /** How long evidence triggers elections; after that only the election timeout does. */
  static final long WINDOW_MILLIS = 2000;

  /** How long a voter may try to connect to the primary. */
  static final long PROBE_MILLIS = 200;

  /** How long a dry run may take, including the probes of the voters. */
  static final long DRY_RUN_MILLIS = 400;

  static final long REAL_RUN_MILLIS = 1000;

  /**
   * The longest random delay before an election, so that members of equal rank rarely run at the
   * same time.
   */
  private static final long SPREAD_MILLIS = 60;

  private static final long RETRY_MILLIS = 60;

  /** How much later a last resort runs: time for a fully fit member to try twice. */
  private static final long HEAD_START_MILLIS = 600;

  private final CoreState core;
  private int primaryId = -1;
  private long term = -1;
  private long until;
  private long attemptAt = Long.MAX_VALUE;
  private long pause;

  PrimaryDownEvidence(CoreState core) {
    this.core = core;
  }

  /** Whether this member itself has evidence that the process of that leader is gone. */
  boolean isFor(long ofTerm, int id) {
    return isOpen() && term == ofTerm && primaryId == id;
  }

  boolean isOpen() {
    return primaryId >= 0 && core.now() < until;
  }

  /** When to run, {@link Long#MAX_VALUE} for never. */
  long attemptAt() {
    if (!isOpen() || attemptAt == Long.MAX_VALUE) {
      return Long.MAX_VALUE;
    }
    return core.givesWay() ? attemptAt + HEAD_START_MILLIS : attemptAt;
  }

  /**
   * Records evidence and returns whether it is new. Repeated evidence counts only if the primary
   * was in contact in between.
   */
  boolean found(long ofTerm, int id) {
    if (term == ofTerm && primaryId == id) {
      return false;
    }
    term = ofTerm;
    primaryId = id;
    until = core.now() + WINDOW_MILLIS;
    pause = RETRY_MILLIS;
    attemptAt = core.now() + rank() * SPREAD_MILLIS + core.randomMillis(SPREAD_MILLIS);
    return true;
  }

  /** Drops the evidence, because there is a primary. */
  void clear() {
    primaryId = -1;
    attemptAt = Long.MAX_VALUE;
  }

  /** An election was started. */
  void attempted() {
    attemptAt = Long.MAX_VALUE;
  }

  /**
   * Schedules another attempt, late enough for another candidate to finish. The delay doubles each
   * time.
   */
  void retry() {
    if (isOpen()) {
      attemptAt = core.now() + pause + core.randomMillis(2 * SPREAD_MILLIS);
      pause *= 2;
    }
  }

  /** Lets another member run first. */
  void postpone() {
    if (isOpen()) {
      attemptAt = core.now() + 2 * RETRY_MILLIS + core.randomMillis(2 * SPREAD_MILLIS);
    }
  }

  /**
   * How many electable members, other than last resorts, have a higher priority or more entries.
   */
  private long rank() {
    long rank = 0;
    for (Peer peer : core.peers.all()) {
      Member member = peer.member();
      if (peer.id() != primaryId
          && member.isElectable()
          && peer.isUp()
          && !peer.standing().lastResort()) {
        OpTime written = peer.log().written().opTime();
        boolean ahead = written.isAfter(core.lastWritten());
        rank += ahead || member.priority() > core.self().priority() ? 1 : 0;
      }
    }
    return rank;
  }
}
