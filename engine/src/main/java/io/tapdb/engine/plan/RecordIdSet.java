// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import java.util.Arrays;

/** The record ids seen so far, so that a document found by several keys is returned once. */
public final class RecordIdSet {
  private long[] slots = new long[64];
  private int size;

  /** Adds an id; false if it was already there. Ids are never 0. */
  public boolean add(long recordId) {
    if (size * 2 >= slots.length) {
      grow();
    }
    if (!insert(slots, recordId)) {
      return false;
    }
    size++;
    return true;
  }

  private static boolean insert(long[] into, long recordId) {
    int mask = into.length - 1;
    long mixed = recordId * 0x9E3779B97F4A7C15L;
    int slot = (int) (mixed ^ (mixed >>> 32)) & mask;
    while (into[slot] != 0) {
      if (into[slot] == recordId) {
        return false;
      }
      slot = (slot + 1) & mask;
    }
    into[slot] = recordId;
    return true;
  }

  private void grow() {
    long[] larger = new long[slots.length * 2];
    Arrays.stream(slots).filter(id -> id != 0).forEach(id -> insert(larger, id));
    slots = larger;
  }

  public long heldBytes() {
    return (long) slots.length * Long.BYTES;
  }
}
