// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/** A column that is a document with ascending row numbers as names. */
final class PlainColumn implements Column {
  private final FieldCursor field;
  private final Unpacking unpacking;
  private int row;

  /** The row of the value at the cursor, or -1 at the end. */
  private int filledRow;

  PlainColumn(Value column, Unpacking unpacking) {
    this.field = column.doc().fields();
    this.unpacking = unpacking;
    filledRow = advance();
  }

  @Override
  public Value next() {
    if (filledRow < 0) {
      return null;
    }
    if (row++ < filledRow) {
      return Value.MISSING;
    }
    Value value = field.value();
    filledRow = advance();
    return value;
  }

  private int advance() {
    if (!field.next()) {
      return -1;
    }
    try {
      int number = field.nameIsIndex(row) ? row : Integer.parseInt(field.name());
      unpacking.require(number >= row, "the rows of a column are out of order");
      return number;
    } catch (NumberFormatException e) {
      throw unpacking.refusal("a name in a column is not a row number");
    }
  }
}
