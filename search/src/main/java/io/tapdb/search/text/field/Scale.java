// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Operator;
import org.apache.lucene.util.NumericUtils;

/** Encodes numbers or dates as longs in the same order. */
public enum Scale {
  DOUBLES,
  INTEGERS,
  DATES;

  public static Scale of(Indexed.Numeric type) {
    return type.whole() ? INTEGERS : DOUBLES;
  }

  /** The code of a value, which is rounded if the scale lacks it. */
  public long encode(Value value) {
    return switch (this) {
      case DOUBLES -> NumericUtils.doubleToSortableLong(Numbers.toDouble(value) + 0.0);
      case INTEGERS ->
          value.type() == BsonTypes.DOUBLE ? (long) value.float64() : Numbers.toLong(value);
      case DATES -> value.int64();
    };
  }

  public double decode(long code) {
    return this == DOUBLES ? NumericUtils.sortableLongToDouble(code) : (double) code;
  }

  /** Whether the code of a value stands for that value, as far as the scale can tell. */
  public boolean has(Value value) {
    return rounding(value) == 0;
  }

  private int rounding(Value value) {
    return this == INTEGERS ? Numbers.compare(Value.of(encode(value)), value) : 0;
  }

  /** The lowest code that a lower bound admits, or null if there is none. */
  public Long from(Operator.Bound lower) {
    if (lower == null) {
      return this == DOUBLES ? encode(Value.of(Double.NEGATIVE_INFINITY)) : Long.MIN_VALUE;
    }
    return admitted(lower, 1, Long.MAX_VALUE);
  }

  /** The highest code that an upper bound admits, or null if there is none. */
  public Long to(Operator.Bound upper) {
    if (upper == null) {
      return this == DOUBLES ? encode(Value.of(Double.POSITIVE_INFINITY)) : Long.MAX_VALUE;
    }
    return admitted(upper, -1, Long.MIN_VALUE);
  }

  private Long admitted(Operator.Bound bound, int inwards, long last) {
    if (this != DATES && Numbers.isNaN(bound.value())) {
      return null;
    }
    long code = encode(bound.value());
    int inside = Integer.signum(rounding(bound.value())) * inwards;
    if (inside > 0 || (inside == 0 && bound.inclusive())) {
      return code;
    }
    return code == last ? null : code + inwards;
  }
}
