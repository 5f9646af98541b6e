// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.feed;

/**
 * With which documents of a collection a feed begins.
 *
 * @param value a record id, or milliseconds since the epoch
 */
public record FeedStart(Kind kind, long value) {
  public static final FeedStart ALL = afterRecord(0);

  /** Only documents that are inserted after the first round. */
  public static final FeedStart NOW = new FeedStart(Kind.NOW, 0);

  /** What the value means. */
  public enum Kind {
    AFTER_RECORD,
    SINCE,
    NOW
  }

  public static FeedStart afterRecord(long recordId) {
    return new FeedStart(Kind.AFTER_RECORD, recordId);
  }

  /** Documents inserted in the second of that time or later. */
  public static FeedStart since(long millis) {
    return new FeedStart(Kind.SINCE, millis);
  }
}
