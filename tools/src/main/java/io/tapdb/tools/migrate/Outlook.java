// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.tools.migrate.feed.ChangeSource;
import io.tapdb.tools.migrate.feed.Feed;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.side.Waits;

/**
 * Whether a move can go on, and for how long it may stand still.
 *
 * @param loss why it cannot; null if it can
 * @param secondsLeft until the origin's oplog drops its position, if the origin is written to as it
 *     has been; null if that is not known
 */
record Outlook(String loss, Long secondsLeft) {
  static final Outlook UNKNOWN = new Outlook(null, null);

  private static final int PATIENCE_MILLIS = 30_000;

  /** Looks at the oplog of the origin. */
  static Outlook of(Route route, long position) {
    Side origin = route.origin();
    long oldest = ChangeSource.oldestEntry(origin);
    if (oldest == 0 || isAfter(oldest, position)) {
      return new Outlook(lossAfter(route, position), oldest == 0 ? null : Long.valueOf(0));
    }
    Doc oplog = Side.ifAllowed(() -> origin.run("local", doc("collStats", "oplog.rs")));
    long size = Math.max(1, number(oplog, "size"));
    double room = (double) Math.max(0, number(oplog, "maxSize") - size) / size;
    long reach = (origin.now() >>> 32) - (oldest >>> 32);
    return new Outlook(null, (position >>> 32) - (oldest >>> 32) + (long) (room * reach));
  }

  /** Only the feed can tell if the oplog is hidden, or has dropped nothing that the move needs. */
  private static String lossAfter(Route route, long position) {
    long now = route.origin().now();
    long end = Waits.millis() + PATIENCE_MILLIS;
    try (Feed feed = route.feed(position)) {
      feed.hurry(now);
      boolean isRead = !isBefore(position, now);
      while (!isRead && Waits.millis() < end) {
        isRead = feed.poll(100) != null;
      }
      return null;
    } catch (Failure failure) {
      if (!failure.is(ErrorCode.CHANGE_STREAM_HISTORY_LOST)) {
        throw failure;
      }
      return failure.getMessage();
    }
  }
}
