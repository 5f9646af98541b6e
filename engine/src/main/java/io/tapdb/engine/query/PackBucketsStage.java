// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Rows;
import io.tapdb.document.aggregate.PipelineContext;
import io.tapdb.document.aggregate.Stage;
import io.tapdb.document.aggregate.StageContext;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bucket.BucketLayout;
import io.tapdb.document.bucket.BucketRows;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.define.TimeSeriesOptions;
import java.util.List;

/**
 * The stage that makes {@code system.buckets.NAME} a view of a time series collection.
 *
 * @param option the collection's option {@code timeseries}
 */
record PackBucketsStage(Value option, BucketLayout layout, Collation collation) implements Stage {
  static final String NAME = "$_internalPackBuckets";

  static Value of(CollectionEntry collection) {
    return Value.of(
        new DocWriter().put(NAME, collection.options().get(TimeSeriesOptions.OPTION)).build());
  }

  static List<Stage> parse(Value option, PipelineContext context) {
    return List.of(
        new PackBucketsStage(
            option, TimeSeriesOptions.layout(option), context.expressions().collation()));
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new BucketRows(input, layout, collation, context.operation());
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    needed.addWhole();
    return true;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put(NAME, option).build();
  }
}
