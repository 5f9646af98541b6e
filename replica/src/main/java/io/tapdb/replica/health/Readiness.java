// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import io.tapdb.election.config.Member;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.Position;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import java.util.Optional;

/**
 * Decides whether a member can serve, so that the next one may be restarted. Thread-safe.
 *
 * <p>A restarted member is a secondary at once, whatever it has missed or has to roll back. So it
 * is ready only after it has caught up with a primary. Then it stays ready while it can be read: an
 * election or a burst of writes must not take all members out of service together.
 */
public final class Readiness {
  /** Flow control keeps a loaded set within this lag by default. */
  private static final long MAX_LAG_MILLIS = 10_000;

  private boolean ready;

  /** Where the primary was when this member first saw one. */
  private Position goal = Position.NONE;

  /**
   * Takes a new look.
   *
   * @param applied the newest entry that readers see here
   */
  public synchronized boolean check(CoreView view, Position applied) {
    MemberState state = view.role().state();
    Optional<Member> self = view.config().flatMap(config -> config.byId(view.selfId()));
    if (self.isEmpty() || !(state.isReadable() || state == MemberState.ARBITER)) {
      ready = false;
      goal = Position.NONE;
    } else if (!ready) {
      ready = state == MemberState.PRIMARY ? view.isWritable() : follows(view, self.get(), applied);
    }
    return ready;
  }

  private boolean follows(CoreView view, Member self, Position applied) {
    Optional<MemberView> primary = view.member(view.role().primaryId());
    if (primary.isEmpty() || self.newlyAdded()) {
      return false;
    }
    if (self.isArbiter() || self.options().secondaryDelaySecs() > 0) {
      return true;
    }
    Position newest = primary.get().log().applied();
    if (goal.equals(Position.NONE)) {
      goal = newest;
    }
    return !goal.equals(Position.NONE)
        && !goal.isAfter(applied)
        && applied.opTime().term() == view.role().term()
        && newest.wallMillis() - applied.wallMillis() <= MAX_LAG_MILLIS;
  }
}
