// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;

/** Rows of a blocking stage, which reads all of its input before it returns the first row. */
abstract class BlockingRows extends TransformedRows {
  private Rows output;

  BlockingRows(Rows input, Operation operation) {
    super(input, operation);
  }

  /** Reads the input and returns the resulting rows. */
  abstract Rows consume();

  @Override
  public Doc next() {
    if (output == null) {
      output = consume();
      closeInput();
    }
    return output.next();
  }

  @Override
  public void close() {
    if (output != null) {
      output.close();
    }
    super.close();
  }
}
