// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.aggregate.SeriesBatches;
import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.column.Fields;
import io.tapdb.engine.column.Slice;
import java.util.stream.IntStream;

/** The rows of a slice as a pipeline reads them. */
final class SliceBatch extends SeriesBatches.Measurements {
  private final Slice slice;
  private final boolean backward;
  private final Fields fields;

  /** Null if the collection has none. */
  private final String metaField;

  SliceBatch(Slice slice, boolean backward, Fields fields, String metaField, BatchWork work) {
    super(slice.size(), work);
    this.slice = slice;
    this.backward = backward;
    this.fields = fields;
    this.metaField = metaField;
  }

  private int inSlice(int row) {
    return backward ? size() - 1 - row : row;
  }

  @Override
  public long time(int row) {
    return slice.time(inSlice(row));
  }

  @Override
  public Doc document(int row) {
    return slice.document(inSlice(row), fields);
  }

  @Override
  protected ValueVector read(FieldPath path) {
    work().meter().count(slice.searchWork() * size());
    ValueVector values = slice.vector(path);
    return backward && values != null
        ? values.select(IntStream.range(0, size()).map(this::inSlice).toArray())
        : values;
  }

  @Override
  public Value field(String name, int row) {
    return slice.values(name).apply(inSlice(row));
  }

  @Override
  public Value meta() {
    return metaField == null ? Value.MISSING : field(metaField, 0);
  }
}
