// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.aggregate.PushedDownFind;
import io.tapdb.document.aggregate.SeriesBatches;
import io.tapdb.document.aggregate.SeriesFields;
import io.tapdb.document.aggregate.SeriesPipeline;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.TimeSeries;
import io.tapdb.engine.plan.SeriesStage;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.search.GeoAccess;

/**
 * The input of a pipeline that comes straight from the scan of a time series collection.
 *
 * @param rows the documents of that scan
 */
record SeriesInput(Rows rows, SeriesStage scan) implements SeriesBatches {
  /** The rows of a plan, with batches if it has any. */
  static Rows of(Rows rows, Stage root) {
    return root instanceof SeriesStage scan ? new SeriesInput(rows, scan) : rows;
  }

  /** The beginning of a pipeline as it suits a collection, which may be null. */
  static PushedDownFind adapt(
      PushedDownFind find, CollectionEntry collection, FindRequest request, Operation operation) {
    if (collection == null) {
      return find;
    }
    if (!collection.isTimeSeries()) {
      return find.withIndexOrder(
          path -> isIndexed(path, find.filter(), collection), operation.meter());
    }
    TimeSeries definition = collection.timeSeries();
    return SeriesPipeline.adapt(
        SeriesPipeline.nearWithoutIndex(
            find, near -> GeoAccess.hasIndex(collection, near), operation.meter()),
        new SeriesFields(definition.timeField(), definition.metaField()),
        collection.collation().equals(request.options().effectiveCollation()),
        operation);
  }

  /** Whether an index may give the order; a sort in its place would lose its limit. */
  private static boolean isIndexed(FieldPath path, Filter filter, CollectionEntry collection) {
    Dependencies tested = Filters.dependencies(filter);
    return collection.indexes().stream()
        .filter(index -> !index.hidden() && !index.building())
        .filter(index -> filter != Always.TRUE || !(index.sparse() || index.isPartial()))
        .anyMatch(index -> comesAfterTested(path.text(), tested, index));
  }

  private static boolean comesAfterTested(String path, Dependencies tested, IndexEntry index) {
    for (int i = 0; i < index.fields().size(); i++) {
      String field = index.fields().get(i).path().text();
      if ((field.equals(path) && !index.isMultikey(i))
          || (field.endsWith("$**") && tested.covers(path))) {
        return true;
      }
      if (!tested.covers(field)) {
        return false;
      }
    }
    return false;
  }

  @Override
  public Batch nextBatch(boolean sameSeries) {
    return scan.nextBatch(sameSeries);
  }

  @Override
  public Doc next() {
    return rows.next();
  }

  @Override
  public void close() {
    rows.close();
  }
}
