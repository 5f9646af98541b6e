// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.follow.LinkTarget;
import io.tapdb.engine.follow.OriginBatch;
import io.tapdb.engine.follow.TaskOutcome;
import io.tapdb.engine.link.FailedChange;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedPosition;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.feed.FeedSource;

/**
 * One link as a {@link Link} runs it: what it reads and writes, and the decisions in which kinds of
 * links differ.
 *
 * <p>A link's <i>row</i> is its stored state and position, a {@link LinkRow}. A <i>round</i> is one
 * request to the origin's feed and its reply. A <i>task</i> is a batch of changes that the link
 * writes as one oplog entry, together with its position.
 *
 * <p>A <i>copy</i> is a pass over all documents of the origin. A <i>comparison</i> is a copy into a
 * target that already has them: it asks for digests, and repairs what differs.
 *
 * <p>A {@link Next} tells the link to proceed, to wait, to edit its row, to make a write, to count
 * a failed attempt, or to stop. The methods that return one are called one at a time, on a worker,
 * while the data are open. One that throws a {@link TapdbException} has the effect of {@link
 * Next.Fail}.
 */
public interface LinkDefinition {
  /** Where and how the link writes; includes the id of its row. */
  LinkTarget target();

  LinkLabel label();

  /** Opens a connection to the origin; the link closes it, and may open it again. */
  FeedSource connect();

  /** Whether the origin is in another set, which then lists the link and keeps its oplog for it. */
  boolean isRemote();

  /**
   * The request for the round at that position. The link adds its name, and asks for digests while
   * it compares. It prefetches the next round while it applies the current one, so {@code row} may
   * be one round behind {@code position}.
   */
  FeedRequest request(LinkRow row, FeedPosition position);

  /** Throws unless the author of the link, in whose name it writes, is still allowed to. */
  default void checkAuthor() {}

  /** Called each time an enabled link begins from its row, before its first request. */
  default Next beforeAsking(LinkRow row) {
    return Next.PROCEED;
  }

  /** Called before a round is applied. */
  default Next beforeRound(LinkRow row, FeedMessage round) {
    return Next.PROCEED;
  }

  /**
   * Why the link has to wait after that round, such as a missing collection at the origin; empty if
   * it need not. Reports show it as the link's error.
   */
  default String waitReason(FeedMessage round) {
    return "";
  }

  /** Called before each attempt at a task; the row says which part of the batch is done. */
  default Next beforeTask(LinkRow row, OriginBatch batch) {
    return Next.PROCEED;
  }

  /** Called after each finished task. */
  default Next afterTask(TaskOutcome outcome) {
    return Next.PROCEED;
  }

  /** Called when a round has been applied, also one that was empty and left the row as it was. */
  default Next afterRound(LinkRow row, FeedMessage round) {
    return Next.PROCEED;
  }

  /**
   * Called when the origin refuses a request. By default the link waits and retries if the origin
   * is out of resources, starts a comparison if the origin has dropped oplog entries that it needs,
   * and otherwise counts a failed attempt.
   */
  default Next refused(LinkRow row, TapdbException why) {
    if (why.code() == ErrorCode.RESOURCE_EXHAUSTED) {
      return Next.waitAndRetry(why);
    }
    return why.code() == ErrorCode.CHANGE_STREAM_HISTORY_LOST
        ? new Next.Edit(this::rowForComparison)
        : new Next.Fail(why);
  }

  /**
   * Called for each failed attempt, at a request or at a write; {@link Next#PROCEED} tries again,
   * up to 30 times.
   */
  default Next afterFailedAttempt(LinkRow row, FailedChange failure) {
    return Next.PROCEED;
  }

  /**
   * The row to store so that the link begins to compare all documents with the origin. Must have no
   * side effects.
   */
  default LinkRow rowForComparison(LinkRow row) {
    return row.comparingAgain();
  }

  /**
   * Whether the comparison begun by {@link #rowForComparison} has ended. It runs as a copy, so by
   * default it ends when the link is no longer copying.
   */
  default boolean isCompared(LinkRow row) {
    return !row.position().isCopying();
  }

  /** The row to store when a user starts the link. Must have no side effects. */
  default LinkRow rowForStart(LinkRow row) {
    return row;
  }

  /** Whether a copy or comparison removes the documents that only the target has. */
  default boolean removesTargetOnly(LinkRow row, FeedMessage round) {
    return true;
  }

  /** Whether a takeover has left it nothing to carry, so that nobody is advised to start it. */
  default boolean isObsolete() {
    return false;
  }

  /** Adds the fields that are specific to this kind of link to the link's report. */
  default void describe(DocWriter into) {}

  /** The details about this link that are sent to a remote origin with each request. */
  default Doc note(LinkStatus status) {
    return Doc.EMPTY;
  }
}
