// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ValueMath;
import java.math.BigDecimal;
import java.util.List;

/** {@code $covariancePop} and {@code $covarianceSamp} of the pairs that are two numbers. */
final class Covariance extends ValueWindow {
  private final Moments moments = new Moments();
  private final NotFinite notFinite = new NotFinite();
  private final boolean sample;
  private long decimals;

  Covariance(Input input, boolean sample) {
    super(input);
    this.sample = sample;
  }

  @Override
  void add(Value value) {
    change(Point.of(value), 1);
  }

  @Override
  void remove(Value value) {
    change(Point.of(value), -1);
  }

  private void change(Point point, int sign) {
    if (!point.x().isNumber() || !point.y().isNumber()) {
      return;
    }
    boolean finite = true;
    for (Value number : List.of(point.x(), point.y())) {
      decimals += number.type() == BsonTypes.DECIMAL128 ? sign : 0;
      if (!ValueMath.isFinite(number)) {
        notFinite.change(Numbers.toDouble(number), sign);
        finite = false;
      }
    }
    if (finite) {
      moments.change(ValueMath.exact(point.x()), ValueMath.exact(point.y()), sign);
    }
  }

  @Override
  Value result() {
    BigDecimal covariance = moments.covariance(sample);
    if (covariance == null) {
      return Value.NULL;
    }
    if (moments.isSingle()) {
      return Value.of(0.0);
    }
    return notFinite.isEmpty()
        ? ValueMath.rounded(covariance, decimals > 0)
        : notFinite.sum(decimals > 0);
  }
}
