// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.Quorum;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;

/**
 * The rules for commitment: which progress reports count, what they commit, what may be flushed to
 * the stable store, and what may never be truncated.
 *
 * <p>Only {@link #SOUND} is correct. The rules are an interface so that tests can break one and
 * check that the violation is detected.
 */
public interface CommitRule {
  /** The correct rules. */
  CommitRule SOUND = new CommitRule() {};

  /**
   * Whether a primary counts a report: only one made in the primary's own term. A member in a later
   * term may have voted for another candidate before it had the entries that it reports; entries
   * reported in an earlier term may have been rolled back since.
   */
  default boolean counts(Progress.Row row, long leadTerm) {
    return row.term() == leadTerm;
  }

  /**
   * Whether a report that counts shows that its member still followed this primary when a read was
   * over. Only the answer to a round that began after the read does, however recent others are.
   */
  default boolean confirms(Progress.Row row, long round) {
    return row.round() >= round;
  }

  /** The number of data-bearing voters that commit an entry. */
  default int needed(SetConfig config) {
    return config.writeMajority();
  }

  /** The new commit point, given an entry that a majority has. */
  default OpTime advance(OpTime present, OpTime onMajority, OpTime firstOwn) {
    return Quorum.advanceCommitPoint(present, onMajority, firstOwn);
  }

  /** The last entry that can neither be rolled back nor be lost in a crash. */
  default OpTime stable(OpTime committed, OpTime durable, OpTime applied) {
    return earlier(committed, earlier(durable, applied));
  }

  /** Whether the oplog may be truncated after that entry. */
  default boolean allowsCut(OpTime keep, OpTime committed) {
    return !committed.isAfter(keep);
  }

  /**
   * After which entry the oplog is truncated.
   *
   * @param common the newest entry that this member and its sync source have in common
   * @param flushed the last entry in the stable store
   */
  default OpTime lastKept(OpTime common, OpTime flushed) {
    return common;
  }

  private static OpTime earlier(OpTime one, OpTime other) {
    return one.isAfter(other) ? other : one;
  }
}
