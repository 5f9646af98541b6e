// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.aggregate.SeriesBatches;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.column.Fields;
import io.tapdb.engine.column.Slice;
import java.util.function.IntFunction;

/**
 * Rows of a slice as a pipeline reads them.
 *
 * @param first the row of the slice that comes first
 * @param step 1, or -1 if they are read backward
 * @param metaField null if the collection has none
 */
record SliceBatch(
    Slice slice, int first, int step, int size, Fields fields, String metaField, WorkMeter meter)
    implements SeriesBatches.Batch {
  @Override
  public long time(int row) {
    return slice.time(first + step * row);
  }

  @Override
  public Doc document(int row) {
    return slice.document(first + step * row, fields);
  }

  @Override
  public IntFunction<Value> values(String field) {
    meter.count(slice.searchWork() * size);
    IntFunction<Value> column = slice.values(field);
    return row -> column.apply(first + step * row);
  }

  @Override
  public Value meta() {
    return metaField == null ? Value.MISSING : slice.values(metaField).apply(first);
  }
}
