// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.oplog.OpTime;

/** How a batch relates to the position in a link's row. */
enum Continuation {
  /** The row has all of it. */
  COVERED,
  /** What the row lacks of it follows directly. */
  CONTINUES,
  /** Something is missing in between. */
  GAP;

  static Continuation of(LinkRow row, OriginBatch batch) {
    LinkPosition has = row.position();
    boolean begun = !has.at().equals(OpTime.NULL);
    long copied = Math.max(has.copiedTo(), begun ? row.floor() : batch.floor());
    // a link of many collections that copies none has no record id to compare
    boolean copies = batch.origin() != null;
    boolean hasEntries = begun && has.covers(batch.upTo());
    if (hasEntries && (batch.range() == null || copied >= batch.range().upTo())) {
      boolean endsCopy = batch.range() != null && has.copiedTo() < batch.range().upTo();
      return endsCopy && has.at().equals(batch.upTo()) ? CONTINUES : COVERED;
    }
    long assumed = Math.max(batch.after().copiedTo(), begun ? row.floor() : batch.floor());
    if (copies && copied < assumed) {
      return GAP;
    }
    if (hasEntries) {
      // its documents are as of one entry, and fit no other
      return has.at().timestamp() == batch.upTo().timestamp() ? CONTINUES : GAP;
    }
    if (!begun) {
      return CONTINUES;
    }
    // the feed has left out the changes of records that it took to be still to come
    boolean lacksChanges = copies && copied > assumed;
    boolean follows = !batch.after().at().equals(OpTime.NULL) && has.covers(batch.after().at());
    return follows && !lacksChanges ? CONTINUES : GAP;
  }
}
