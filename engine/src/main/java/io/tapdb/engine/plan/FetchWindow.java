// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import java.util.function.IntConsumer;

/**
 * Decides when a stage that waits for a slow disk looks at its next rows, and at how many. It takes
 * those that the query's limit is sure to need, and one more for each that was rejected so far. So
 * a query with a limit reads at most twice the documents that it examines.
 *
 * <p>What was read early goes with its snapshot. So that a cursor with small batches wastes little,
 * the window is no larger than the rows of the last snapshot and of this one together.
 */
final class FetchWindow implements Runnable {
  /** The most documents that are read at once. */
  static final int MAX_ROWS = 32;

  private final ScanContext context;
  private final StageStats stats;
  private final IntConsumer readEarly;
  private long rows;

  /** The number of the last row that it has looked at. */
  private long end;

  private int snapshot;
  private long rowsBeforeSnapshot;
  private long rowsOfLastSnapshot = MAX_ROWS;

  /**
   * Creates the window of a stage.
   *
   * @param readEarly begins to read so many rows after the present one
   */
  FetchWindow(ScanContext context, StageStats stats, IntConsumer readEarly) {
    this.context = context;
    this.stats = stats;
    this.readEarly = readEarly;
  }

  /** Must be called when the stage begins with a row. */
  void step() {
    if (snapshot != context.number()) {
      snapshot = context.number();
      rowsOfLastSnapshot = rows == 0 ? MAX_ROWS : rows - rowsBeforeSnapshot;
      rowsBeforeSnapshot = rows;
      end = rows;
    }
    rows++;
  }

  /** The present row has to wait for the disk. */
  @Override
  public void run() {
    long rejected = rows - 1 - stats.advanced;
    long needed = Math.min(MAX_ROWS, context.wantedRows()) + rejected;
    long usable = rowsOfLastSnapshot + rows - rowsBeforeSnapshot - 1;
    int more = (int) Math.min(MAX_ROWS, Math.min(needed, usable)) - 1;
    if (rows > end && more > 0) {
      end = rows + more;
      readEarly.accept(more);
    }
  }
}
