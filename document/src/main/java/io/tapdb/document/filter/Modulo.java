// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/** {@code $mod}: matches numbers with this remainder, after truncation. */
record Modulo(Value argument, long divisor, long remainder) implements ValueMatcher {
  private static final Value MIN = Value.of(-0x1p63);
  private static final Value TOO_MUCH = Value.of(0x1p63);

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    return value.isNumber() && fitsLong(value) && Numbers.toLong(value) % divisor == remainder;
  }

  /** Whether the truncated number fits a long. */
  static boolean fitsLong(Value number) {
    return Numbers.compare(number, MIN) >= 0 && Numbers.compare(number, TOO_MUCH) < 0;
  }

  @Override
  public Intervals intervals() {
    return Intervals.atMost(
        Interval.closed(TypeBracket.MIN_NUMBER, Value.of(Double.POSITIVE_INFINITY)));
  }

  @Override
  public String operator() {
    return "$mod";
  }
}
