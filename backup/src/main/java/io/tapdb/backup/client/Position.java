// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.LogBatch;
import io.tapdb.oplog.OpTime;
import java.time.Instant;

/**
 * A point in an oplog.
 *
 * @param millis up to when no other entry followed, by the clock of the source
 */
record Position(OpTime entry, long millis) {
  static final Position NONE = new Position(OpTime.NULL, 0);

  /** Clocks that differ by no more than this are taken to be right. */
  static final long SKEW_MILLIS = 300_000;

  /** Dates decide only at one entry, because a clock may have gone back. */
  boolean isAfter(Position other) {
    return LogBatch.isLater(entry, other.entry)
        || (entry.equals(other.entry) && millis > other.millis);
  }

  boolean includes(OpTime other) {
    return !LogBatch.isLater(other, entry);
  }

  /** A time in the form that {@code --until} takes. */
  static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }
}
