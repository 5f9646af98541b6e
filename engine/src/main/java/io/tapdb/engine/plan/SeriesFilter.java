// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.engine.column.Slice;
import java.util.BitSet;
import java.util.List;

/**
 * The filter of a query on a time series collection, split by how much one test decides.
 *
 * @param ofSeries conditions on the meta field that hold for all of a series or for none of it
 * @param ofMeta all conditions on the meta field alone
 * @param spans conditions that the minimum and maximum of a block can refute
 * @param ofRow the conditions that neither the bounds nor the meta field decide
 */
public record SeriesFilter(
    SeriesBounds bounds, List<Values> ofSeries, Filter ofMeta, List<Span> spans, Filter ofRow) {
  static final SeriesFilter ALL =
      new SeriesFilter(SeriesBounds.ALL, List.of(), Always.TRUE, List.of(), Always.TRUE);

  /** A condition with the comparable values that meet it. */
  public record Values(PathFilter condition, Intervals allowed) {}

  /** A closed range in which a matching measurement has a value at a path. */
  public record Span(FieldPath path, Value low, Value high) {}

  /** Whether a scan can seek over a part of the collection. */
  public boolean isBounded() {
    return bounds.metas() != null || bounds.limitsTime() || !ofSeries.isEmpty();
  }

  /** The rows of a slice that the spans leave to be tested; null for all. */
  BitSet candidates(Slice slice, WorkMeter meter) {
    if (slice.size() == 1) {
      return null;
    }
    BitSet left = null;
    for (Span span : spans) {
      meter.count(slice.searchWork() + slice.size());
      BitSet rows = slice.rowsThatMayHave(span.path().text(), span.low(), span.high());
      if (left != null) {
        rows.and(left);
      }
      left = rows;
    }
    return left;
  }

  boolean mayMatch(Slice slice, WorkMeter meter) {
    for (Span span : spans) {
      meter.count(slice.searchWork());
      if (!slice.mayHave(span.path().text(), span.low(), span.high())) {
        return false;
      }
    }
    return true;
  }
}
