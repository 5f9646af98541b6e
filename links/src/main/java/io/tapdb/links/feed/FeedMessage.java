// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.List;
import java.util.OptionalLong;

/**
 * One round of a feed: first entries, then a range of documents as of the last of them.
 *
 * @param position where the reader stands when it has taken all of it
 * @param entries in order; with a filter, an update or delete may be of a document that the reader
 *     lacks
 * @param range null if the round has none
 * @param passed above 0 if entries were passed over, other than those that only record the
 *     positions of readers
 * @param exactFrom 0, or the timestamp of a later state from which a document was taken, because
 *     that of its entry was no longer available; the reader is exact again from there on
 * @param definitions what the origin has, as of the position
 * @param about what the origin's {@link FeedGate}s say, and the {@link Lineage} of a collection
 */
public record FeedMessage(
    FeedOrigin origin,
    FeedPosition position,
    List<FeedEntry> entries,
    FeedRange range,
    int passed,
    long exactFrom,
    Definitions definitions,
    Doc about) {
  /** The version of requests and messages. */
  public static final int VERSION = 1;

  /** The objects that stand for one operation or document, in a round and in its batch. */
  private static final int OBJECT_BYTES = 256;

  static final String FLOOR_BY_TIME = "floorByTime";

  /**
   * Collections and views of the origin.
   *
   * @param collections for one collection: the one that is followed or, if there is none, the one
   *     that has its name, if any; for databases: all if they were asked for, otherwise the one
   *     that is copied
   * @param views the views of the databases if they were asked for, as in {@code system.views}
   * @param dropped whether the collection of the position is gone, and all its changes are sent
   */
  public record Definitions(List<FeedCollection> collections, List<Doc> views, boolean dropped) {}

  FeedMessage withPassed(int all) {
    return new FeedMessage(origin, position, entries, range, all, exactFrom, definitions, about);
  }

  /** The first of the collections, or null. */
  public FeedCollection collection() {
    return definitions.collections().isEmpty() ? null : definitions.collections().getFirst();
  }

  /**
   * The floor that a start at a time has in the described collection. It is there if that has
   * replaced the followed one, and in the first round of another pass.
   */
  public OptionalLong floorByTime() {
    return about.has(FLOOR_BY_TIME)
        ? OptionalLong.of(FeedFormat.fields(about).count(FLOOR_BY_TIME))
        : OptionalLong.empty();
  }

  /** Whether no committed entry was left for the next round. */
  public boolean isAtCommitPoint() {
    return Long.compareUnsigned(position.after().timestamp(), origin.committed().timestamp()) >= 0;
  }

  /** Whether one entry or document has made it much larger than usual. */
  public boolean isLarge() {
    return isLarge(heapBytes());
  }

  static boolean isLarge(long bytes) {
    return bytes > 2 * LogPart.ROUND_BYTES;
  }

  /** About the memory that a reader needs for it. */
  long heapBytes() {
    long bytes = 0;
    for (FeedEntry entry : entries) {
      bytes += entry.bytes() + (long) OBJECT_BYTES * entry.operations().size();
    }
    for (FeedRange.Row row : range == null ? List.<FeedRange.Row>of() : range.rows()) {
      bytes += row.document().length() + OBJECT_BYTES;
    }
    return bytes;
  }

  /** The fields of the reply to {@link FeedRequest#COMMAND}. */
  public DocWriter toReply() {
    return MessageFormat.write(this);
  }

  /**
   * Reads a successful reply.
   *
   * @throws TapdbException if it is malformed, or of a version that this one does not know
   */
  public static FeedMessage parse(Doc reply) {
    return MessageFormat.read(reply);
  }
}
