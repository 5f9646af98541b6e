// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.filter.Always;
import io.tapdb.document.geo.Position;
import io.tapdb.engine.column.Fields;
import io.tapdb.engine.column.Slice;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.SeriesCursor;
import java.util.Arrays;
import java.util.Set;

/**
 * Walks through the slices of a time series collection in stored order or against it. It seeks over
 * the series and times that a filter excludes, and passes over blocks that cannot match.
 */
final class SeriesWalk implements SeriesParts {
  private final ScanContext context;
  private final StageStats stats;
  private final SeriesFilter filter;
  private final SeriesBounds bounds;
  private final boolean backward;
  private final String meta;
  private final Fields metaOnly;

  /** The keys of the only series to read, or null. */
  private KeyRange only;

  private SeriesCursor cursor;
  private KeyRange opened;
  private int number;
  private int range;

  /** What the current block takes beyond the usual. */
  private long blockBytes;

  /** The walk continues after this slice, or without one at {@link #bound}. */
  private Slice last;

  private byte[] bound;

  /**
   * Creates a walk.
   *
   * @param bound where it begins; null for the start
   */
  SeriesWalk(
      ScanContext context, StageStats stats, SeriesFilter filter, boolean backward, byte[] bound) {
    this.context = context;
    this.stats = stats;
    this.filter = filter;
    this.bounds = filter.bounds();
    this.backward = backward;
    this.bound = bound;
    this.meta = context.collection().timeSeries().metaField();
    this.metaOnly = Fields.of(meta == null ? Set.of() : Set.of(meta));
  }

  /** Restricts a walk that has not begun to one of its series. */
  SeriesWalk within(byte[] series) {
    only = new KeyRange(bounds.start(series), bounds.end(series));
    return this;
  }

  @Override
  public Part next() {
    while (step()) {
      Slice slice = last;
      stats.keysExamined++;
      boolean mayMatch = filter.mayMatch(slice, context.operation().meter());
      // conditions on the meta or the time may let the walk seek past further slices
      if (!mayMatch && filter.ofMeta() == Always.TRUE && !bounds.limitsTime()) {
        continue;
      }
      boolean sameMeta = meta == null || slice.isConstant(meta);
      if (sameMeta && !admitsMeta(slice)) {
        continue;
      }
      Part part =
          bounds.limitsTime()
              ? inTime(slice, sameMeta)
              : new Part(slice, 0, slice.size(), sameMeta);
      if (part != null && mayMatch) {
        return part;
      }
    }
    return null;
  }

  private boolean admitsMeta(Slice slice) {
    if (filter.ofMeta() == Always.TRUE) {
      return true;
    }
    Doc document = slice.document(0, metaOnly);
    if (filter.ofMeta().matches(document)) {
      return true;
    }
    for (SeriesFilter.Values each : filter.ofSeries()) {
      if (!each.condition().matches(document)) {
        Collation collation = context.collection().collation().metered(context.operation().meter());
        skipTo(
            SeriesJump.from(
                slice.series(), collation.comparable(document.get(meta)), each, backward));
        break;
      }
    }
    return false;
  }

  /** The rows within the times of the bounds, or null; seeks to where the next ones can be. */
  private Part inTime(Slice slice, boolean sameMeta) {
    int from = rowsBefore(slice, bounds.earliest());
    int to =
        bounds.latest() == Long.MAX_VALUE ? slice.size() : rowsBefore(slice, bounds.latest() + 1);
    if (backward ? from > 0 : to < slice.size()) {
      skipRest(slice.series());
    } else if (from == to) {
      skipTo(backward ? bounds.end(slice.series()) : bounds.start(slice.series()));
    }
    return from == to ? null : new Part(slice, from, to, sameMeta);
  }

  private static int rowsBefore(Slice slice, long time) {
    int from = 0;
    int to = slice.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (slice.time(middle) < time) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  @Override
  public void skipRest(byte[] series) {
    skipTo(SeriesBounds.past(series, backward));
  }

  private void skipTo(byte[] next) {
    bound = next;
    last = null;
  }

  /** Moves to the next slice in any of the ranges. */
  private boolean step() {
    for (; range < (only == null ? bounds.ranges() : 1); range++) {
      context.tick();
      if (cursor == null
          || number != context.number()
          || (last == null && !opened.contains(bound))) {
        open();
      } else if (last == null) {
        stats.seeks++;
        cursor.seek(bound);
      }
      if (cursor != null && cursor.next()) {
        last = cursor.slice();
        holdBlock(Math.max(0, last.decodedBytes() - ScanContext.SERIES_CURSOR_BYTES));
        return true;
      }
      close();
    }
    return false;
  }

  private void holdBlock(long bytes) {
    if (bytes != blockBytes) {
      context.hold(bytes - blockBytes);
      blockBytes = bytes;
    }
  }

  /** Opens what is left of the current range, if anything is. */
  private void open() {
    close();
    if (last != null) {
      skipTo(Position.beside(last, backward ? 0 : last.size() - 1, !backward).bound());
    }
    KeyRange left =
        only == null ? bounds.range(backward ? bounds.ranges() - 1 - range : range) : only;
    byte[] start = backward ? left.high() : left.low();
    if (bound != null
        && (start == null || (Arrays.compareUnsigned(bound, start) < 0) == backward)) {
      left = backward ? new KeyRange(left.low(), bound) : new KeyRange(bound, left.high());
    }
    if (!left.isEmpty()) {
      stats.seeks++;
      number = context.number();
      opened = left;
      cursor = context.series(left, backward);
    }
  }

  @Override
  public void close() {
    if (cursor != null) {
      holdBlock(0);
      context.close(cursor);
      cursor = null;
    }
  }
}
