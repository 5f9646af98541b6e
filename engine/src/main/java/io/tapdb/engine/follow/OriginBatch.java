// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.engine.link.LinkPosition;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.UUID;

/**
 * One round of a feed: the origin's committed entries after a position, and then the next part of
 * the copy.
 *
 * @param origin the UUID of the collection that is followed or copied; null for a link of many
 *     collections while it copies none
 * @param floor documents up to this record id are not carried; counts only in a link's first batch
 * @param after the position that the feed has continued from
 * @param entries those after it, in order; changes of records that are not copied yet are ignored
 * @param upTo the entry up to which the log was read, and as of which the range is
 * @param range null if there is none
 */
public record OriginBatch(
    UUID origin,
    long floor,
    LinkPosition after,
    List<OriginEntry> entries,
    OpTime upTo,
    OriginRange range) {

  /** The position of a link that has taken all of it. */
  public LinkPosition end() {
    return new LinkPosition(upTo, range == null ? after.copiedTo() : range.upTo());
  }
}
