// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/** {@code $min} and {@code $max}: the least or greatest value that is not null or missing. */
final class MinMaxFold implements ValueAccumulator.ValueFold {
  private final int direction;
  private final Collation collation;
  private Value best = Value.MISSING;

  /**
   * The initial state.
   *
   * @param direction 1 for the greatest, -1 for the least
   */
  MinMaxFold(int direction, Collation collation) {
    this.collation = collation;
    this.direction = direction;
  }

  @Override
  public long add(Value value) {
    if (value.isNullish()
        || (!best.isMissing() && Integer.signum(collation.compare(value, best)) * direction <= 0)) {
      return 0;
    }
    long before = best.length();
    best = value.detached();
    return best.length() - before;
  }

  @Override
  public Value result() {
    return best;
  }

  @Override
  public FoldArray forGroups(WorkMeter meter) {
    return new PickArray(direction < 0 ? PickArray.Rule.LEAST : PickArray.Rule.GREATEST, collation);
  }
}
