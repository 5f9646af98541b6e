// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Rows;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.BatchSource;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.plan.SeriesStage;
import io.tapdb.engine.plan.Stage;
import java.util.function.Supplier;

/**
 * The input of a pipeline, which may hand it batches.
 *
 * @param rows the documents of a plan
 * @param root the stage that returns them
 */
record PlanInput(Rows rows, Stage root) implements Rows, BatchSource {
  /** The rows of a plan, with the batches that it has. */
  static Rows of(Rows rows, Stage root) {
    return root instanceof SeriesStage scan
        ? new SeriesInput(rows, scan)
        : new PlanInput(rows, root);
  }

  @Override
  public void feed(Supplier<BatchSink> sink) {
    root.feed(sink);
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
