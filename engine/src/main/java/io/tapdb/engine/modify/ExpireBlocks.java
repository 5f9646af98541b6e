// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Namespace;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.column.Fields;
import io.tapdb.engine.column.SeriesKey;
import io.tapdb.engine.column.Slice;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.SeriesCursor;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.concurrent.TimeUnit;

/**
 * Deletes the next expired measurements of a time series collection. What a block has of a series
 * goes together, once its newest measurement has expired, so that blocks are dropped instead of
 * being written again in each pass. No measurement waits for that longer than a bucket's span.
 *
 * @param from the key to begin with; null for the first
 */
public record ExpireBlocks(Namespace namespace, byte[] from, long nowMillis)
    implements WriteTask<ExpireBlocks.Outcome> {
  private static final int CHUNK = 500;
  private static final int MAX_SLICES = 2000;

  /**
   * How far it came.
   *
   * @param next where to go on; null at the end
   */
  public record Outcome(int removed, byte[] next) {}

  @Override
  public Planned<Outcome> plan(ReadView view) {
    PlanBuilder plan = new PlanBuilder(view, Author.RETENTION);
    CollectionEntry found = view.catalog().find(namespace);
    if (found == null
        || !found.isTimeSeries()
        || !found.options().has(CollectionEntry.EXPIRY)
        || Retention.isExpiryOff(found)) {
      return new Planned<>(plan.build(), new Outcome(0, null));
    }
    try (SeriesCursor slices =
        view.snapshot()
            .series(Tables.seriesOrder(found.recordTable()), new KeyRange(from, null), false)) {
      Outcome outcome = expire(found, slices, plan);
      return new Planned<>(plan.build(), outcome);
    }
  }

  private Outcome expire(CollectionEntry found, SeriesCursor slices, PlanBuilder plan) {
    long cutoff =
        nowMillis - TimeUnit.SECONDS.toMillis(found.options().get(CollectionEntry.EXPIRY).int64());
    long overdue =
        Math.max(cutoff, Long.MIN_VALUE / 2)
            - TimeUnit.SECONDS.toMillis(found.timeSeries().maxSpanSeconds());
    int removed = 0;
    for (int seen = 0; slices.next(); seen++) {
      Slice slice = slices.slice();
      if (removed >= CHUNK || seen == MAX_SLICES || plan.isFull()) {
        return new Outcome(removed, slice.key(0));
      }
      int expired = slice.rowsBefore(SeriesKey.first(slice.series(), cutoff + 1));
      if (expired == slice.size() || slice.time(0) <= overdue) {
        for (int row = 0; row < expired; row++) {
          plan.delete(found, slice.recordId(row), slice.document(row, Fields.ALL));
        }
        removed += expired;
      }
      if (expired < slice.size()) {
        slices.seek(SeriesKey.after(slice.series()));
      }
    }
    return new Outcome(removed, null);
  }
}
