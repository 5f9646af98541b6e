// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.Tables;

/** Walks along the documents of a range to find those that the target has and the origin lacks. */
final class Extras implements AutoCloseable {
  private final ByRecordId placement;
  private final EntryCursor stored;
  private boolean more;
  private long recordId;
  private Doc document;

  private Extras(ByRecordId placement, EntryCursor stored) {
    this.placement = placement;
    this.stored = stored;
    this.more = stored != null && stored.next();
  }

  /** Those after one record id and up to another; none unless the placement keeps record ids. */
  static Extras of(Placement placement, long after, long upTo) {
    if (!(placement instanceof ByRecordId same)) {
      return new Extras(null, null);
    }
    TargetCollection target = same.target();
    return new Extras(
        same,
        target.snapshot().scan(target.entry().recordTable(), RangeDigest.keys(after, upTo), false));
  }

  /**
   * Moves to the next one before the origin's next record; false, and past that, if there is none.
   */
  boolean nextBefore(long originsNext) {
    while (more && Tables.recordId(stored.key()) <= originsNext) {
      recordId = Tables.recordId(stored.key());
      document =
          recordId == originsNext ? null : placement.target().current(recordId, stored.value());
      more = stored.next();
      if (document != null) {
        return true;
      }
    }
    return false;
  }

  long recordId() {
    return recordId;
  }

  Doc document() {
    return document;
  }

  ByRecordId placement() {
    return placement;
  }

  @Override
  public void close() {
    if (stored != null) {
      stored.close();
    }
  }
}
