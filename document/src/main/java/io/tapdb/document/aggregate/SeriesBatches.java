// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.function.IntFunction;

/** Measurements that come series by series, and can be read as columns instead of documents. */
public interface SeriesBatches extends Rows {
  /** One or more rows of a series, in the order of the query. */
  interface Batch {
    int size();

    long time(int row);

    /** At least the fields that the pipeline reads. */
    Doc document(int row);

    /** The values of a field at the top, by row. */
    IntFunction<Value> values(String field);

    /** The meta field, which has the same bytes in all rows; it may be missing. */
    Value meta();
  }

  /**
   * The next rows, or null if there are none.
   *
   * @param sameSeries whether to stop at the end of the series of the last batch
   */
  Batch nextBatch(boolean sameSeries);
}
