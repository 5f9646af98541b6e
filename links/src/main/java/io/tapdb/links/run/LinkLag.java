// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.engine.link.LinkRow;
import io.tapdb.links.feed.FeedCollection;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.oplog.OpTime;

/**
 * How far a link is behind its origin.
 *
 * @param documents those inserted at the origin since the last that has arrived, or the changes
 *     that are fetched and not applied yet if these are more
 * @param seconds from the oldest change that is missing to the origin's commit point
 * @param copiedPercent how much of a copy or comparison is done; -1 if there is none
 * @param originCommitted the origin's commit point
 */
public record LinkLag(long documents, long seconds, int copiedPercent, OpTime originCommitted) {
  /**
   * The lag of a link that has applied everything before a round, or has only asked how things are.
   *
   * @param arrived the largest record id of the origin that needs no further insert
   */
  static LinkLag before(FeedMessage round, LinkRow row, long arrived) {
    OpTime oldest =
        round.entries().isEmpty() ? round.position().after() : round.entries().getFirst().opTime();
    return of(round, row, Math.max(changesIn(round), missing(round, row, arrived)), oldest);
  }

  /** The lag of a link that has applied a round. */
  static LinkLag after(FeedMessage round, LinkRow row, long arrived) {
    return of(round, row, missing(round, row, arrived), round.position().after());
  }

  /** The lag of a link that stands at its row. */
  static LinkLag halted(FeedMessage answer, LinkRow row, long arrived, WaitingChanges waiting) {
    long documents = Math.max(waiting.count(), missing(answer, row, arrived));
    return of(answer, row, documents, waiting.since(row));
  }

  /** The lag of a link whose next round has been on its way for so long. */
  LinkLag atLeast(long waitedSeconds) {
    return new LinkLag(documents, Math.max(seconds, waitedSeconds), copiedPercent, originCommitted);
  }

  static long changesIn(FeedMessage round) {
    return round.entries().stream().mapToLong(entry -> entry.operations().size()).sum();
  }

  private static LinkLag of(FeedMessage round, LinkRow row, long documents, OpTime from) {
    OpTime committed = round.origin().committed();
    long seconds = from.equals(OpTime.NULL) ? 0 : committed.seconds() - from.seconds();
    return new LinkLag(documents, Math.max(0, seconds), percent(round, row), committed);
  }

  private static long missing(FeedMessage round, LinkRow row, long arrived) {
    FeedCollection origin = followed(round);
    if (origin == null) {
      return 0;
    }
    long have =
        row.position().isCopying()
            ? Math.max(row.position().copiedTo(), round.position().floor())
            : Math.max(arrived, Math.max(row.counts().lastRecordId(), row.floor()));
    return Math.clamp(origin.lastRecordId() - have, 0, origin.documents());
  }

  private static int percent(FeedMessage round, LinkRow row) {
    FeedCollection origin = followed(round);
    if (origin == null || !row.position().isCopying()) {
      return -1;
    }
    long floor = round.position().floor();
    double done = (double) (row.position().copiedTo() - floor);
    return Math.clamp((long) (100 * done / Math.max(1, origin.lastRecordId() - floor)), 0, 99);
  }

  /** The collection that the round is about, or null. */
  static FeedCollection followed(FeedMessage round) {
    FeedCollection origin = round.collection();
    return origin != null && origin.uuid().equals(round.position().collection()) ? origin : null;
  }
}
