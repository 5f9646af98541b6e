// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.table.LongPages;
import io.tapdb.document.table.ValueArena;

/** The {@link PushFold}s of many groups. Each value has the address of the one before it. */
final class PushArray implements FoldArray {
  /**
   * The words of a group: the address of its last value, their number, and their size in an array.
   */
  private static final int LAST = 0;

  private static final int COUNT = 1;
  private static final int BYTES = 2;

  private final LongPages states = new LongPages(3);
  private final ValueArena values = new ValueArena();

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
    return all.valueBytes() + (long) ValueArena.OVERHEAD_BYTES * all.size();
  }

  @Override
  public long add(int group, Value value) {
    if (value.isMissing()) {
      return 0;
    }
    long[] page = states.page(group);
    int at = states.offset(group);
    ValueLimits.checkBytes(Integer.BYTES + page[at + BYTES] + value.length());
    page[at + LAST] = values.add(ValueLimits.checkNesting(value), page[at + LAST]);
    page[at + BYTES] += 2L + digits(page[at + COUNT]++) + value.length();
    return (long) ValueArena.OVERHEAD_BYTES + value.length();
  }

  private static int digits(long index) {
    int digits = 1;
    for (long bound = 10; index >= bound; bound *= 10) {
      digits++;
    }
    return digits;
  }

  @Override
  public long collectedBytes(int group) {
    return states.get(group, BYTES);
  }

  @Override
  public ValueAccumulator.ValueFold take(int group) {
    int count = (int) states.get(group, COUNT);
    LongPages addresses = new LongPages(1).reserve(count);
    long address = states.get(group, LAST);
    for (int index = count - 1; index >= 0; index--) {
      addresses.set(index, 0, address);
      address = values.tag(address);
    }
    PushFold fold = new PushFold((int) collectedBytes(group));
    for (int index = 0; index < count; index++) {
      fold.add(values.value(addresses.get(index, 0)));
    }
    return fold;
  }
}
