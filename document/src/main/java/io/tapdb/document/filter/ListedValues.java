// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.RandomAccess;

/**
 * The distinct values of an {@code $in}, in ascending order. Many are packed into three arrays,
 * because cursors keep them, and a pause of the garbage collector grows with the number of objects
 * that it finds.
 */
final class ListedValues extends AbstractList<Value> implements RandomAccess {
  private static final int MAX_UNPACKED = 1000;

  /** Up to this mean length, copies take no more memory than the objects that were charged. */
  private static final int MAX_MEAN_BYTES = 24;

  private final byte[] types;
  private final byte[] payloads;

  /** Where each payload starts, and where the last one ends. */
  private final int[] starts;

  private ListedValues(List<Value> values, int bytes) {
    types = new byte[values.size()];
    starts = new int[values.size() + 1];
    payloads = LargeBuffers.allocate(bytes);
    for (int i = 0; i < types.length; i++) {
      Value value = values.get(i);
      types[i] = value.type();
      System.arraycopy(value.bytes(), value.offset(), payloads, starts[i], value.length());
      starts[i + 1] = starts[i] + value.length();
    }
  }

  /** Sorts the given list, and returns the first of each run of equal values. */
  static List<Value> of(List<Value> values, Comparator<Value> order) {
    values.sort(order);
    List<Value> distinct = new ArrayList<>(values.size());
    long bytes = 0;
    for (Value value : values) {
      if (distinct.isEmpty() || order.compare(distinct.getLast(), value) != 0) {
        distinct.add(value);
        bytes += value.length();
      }
    }
    return distinct.size() > MAX_UNPACKED && bytes <= (long) MAX_MEAN_BYTES * distinct.size()
        ? new ListedValues(distinct, (int) bytes)
        : distinct;
  }

  @Override
  public Value get(int index) {
    return Value.of(types[index], payloads, starts[index], starts[index + 1] - starts[index]);
  }

  @Override
  public int size() {
    return types.length;
  }
}
