// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

/**
 * Decides what a member does whose log does not match that of its sync source. A pure function,
 * kept apart from the code that truncates logs.
 *
 * <p>It relies on what Raft calls log matching: if two logs have an entry in common, they have all
 * entries before it in common.
 */
public final class Divergence {
  /**
   * What a follower has.
   *
   * @param last its newest entry
   * @param kept the newest entry it must not roll back: what its stable store holds or, if that is
   *     later, what it knows to be majority-committed
   */
  public record Own(OpTime last, OpTime kept) {}

  /**
   * What the sync source reports.
   *
   * @param hasLast whether it has exactly the follower's newest entry
   * @param first its oldest entry
   * @param last its newest entry
   */
  public record Source(boolean hasLast, OpTime first, OpTime last) {}

  /** What to do. */
  public enum Verdict {
    /** Continue after the last entry: the logs match. */
    FOLLOW,
    /** Choose another sync source: this one is behind. */
    SOURCE_BEHIND,
    /** Find the newest common entry, since the last ones are not part of the source's history. */
    SEARCH,
    /** Resync: the source no longer has the entries that come next. */
    TOO_STALE,
    /** Roll back: truncate the log after the common entry. */
    ROLL_BACK,
    /** Stop: a rollback would remove entries that must be kept. */
    REFUSE
  }

  private Divergence() {}

  /** What to do when a follower first compares its log with that of a source. */
  public static Verdict beforeSearch(Own own, Source source) {
    if (source.hasLast()) {
      return Verdict.FOLLOW;
    }
    if (!source.last().isAfter(own.last())) {
      return Verdict.SOURCE_BEHIND;
    }
    return source.first().isAfter(own.last()) ? Verdict.TOO_STALE : Verdict.SEARCH;
  }

  /**
   * What to do after the search for the newest common entry.
   *
   * @param common the newest common entry that the source still has, or {@link OpTime#NULL}
   */
  public static Verdict afterSearch(Own own, Source source, OpTime common) {
    if (!own.kept().isAfter(common)) {
      return common.equals(own.last()) ? Verdict.FOLLOW : Verdict.ROLL_BACK;
    }
    boolean forgotten = common.equals(OpTime.NULL) && source.first().isAfter(own.kept());
    return forgotten ? Verdict.TOO_STALE : Verdict.REFUSE;
  }

  /**
   * Whether a source that lacks committed entries may merely be out of date. A former primary can
   * end with a later term than the follower, although a still later primary has committed what the
   * follower has. Only a source with an entry of the follower's term shows where the set went.
   *
   * @param term the term that the follower is in
   */
  public static boolean mayBeAbandoned(OpTime sourceLast, long term) {
    return sourceLast.term() < term;
  }
}
