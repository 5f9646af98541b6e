// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/**
 * {@code $first} and {@code $last}: the value in the first or last row, even if it is missing
 * there.
 */
final class FirstLastFold implements ValueAccumulator.ValueFold {
  private final boolean first;
  private boolean taken;
  private Value value = Value.MISSING;

  FirstLastFold(boolean first) {
    this.first = first;
  }

  @Override
  public long add(Value next) {
    if (first && taken) {
      return 0;
    }
    taken = true;
    long before = value.length();
    value = next.detached();
    return value.length() - before;
  }

  @Override
  public Value result() {
    return value;
  }

  @Override
  public FoldArray forGroups(WorkMeter meter) {
    return new PickArray(first ? PickArray.Rule.FIRST : PickArray.Rule.LAST, Collation.SIMPLE);
  }
}
