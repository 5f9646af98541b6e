// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import static io.tapdb.document.TimestampOrder.earlier;
import static io.tapdb.document.TimestampOrder.isBefore;

import io.tapdb.document.TimestampOrder;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import java.util.List;

/**
 * Bounds the {@link ChangeRows} of an index that cannot be written. It keeps the newest rows, as
 * many as a query can lay over the files or as are cheaper to index than the collection, and at
 * most twice that. Files that need older ones notice the gap, and are built again. Used by the
 * indexer.
 */
final class RowBacklog {
  private static final int STEP_ROWS = 1 << 15;

  /**
   * What one version of the index needs.
   *
   * @param durable the timestamp up to which its files need no rows; 0 without a commit
   */
  record Need(boolean failed, long durable, boolean queryable) {}

  /** The rows after the mark have been counted up to a timestamp. */
  private long mark;

  private long countedUpTo;
  private long counted;

  /**
   * Counts some more rows.
   *
   * @param needs of all open versions
   * @param upTo the timestamp after which snapshots or new builds may need rows
   * @return the timestamp up to which rows can go; 0 if no further ones can
   */
  long step(SearchIndexHandle index, List<Need> needs, long upTo) {
    long end =
        needs.stream()
            .filter(need -> !need.failed())
            .mapToLong(Need::durable)
            .reduce(upTo, TimestampOrder::earlier);
    if (isBefore(countedUpTo, end)) {
      count(index, end);
    }
    SearchSettings settings = index.shared().settings();
    boolean areOfUse =
        needs.stream().anyMatch(need -> need.failed() && (need.durable() != 0 || need.queryable()));
    long kept =
        areOfUse ? Math.max(settings.mostRecords(), index.totals().records()) : settings.trimRows();
    if (counted < kept) {
      return 0;
    }
    long trimmable = earlier(mark, end);
    mark = countedUpTo;
    counted = 0;
    return trimmable;
  }

  private void count(SearchIndexHandle index, long end) {
    KeyRange range = new KeyRange(ChangeRows.from(countedUpTo + 1), ChangeRows.from(end + 1));
    try (Snapshot newest = index.shared().store().open();
        EntryCursor rows = newest.scanOnce(index.index().table(), range)) {
      for (int row = 0; row < STEP_ROWS && rows.next(); row++) {
        countedUpTo = ChangeRows.timestamp(rows.key());
        counted++;
      }
    }
  }
}
