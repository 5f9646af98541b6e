// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.engine.follow.LinkTarget;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.oplog.OpTime;

/** Decides when a link asks for a round, in which form, and whether an empty one is written. */
final class Pace {
  /** The pause after a small round, so that a stream of single writes is batched. */
  private static final long GATHER_MILLIS = 10;

  private static final int SMALL_ROUND = 100;
  private static final long POSITION_NANOS = 10_000_000_000L;

  private final LinkTarget target;
  private boolean lastDiffers;

  /** How many digests in a row have matched. */
  private int matches;

  /** Whether entries were passed over that the row does not cover. */
  private boolean hasPassed;

  private long writtenNanos;

  Pace(LinkTarget target, long nowNanos) {
    this.target = target;
    this.writtenNanos = nowNanos;
  }

  /** The request as it is sent during a comparison: for a digest, if that can be compared. */
  FeedRequest compared(FeedRequest request, LinkRow row) {
    boolean asksDigest =
        row.comparing()
            && request.copy() == FeedRequest.Copy.DOCUMENTS
            && target.kind().keepsRecordIds();
    // a long digest that differs wastes no more than the matching ones before it have cost
    boolean isLong = matches == FeedRequest.LONG_DIGEST_ROUNDS;
    return asksDigest
        ? request.with(isLong ? FeedRequest.Copy.LONG_DIGEST : FeedRequest.Copy.DIGEST)
        : request;
  }

  /** Whether the next range has to come with its documents, because its digest differs. */
  boolean needsDocuments() {
    return lastDiffers;
  }

  /**
   * Whether a round has to be written. A position alone seldom is, or links would keep each other's
   * sets from resting.
   */
  boolean writes(FeedMessage round, LinkRow row, long nowNanos) {
    hasPassed |= round.passed() > 0;
    if (!round.entries().isEmpty() || round.range() != null) {
      return true;
    }
    boolean lacksOrigin = round.position().collection() == null && target.collection() != null;
    return !lacksOrigin
        && (row.position().at().equals(OpTime.NULL)
            || (hasPassed && nowNanos - writtenNanos >= POSITION_NANOS));
  }

  /** Whether the next round is fetched while this one is applied. */
  boolean asksAhead(FeedMessage round) {
    return !isSmall(round) && !round.isLarge() && (!isDigest(round) || matches > 0);
  }

  private static boolean isDigest(FeedMessage round) {
    return round.range() != null && !round.range().digest().isMissing();
  }

  long pauseAfter(FeedMessage round) {
    return isSmall(round) && !round.entries().isEmpty() ? GATHER_MILLIS : 0;
  }

  private static boolean isSmall(FeedMessage round) {
    return round.isAtCommitPoint() && round.range() == null && round.entries().size() < SMALL_ROUND;
  }

  void written(long nowNanos) {
    writtenNanos = nowNanos;
    hasPassed = false;
  }

  void differs() {
    lastDiffers = true;
    matches = 0;
  }

  void applied(FeedMessage round) {
    matches = isDigest(round) ? Math.min(matches + 1, FeedRequest.LONG_DIGEST_ROUNDS) : 0;
    lastDiffers = false;
  }
}
