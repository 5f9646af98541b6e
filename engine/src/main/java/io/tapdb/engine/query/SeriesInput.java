// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.aggregate.PushedDownFind;
import io.tapdb.document.aggregate.SeriesBatches;
import io.tapdb.document.aggregate.SeriesFields;
import io.tapdb.document.aggregate.SeriesPipeline;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.TimeSeries;
import io.tapdb.engine.plan.SeriesStage;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.search.GeoAccess;

/**
 * The input of a pipeline that comes straight from the scan of a time series collection.
 *
 * @param rows the documents of that scan
 */
record SeriesInput(Rows rows, SeriesStage scan) implements SeriesBatches {

  /** The beginning of a pipeline as it suits a time series collection. */
  static PushedDownFind adapt(
      PushedDownFind find, CollectionEntry collection, FindRequest request, Operation operation) {
    TimeSeries definition = collection.timeSeries();
    return SeriesPipeline.adapt(
        SeriesPipeline.nearWithoutIndex(
            find, near -> GeoAccess.hasIndex(collection, near), operation.meter()),
        new SeriesFields(definition.timeField(), definition.metaField()),
        collection.collation().equals(request.options().effectiveCollation()),
        operation);
  }

  @Override
  public Measurements nextBatch(boolean sameSeries) {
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
