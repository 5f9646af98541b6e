// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/** Measurements that come series by series, and can be read as columns instead of documents. */
public interface SeriesBatches extends Rows {
  /** One or more rows of a series, in the order of the query. */
  abstract class Measurements extends Batch {
    protected Measurements(int size, BatchWork work) {
      super(size, work);
    }

    public abstract long time(int row);

    /** At least the fields that the pipeline reads. */
    public abstract Doc document(int row);

    /** The meta field, which has the same bytes in all rows; it may be missing. */
    public abstract Value meta();
  }

  /**
   * The next rows, or null if there are none.
   *
   * @param sameSeries whether to stop at the end of the series of the last batch
   */
  Measurements nextBatch(boolean sameSeries);
}
