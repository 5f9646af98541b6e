// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.oplog.OpTime;

/**
 * How far a link has come: documents with a record id up to {@code copiedTo} are as they were at
 * the origin just after its entry {@code at}; the others have not come yet, or are outdated.
 *
 * @param at the last entry of the origin's log that is covered; {@link OpTime#NULL} before a copy
 * @param copiedTo a record id of the origin, or {@link #ALL}
 */
public record LinkPosition(OpTime at, long copiedTo) {
  /** The {@link #copiedTo} of a link that has finished its copy. */
  public static final long ALL = Long.MAX_VALUE;

  /** Nothing has come, and the copy may begin at any entry. */
  public static final LinkPosition START = new LinkPosition(OpTime.NULL, 0);

  public boolean isCopying() {
    return copiedTo != ALL;
  }

  /** Whether that entry of the origin is at or before this position. */
  public boolean covers(OpTime entry) {
    return Long.compareUnsigned(entry.timestamp(), at.timestamp()) <= 0;
  }

  public LinkPosition withAt(OpTime other) {
    return new LinkPosition(other, copiedTo);
  }

  public LinkPosition withCopiedTo(long other) {
    return new LinkPosition(at, other);
  }
}
