// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.NumberSum;
import io.tapdb.document.table.LongPages;

/** The {@link SumFold}s or {@link AverageFold}s of many groups. */
final class SumArray implements FoldArray {
  private static final int COUNT = NumberSum.WORDS;

  private final boolean averages;
  private final LongPages states = new LongPages(COUNT + 1);
  private final NumberSum sum = new NumberSum();

  SumArray(boolean averages) {
    this.averages = averages;
  }

  @Override
  public void reserve(int groups) {
    states.reserve(groups);
  }

  @Override
  public int bytesPerGroup() {
    return (COUNT + 1) * Long.BYTES;
  }

  @Override
  public long maxGrowth(ValueVector values) {
    return 0;
  }

  @Override
  public long add(int group, Value value) {
    if (value.isNumber()) {
      counted(group).add(value);
    }
    return 0;
  }

  @Override
  public long addAll(int[] groups, ValueVector values, int from, int to) {
    for (int row = from; row < to; row++) {
      byte type = values.type(row);
      if (VectorOrder.isBinary(type)) {
        counted(groups[row]).add(type, values.bits(row));
      } else if (type == BsonTypes.DECIMAL128) {
        add(groups[row], values.value(row));
      }
    }
    return 0;
  }

  /** The sum of a group, whose count includes the number that is about to be added. */
  private NumberSum counted(int group) {
    long[] page = states.page(group);
    int at = states.offset(group);
    page[at + COUNT]++;
    return sum.moveTo(page, at);
  }

  @Override
  public ValueAccumulator.ValueFold take(int group) {
    NumberSum own = new NumberSum().moveTo(states.page(group), states.offset(group));
    return averages ? new AverageFold(own, states.get(group, COUNT)) : new SumFold(own);
  }
}
