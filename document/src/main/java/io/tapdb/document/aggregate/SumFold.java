// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.NumberSum;

/** {@code $sum}: the sum of the numeric values. */
final class SumFold implements ValueAccumulator.ValueFold {
  private final NumberSum sum;

  SumFold() {
    this(new NumberSum());
  }

  SumFold(NumberSum sum) {
    this.sum = sum;
  }

  @Override
  public long add(Value value) {
    if (value.isNumber()) {
      sum.add(value);
    }
    return 0;
  }

  @Override
  public Value result() {
    return sum.result();
  }

  @Override
  public FoldArray forGroups(WorkMeter meter) {
    return new SumArray(false);
  }
}
