// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.BatchSource;
import io.tapdb.document.bson.Doc;
import java.util.function.Supplier;

/** Rows computed from input rows; closing them closes the input. */
abstract class TransformedRows implements Rows {
  private final Rows input;
  private final Operation operation;
  private final WorkMeter meter;
  private boolean inputClosed;
  private QueryMemory.Part memory;

  TransformedRows(Rows input, Operation operation) {
    this.input = input;
    this.operation = operation;
    this.meter = operation.meter();
  }

  /** The next input row, or null. */
  final Doc pull() {
    step();
    return counted(input.next());
  }

  /** Lets the input hand batches to a sink during {@link #pull}, if it has any. */
  final void takeBatches(Supplier<BatchSink> sink) {
    if (input instanceof BatchSource source) {
      source.feed(sink);
    }
  }

  /** Counts the work and memory of a row of the input, which may be null. */
  final Doc counted(Doc row) {
    int bytes = row == null ? 0 : row.length();
    meter.pass(bytes);
    chargeInTransit(bytes);
    return row;
  }

  /**
   * Charges the operation's memory for a large value and one copy of it. The stages handle a row in
   * turn, so they share one reservation, which grows to the largest charge.
   */
  final void chargeInTransit(long bytes) {
    if (bytes >= MemoryClaim.STEP_BYTES) {
      operation.memory().growReusable(2 * bytes, "a row of a pipeline");
    }
  }

  final Operation operation() {
    return operation;
  }

  /** Counts a row read or returned, and regularly checks for interrupts. */
  final void step() {
    meter.step();
  }

  /** The memory of what the stage keeps from row to row; given back when it is closed. */
  final QueryMemory.Part memory() {
    if (memory == null) {
      memory = operation.queryMemory().part("a stage of a pipeline");
    }
    return memory;
  }

  /** Frees all that the stages before this one hold, once it needs no more of their rows. */
  final void closeInput() {
    if (!inputClosed) {
      inputClosed = true;
      input.close();
    }
  }

  @Override
  public void close() {
    if (memory != null) {
      memory.close();
    }
    closeInput();
  }
}
