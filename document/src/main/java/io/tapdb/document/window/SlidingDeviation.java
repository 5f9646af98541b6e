// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ValueMath;
import java.math.BigDecimal;

/** {@code $stdDevPop} and {@code $stdDevSamp} of a window that slides. */
final class SlidingDeviation extends ValueWindow {
  private final Moments moments = new Moments();
  private final boolean sample;
  private long notFinite;

  SlidingDeviation(Input input, boolean sample) {
    super(input);
    this.sample = sample;
  }

  @Override
  void add(Value value) {
    change(value, 1);
  }

  @Override
  void remove(Value value) {
    change(value, -1);
  }

  private void change(Value value, int sign) {
    if (!value.isNumber()) {
      return;
    }
    if (ValueMath.isFinite(value)) {
      BigDecimal number = ValueMath.exact(value);
      moments.change(number, number, sign);
    } else {
      notFinite += sign;
    }
  }

  @Override
  Value result() {
    BigDecimal variance = notFinite > 0 ? null : moments.covariance(sample);
    if (variance == null) {
      return Value.NULL;
    }
    return moments.isSingle() ? Value.of(0) : Value.of(Math.sqrt(variance.doubleValue()));
  }
}
