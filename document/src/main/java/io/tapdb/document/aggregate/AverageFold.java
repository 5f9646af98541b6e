// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.NumberSum;

/** {@code $avg}: the average of the numeric values, or null when there are none. */
final class AverageFold implements ValueAccumulator.ValueFold {
  private final NumberSum sum;
  private long count;

  AverageFold() {
    this(new NumberSum(), 0);
  }

  AverageFold(NumberSum sum, long count) {
    this.sum = sum;
    this.count = count;
  }

  @Override
  public long add(Value value) {
    if (value.isNumber()) {
      sum.add(value);
      count++;
    }
    return 0;
  }

  @Override
  public Value result() {
    return count == 0 ? Value.NULL : sum.average(count);
  }

  @Override
  public FoldArray forGroups(WorkMeter meter) {
    return new SumArray(true);
  }
}
