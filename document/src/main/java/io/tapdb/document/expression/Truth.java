// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/** Which values are true: all except false, zero, null, undefined and missing. */
public final class Truth {
  private Truth() {}

  public static boolean of(Value value) {
    return switch (value.type()) {
      case BsonTypes.BOOLEAN -> value.bool();
      case BsonTypes.MISSING, BsonTypes.NULL, BsonTypes.UNDEFINED -> false;
      case BsonTypes.INT32 -> value.int32() != 0;
      case BsonTypes.INT64 -> value.int64() != 0;
      case BsonTypes.DOUBLE -> value.float64() != 0;
      case BsonTypes.DECIMAL128 -> Numbers.compare(value, Value.of(0)) != 0;
      default -> true;
    };
  }

  /** The rows of a vector that are true, or those that are not. */
  public static int[] rows(ValueVector values, boolean wanted) {
    boolean[] marks = new boolean[values.size()];
    for (int row = 0; row < marks.length; row++) {
      marks[row] =
          values.type(row) == BsonTypes.BOOLEAN ? values.bits(row) != 0 : of(values.value(row));
    }
    return Selections.marked(marks, wanted);
  }
}
