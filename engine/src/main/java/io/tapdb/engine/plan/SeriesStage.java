// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.aggregate.SeriesBatches;
import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.column.Fields;
import io.tapdb.engine.column.Slice;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** A running {@link SeriesScan}, which returns its measurements one by one or in batches. */
public final class SeriesStage extends Stage {
  private final SeriesScan scan;
  private final ScanContext context;
  private final String meta;
  private final Fields tested;
  private final boolean backward;
  private final int step;
  private final BatchWork work;

  private SeriesParts parts;
  private SeriesParts.Position position;
  private boolean oneSeries;
  private boolean ended;

  /** The current part, its next row, and the number of rows from that one on. */
  private SeriesParts.Part part;

  private int at;
  private int left;

  /** The rows of its slice that may match; null for all. */
  private BitSet candidates;

  /** Whether the next row is known to match; a random filter must not be asked twice. */
  private boolean matched;

  /** The series of the last row returned. */
  private byte[] series;

  /** The rows beyond this time are left out. */
  private long horizon;

  SeriesStage(SeriesScan scan, ScanContext context) {
    super(scan, List.of());
    this.scan = scan;
    this.context = context;
    this.meta = context.collection().timeSeries().metaField();
    Dependencies needed = Filters.dependencies(scan.filter().ofRow());
    scan.filter().ofMeta().addDependencies(needed);
    this.tested = SeriesScan.fieldsOf(needed);
    this.backward = scan.order().timeBackward();
    this.work = BatchWork.prepaid(context.operation());
    this.step = backward ? -1 : 1;
    this.horizon = backward ? Long.MIN_VALUE : Long.MAX_VALUE;
  }

  @Override
  protected boolean advance(Row row) {
    if (!findMatch()) {
      return false;
    }
    row.recordId = part.slice().recordId(at);
    row.document = part.slice().document(at, scan.fields());
    row.index = scan.index();
    row.key = null;
    takeMatch();
    return true;
  }

  /** See {@link SeriesBatches#nextBatch}. */
  public SeriesBatches.Measurements nextBatch(boolean sameSeries) {
    if (!findMatch() || (sameSeries && !Arrays.equals(series, part.slice().series()))) {
      stats.atEnd = ended;
      return null;
    }
    SeriesParts.Part found = part;
    int first = at;
    takeMatch();
    int size = 1 + (found.sameMeta() ? takeFollowing() : 0);
    stats.works += size;
    stats.advanced += size;
    Slice rows =
        backward
            ? found.slice().part(first - size + 1, first + 1)
            : found.slice().part(first, first + size);
    return new SliceBatch(rows, backward, scan.fields(), meta, work);
  }

  /** Takes the rows of the part up to one that does not match; returns their number. */
  private int takeFollowing() {
    int taken = 0;
    if (scan.filter().ofRow() == Always.TRUE) {
      taken = left;
      stats.docsExamined += taken;
      pass(taken);
    }
    for (; left > 0 && test(); taken++) {
      pass(1);
    }
    return taken;
  }

  private boolean findMatch() {
    while (!matched) {
      if (left == 0 && !nextPart()) {
        return false;
      }
      long time = part.slice().time(at);
      if (backward ? time < horizon : time > horizon) {
        skipRest();
      } else {
        matched = test();
      }
    }
    return true;
  }

  /** Tests the next row, and passes over it unless it matches. */
  private boolean test() {
    context.tick();
    stats.docsExamined++;
    SeriesFilter filter = scan.filter();
    if (part.sameMeta() && filter.ofRow() == Always.TRUE) {
      return true;
    }
    if (candidates != null && !candidates.get(at)) {
      pass(1);
      return false;
    }
    Doc document = part.slice().document(at, tested);
    if ((part.sameMeta() || filter.ofMeta().matches(document))
        && filter.ofRow().matches(document)) {
      return true;
    }
    pass(1);
    return false;
  }

  private void takeMatch() {
    series = part.slice().series();
    boolean enough =
        switch (scan.order().take()) {
          case ALL -> false;
          case FIRST -> true;
          case FIRST_WITH_META -> !part.slice().values(meta).apply(at).isMissing();
        };
    pass(1);
    if (enough) {
      skipRest();
    }
  }

  private void pass(int rows) {
    at += step * rows;
    left -= rows;
    matched = false;
  }

  /** Leaves out the rest of the current series. */
  void skipRest() {
    byte[] skipped = part.slice().series();
    parts.skipRest(skipped);
    position = new SeriesParts.Position(skipped, SeriesBounds.past(skipped, backward));
    part = null;
    left = 0;
  }

  /** Leaves out the rows of all series that lie beyond a time. */
  void endAt(long time) {
    horizon = time;
  }

  /** Reads only the rest of one series from now on. */
  void continueSeries(SeriesParts.Position from) {
    detach();
    position = from;
    oneSeries = true;
    ended = false;
  }

  /** The position after the rows that were returned or did not match; null at the start. */
  SeriesParts.Position position() {
    if (part == null) {
      return position;
    }
    return matched
        ? SeriesParts.Position.beside(part.slice(), at, backward)
        : SeriesParts.Position.beside(part.slice(), at - step, !backward);
  }

  private boolean nextPart() {
    if (ended) {
      return false;
    }
    if (parts == null) {
      parts = walk();
    }
    part = parts.next();
    ended = part == null;
    if (!ended) {
      at = backward ? part.to() - 1 : part.from();
      left = part.to() - part.from();
      candidates = scan.filter().candidates(part.slice(), context.operation().meter());
    }
    return !ended;
  }

  private SeriesParts walk() {
    if (scan.order().seriesBackward() != backward) {
      return new TurnedWalk(context, stats, scan.filter(), !backward, position);
    }
    byte[] bound = position == null ? null : position.bound();
    SeriesWalk walk = new SeriesWalk(context, stats, scan.filter(), backward, bound);
    return oneSeries ? walk.within(position.series()) : walk;
  }

  @Override
  public void detach() {
    position = position();
    close();
  }

  @Override
  public void close() {
    if (parts != null) {
      parts.close();
    }
    parts = null;
    part = null;
    left = 0;
    matched = false;
  }
}
