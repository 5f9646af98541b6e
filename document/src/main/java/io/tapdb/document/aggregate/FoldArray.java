// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Value;

/** What a {@link ValueAccumulator.ValueFold} is for one group, for all groups of a table. */
interface FoldArray {
  /** Makes room for so many groups. */
  void reserve(int groups);

  /** What a group takes before its first value. */
  int bytesPerGroup();

  /** The most that the values of a vector can add to that. */
  long maxGrowth(ValueVector values);

  /** Adds a value, which may be missing; returns the growth in bytes of the memory held. */
  long add(int group, Value value);

  /** Adds a range of rows, each to its group; returns the growth. */
  default long addAll(int[] groups, ValueVector values, int from, int to) {
    long grown = 0;
    for (int row = from; row < to; row++) {
      grown += add(groups[row], values.value(row));
    }
    return grown;
  }

  /** The size of what a group has collected, which {@link #take} copies. */
  default long collectedBytes(int group) {
    return 0;
  }

  /** A fold that goes on where a group is; the group must not be used afterwards. */
  ValueAccumulator.ValueFold take(int group);
}
