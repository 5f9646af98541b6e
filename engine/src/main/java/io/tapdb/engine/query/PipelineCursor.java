// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.QueryCursor;

/** The results of an aggregation in batches. */
final class PipelineCursor implements QueryCursor {
  private final PipelineSources sources;
  private final Rows rows;
  private final BatchFiller batches = new BatchFiller(this::next);
  private final boolean tailable;
  private boolean exhausted;

  /**
   * Creates a cursor.
   *
   * @param sources the collections of the rows, which are detached between batches
   * @param tailable whether more rows may follow after the end
   */
  PipelineCursor(PipelineSources sources, Rows rows, boolean tailable) {
    this.tailable = tailable;
    this.sources = sources;
    this.rows = rows;
  }

  @Override
  public int fill(DocWriter array, Batch batch, Operation operation) {
    sources.operation(operation);
    try {
      return batches.fill(array, batch, operation);
    } finally {
      sources.reportExamined();
    }
  }

  private Doc next() {
    if (exhausted) {
      return null;
    }
    Doc row = rows.next();
    exhausted = row == null && !tailable;
    return row;
  }

  @Override
  public boolean isExhausted() {
    return exhausted && !batches.isWaiting();
  }

  @Override
  public boolean isTailable() {
    return tailable;
  }

  @Override
  public long heldBytes() {
    return sources.heldBytes() + batches.heldBytes();
  }

  @Override
  public void detach() {
    batches.detach();
    sources.detach();
  }

  @Override
  public void close() {
    try (sources) {
      rows.close();
    }
  }
}
