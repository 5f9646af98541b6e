// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.table.LongPages;
import io.tapdb.document.table.ValueHash;
import io.tapdb.document.table.ValueNumbers;

/**
 * The {@link SetFold}s of many groups. One hash table has all their values, each group as a list.
 */
final class SetArray implements FoldArray {
  private static final int VALUE_BYTES = ValueNumbers.ENTRY_BYTES + Long.BYTES;

  /** What a value takes in the fold that sorts them. */
  private static final int SORTED_BYTES = 96;

  /** The words of a group: the number of its last value plus 1, how many it has, and their size. */
  private static final int LAST = 0;

  private static final int COUNT = 1;
  private static final int BYTES = 2;

  private final Collation collation;
  private final WorkMeter meter;
  private final LongPages states = new LongPages(3);
  private final ValueNumbers values;

  /** For each value, the number of the one before it in its group, plus 1. */
  private final LongPages earlier = new LongPages(1);

  SetArray(Collation collation, WorkMeter meter) {
    this.collation = collation;
    this.meter = meter;
    this.values = new ValueNumbers(collation, meter);
  }

  @Override
  public void reserve(int groups) {
    states.reserve(groups);
  }

  @Override
  public int bytesPerGroup() {
    return 3 * Long.BYTES;
  }

  @Override
  public long maxGrowth(ValueVector all) {
    return all.valueBytes() + (long) VALUE_BYTES * all.size();
  }

  @Override
  public long add(int group, Value value) {
    int hash = ValueHash.of(value, collation);
    if (value.isMissing() || values.find(group, value, hash) >= 0) {
      return 0;
    }
    long[] page = states.page(group);
    int at = states.offset(group);
    int number = values.add(group, ValueLimits.checkNesting(value), hash);
    earlier.reserve(number + 1).set(number, 0, page[at + LAST]);
    page[at + LAST] = number + 1L;
    page[at + COUNT]++;
    page[at + BYTES] += value.length();
    ValueLimits.checkBytes(page[at + BYTES]);
    return (long) VALUE_BYTES + value.length();
  }

  @Override
  public long collectedBytes(int group) {
    return states.get(group, BYTES)
        + SORTED_BYTES / MemoryClaim.BUFFER_FACTOR * states.get(group, COUNT);
  }

  @Override
  public ValueAccumulator.ValueFold take(int group) {
    SetFold fold = new SetFold(collation);
    for (int next = (int) states.get(group, LAST);
        next > 0;
        next = (int) earlier.get(next - 1, 0)) {
      Value value = values.value(next - 1);
      meter.pass(value.length());
      fold.add(value);
    }
    return fold;
  }
}
