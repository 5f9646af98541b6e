// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import java.util.OptionalInt;

/**
 * What a member knows when it receives a vote request.
 *
 * @param arbiter whether it never holds data; other members without entries have lost or not yet
 *     fetched them
 * @param term the highest term it has seen
 * @param lastVote its last vote
 * @param lastWritten its last entry, {@link OpTime#NULL} if it has none or may have lost some
 * @param healthyPrimary the index of the primary, if that answers heartbeats
 */
public record Voter(
    SetConfig config,
    boolean arbiter,
    long term,
    VoteRecord lastVote,
    OpTime lastWritten,
    OptionalInt healthyPrimary) {
  /**
   * The value of {@code lastWritten}.
   *
   * @param floor the newest entry that a healing has given up
   * @param isCopying whether it has not reached the end that its initial sync's source had
   */
  public static OpTime lastWritten(OpTime last, OpTime floor, boolean isCopying) {
    OpTime newest = floor.isAfter(last) ? floor : last;
    return isCopying ? OpTime.NULL : newest;
  }

  /**
   * Whether a member that votes like one without entries knows that the set is not new, by damage
   * or by the entry that it has to reach.
   */
  public static boolean hasLostLog(boolean isCopying, boolean isDamaged, OpTime floor) {
    return isCopying && (isDamaged || floor.term() > 0);
  }

  public Voter {
    if (lastVote.term() > term) {
      throw new IllegalStateException(
          "voted in term " + lastVote.term() + " without having seen more than term " + term);
    }
  }
}
