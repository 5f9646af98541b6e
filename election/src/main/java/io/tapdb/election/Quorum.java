// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import io.tapdb.oplog.OpTime;
import java.util.Arrays;
import java.util.List;

/** Majority arithmetic: the result of an election, and the commit point. */
public final class Quorum {
  /** The result of an election so far. */
  public enum Outcome {
    /** Not decided yet. */
    PENDING,
    /** A majority granted. */
    WON,
    /** A majority can no longer grant. */
    LOST
  }

  private Quorum() {}

  /** The smallest size at which any two groups of voters have a voter in common. */
  public static int majority(int voters) {
    return voters / 2 + 1;
  }

  /** The result of an election in which the remaining voters have not answered yet. */
  public static Outcome voteResult(int voters, int granted, int refused) {
    if (granted < 0 || refused < 0 || granted + refused > voters) {
      throw new IllegalStateException(
          granted + " granted and " + refused + " refused of " + voters + " voters");
    }
    if (granted >= majority(voters)) {
      return Outcome.WON;
    }
    return voters - refused < majority(voters) ? Outcome.LOST : Outcome.PENDING;
  }

  /**
   * Whether a primary counts a report: only one made in the primary's own term. A member in a later
   * term may have voted for another candidate before it had the entries that it reports; entries
   * reported in an earlier term may have been rolled back since.
   */
  public static boolean counts(long reportTerm, long leadTerm) {
    return reportTerm == leadTerm;
  }

  /**
   * Whether a report that counts confirms a read. Only the answer to a round that began after the
   * read does, however recent others are.
   */
  public static boolean confirms(long answeredRound, long roundOfRead) {
    return answeredRound >= roundOfRead;
  }

  /**
   * The last entry that is durable on enough members.
   *
   * @param durable the durable position of every data-bearing voter, {@link OpTime#NULL} if unknown
   * @param needed on how many of them an entry must be durable
   */
  public static OpTime commitPoint(List<OpTime> durable, int needed) {
    if (needed < 1) {
      throw new IllegalStateException("no entry is committed by " + needed + " members");
    }
    if (durable.size() < needed) {
      return OpTime.NULL;
    }
    OpTime[] ascending = durable.toArray(OpTime[]::new);
    Arrays.sort(ascending);
    return ascending[ascending.length - needed];
  }

  /**
   * The new commit point of a primary when a majority has an entry. It never moves back, and only
   * to entries of the primary's own term, as in Raft: an entry of an older term may be on a
   * majority and still be rolled back by another primary, until an entry of the current term is
   * committed after it.
   *
   * @param firstOwn the first entry that this primary wrote in its term
   */
  public static OpTime advanceCommitPoint(OpTime present, OpTime onMajority, OpTime firstOwn) {
    boolean own = onMajority.compareTo(firstOwn) >= 0;
    return own && onMajority.isAfter(present) ? onMajority : present;
  }
}
