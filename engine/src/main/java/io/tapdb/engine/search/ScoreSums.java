// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import java.util.Arrays;
import java.util.OptionalDouble;

/** A sum for each of many records, without an object for each. Record ids are never 0. */
final class ScoreSums {
  private long[] ids = new long[64];
  private double[] sums = new double[64];
  private int size;

  void add(long recordId, double score) {
    if (size * 2 >= ids.length) {
      grow();
    }
    int slot = slot(recordId);
    if (ids[slot] == 0) {
      ids[slot] = recordId;
      size++;
    }
    sums[slot] += score;
  }

  /** Adds a score that cannot be read, which makes the sum of that record unknown for good. */
  void addUnknown(long recordId) {
    add(recordId, Double.NaN);
  }

  /** Empty if the record has no sum, or an unknown one. */
  OptionalDouble get(long recordId) {
    int slot = slot(recordId);
    boolean isKnown = ids[slot] != 0 && !Double.isNaN(sums[slot]);
    return isKnown ? OptionalDouble.of(sums[slot]) : OptionalDouble.empty();
  }

  private int slot(long recordId) {
    int mask = ids.length - 1;
    int slot = Long.hashCode(recordId * 0x9E3779B97F4A7C15L) & mask;
    while (ids[slot] != 0 && ids[slot] != recordId) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    long[] oldIds = ids;
    double[] oldSums = sums;
    ids = new long[oldIds.length * 2];
    sums = new double[ids.length];
    for (int i = 0; i < oldIds.length; i++) {
      if (oldIds[i] != 0) {
        int slot = slot(oldIds[i]);
        ids[slot] = oldIds[i];
        sums[slot] = oldSums[i];
      }
    }
  }

  int size() {
    return size;
  }

  /** The records in the order in which they are stored. */
  long[] recordIds() {
    return Arrays.stream(ids).filter(id -> id != 0).sorted().toArray();
  }

  long heldBytes() {
    return (long) ids.length * (Long.BYTES + Double.BYTES);
  }
}
