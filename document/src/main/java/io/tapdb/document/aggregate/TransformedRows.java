// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;

/** Rows computed from input rows; closing them closes the input. */
abstract class TransformedRows implements Rows {

  private final Rows input;
  private final WorkMeter meter;

  TransformedRows(Rows input, Operation operation) {
    this.input = input;
    this.meter = operation.meter();
  }

  /** The next input row, or null. */
  final Doc pull() {
    step();
    Doc row = input.next();
    meter.pass(row == null ? 0 : row.length());
    return row;
  }

  /** Counts a row read or returned, and regularly checks for interrupts. */
  final void step() {
    meter.step();
  }

  @Override
  public long heldBytes() {
    return input.heldBytes();
  }

  @Override
  public void close() {
    input.close();
  }
}
