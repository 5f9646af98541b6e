// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ValueLimits;
import java.util.TreeSet;

/** {@code $addToSet}: the array of the distinct values, sorted. */
final class SetFold implements ValueAccumulator.ValueFold {
  private static final int OVERHEAD = 96;

  private final Collation collation;
  private final TreeSet<Value> values;
  private long bytes;

  SetFold(Collation collation) {
    this.collation = collation;
    this.values = new TreeSet<>(collation);
  }

  @Override
  public long add(Value value) {
    if (value.isMissing() || values.contains(value)) {
      return 0;
    }
    values.add(ValueLimits.checkNesting(value).detached());
    bytes += value.length();
    ValueLimits.checkBytes(bytes);
    return (long) value.length() + OVERHEAD;
  }

  @Override
  public Value result() {
    return Value.arrayOf(values);
  }

  @Override
  public FoldArray forGroups(WorkMeter meter) {
    return new SetArray(collation, meter);
  }
}
