// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ValueLimits;

/** {@code $push}: the array of all values that are not missing. */
final class PushFold implements ValueAccumulator.ValueFold {
  private static final int SPARE_BYTES = 64;

  private final DocWriter array;

  PushFold() {
    this(0);
  }

  /** Has room for elements of that size. */
  PushFold(int bytes) {
    array = DocWriter.array(bytes + SPARE_BYTES, 0);
  }

  @Override
  public long add(Value value) {
    if (value.isMissing()) {
      return 0;
    }
    long before = array.size();
    ValueLimits.checkBytes(before + value.length());
    array.add(ValueLimits.checkNesting(value));
    return array.size() - before;
  }

  @Override
  public Value result() {
    return array.buildArray();
  }

  @Override
  public FoldArray forGroups(WorkMeter meter) {
    return new PushArray();
  }
}
