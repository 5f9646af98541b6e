// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.Position;
import io.tapdb.invariant.Invariant;
import io.tapdb.oplog.OpTime;

/**
 * The commit point that this member knows, and the stable optime that follows from it. Both only
 * rise while the data stay open. Guarded by the lock of {@link Progress}, except for {@link #get}.
 */
final class CommitPoint {
  private static final Invariant COMMIT_POINT_RISES = new Invariant("the commit point never falls");
  private static final Invariant STABLE_RISES = new Invariant("the stable optime never falls");

  private volatile Position committed = Position.NONE;
  private OpTime lastStable = OpTime.NULL;

  Position get() {
    return committed;
  }

  void advanceTo(Position next) {
    if (committed.isAfter(next)) {
      throw COMMIT_POINT_RISES.violated("%s after %s", next.opTime(), committed.opTime());
    }
    committed = next;
  }

  /** The last entry that may be flushed: it can neither be rolled back nor be lost in a crash. */
  OpTime stable(LogPositions own) {
    OpTime stable = earlier(committed, earlier(own.durable(), own.applied())).opTime();
    // the store ignores a lower one, so no data are at risk
    if (Invariant.THOROUGH) {
      if (lastStable.isAfter(stable)) {
        throw STABLE_RISES.violated("%s after %s", stable, lastStable);
      }
      lastStable = stable;
    }
    return stable;
  }

  private static Position earlier(Position one, Position other) {
    return one.isAfter(other) ? other : one;
  }

  /**
   * Starts over with data that were opened. A commit point beyond the end of a new or shortened
   * oplog is forgotten: it says nothing about the entries which that oplog receives next.
   *
   * @param flushed the last entry in the stable store, which is committed
   */
  void opened(LogPositions before, LogPositions after, Position flushed) {
    boolean shrank = before.written().isAfter(after.written()) || before.equals(LogPositions.NONE);
    Position kept = shrank && committed.isAfter(after.written()) ? Position.NONE : committed;
    committed = Position.later(kept, flushed);
    lastStable = OpTime.NULL;
  }
}
