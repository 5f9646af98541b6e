// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.column.Fields;
import java.util.Set;

/**
 * Reads a time series collection series by series, and returns the measurements that match.
 *
 * @param fields those that are decoded for the result
 * @param index the name of the stored order under which the scan is shown and counted, or null
 */
public record SeriesScan(SeriesFilter filter, Fields fields, Order order, IndexEntry index)
    implements PlanNode {
  /** Which matches of a series are returned. */
  public enum Take {
    ALL,
    FIRST,
    /** Those up to the first that has a meta field, since null and missing are one series. */
    FIRST_WITH_META
  }

  /** The directions of the series and of the times in each. */
  public record Order(boolean seriesBackward, boolean timeBackward, Take take) {
    /** The stored order, or its reverse for a negative direction. */
    public static Order of(int direction, Take take) {
      return new Order(direction < 0, direction < 0, take);
    }
  }

  /** The scan for one field of all measurements. */
  public static SeriesScan of(String field) {
    return new SeriesScan(SeriesFilter.ALL, Fields.of(Set.of(field)), Order.of(1, Take.ALL), null);
  }

  /** The columns that hold these paths. */
  public static Fields fieldsOf(Dependencies needed) {
    return needed.isWhole() ? Fields.ALL : Fields.of(needed.fields());
  }

  @Override
  public String stage() {
    return "SERIES_SCAN";
  }

  @Override
  public void describe(DocWriter into) {
    if (index != null) {
      into.put("keyPattern", index.keyPattern()).put("indexName", index.name());
    }
    if (filter.ofMeta() != Always.TRUE) {
      into.put("metaFilter", Filters.describe(filter.ofMeta()));
    }
    if (filter.bounds().earliest() != Long.MIN_VALUE) {
      into.putDate("earliest", filter.bounds().earliest());
    }
    if (filter.bounds().latest() != Long.MAX_VALUE) {
      into.putDate("latest", filter.bounds().latest());
    }
    if (filter.ofRow() != Always.TRUE) {
      into.put("filter", Filters.describe(filter.ofRow()));
    }
    into.put("direction", order.seriesBackward() ? "backward" : "forward")
        .put("timeDirection", order.timeBackward() ? "backward" : "forward")
        .put("onePerSeries", order.take() != Take.ALL);
  }

  @Override
  public boolean scansCollection() {
    return index == null && !filter.isBounded();
  }

  @Override
  public boolean keepsPlaces() {
    return false;
  }

  @Override
  public SeriesStage open(ScanContext context) {
    return new SeriesStage(this, context);
  }
}
