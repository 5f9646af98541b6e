// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.table;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/**
 * Numbers distinct values from 0 on, and keeps the first of those that are equal. Each value
 * belongs to a set, and those of different sets are never equal. It is a hash table with linear
 * probing.
 */
public final class ValueNumbers {
  /**
   * What an entry takes beside its value, on average: its address, and a table that is a third
   * full.
   */
  public static final int ENTRY_BYTES = ValueArena.OVERHEAD_BYTES + 4 * Long.BYTES;

  private final Collation collation;
  private final WorkMeter meter;
  private final ValueArena values = new ValueArena();
  private final LongPages addresses = new LongPages(1);

  /** Each has a hash in its upper half, and below it the number plus 1; 0 if it is free. */
  private LongPages slots = new LongPages(1).reserve(4);

  private int mask = 3;
  private int size;

  public ValueNumbers(Collation collation, WorkMeter meter) {
    this.collation = collation;
    this.meter = meter;
  }

  public int size() {
    return size;
  }

  public Value value(int number) {
    return values.value(addresses.get(number, 0));
  }

  /**
   * The number of a value, or -1.
   *
   * @param hash its {@link ValueHash}
   */
  public int find(int set, Value value, int hash) {
    int inSet = ValueHash.of(hash, set);
    for (int at = inSet & mask; slots.get(at, 0) != 0; at = (at + 1) & mask) {
      long slot = slots.get(at, 0);
      if ((int) (slot >>> Integer.SIZE) == inSet && isEqual((int) slot - 1, set, value)) {
        return (int) slot - 1;
      }
    }
    return -1;
  }

  private boolean isEqual(int number, int set, Value value) {
    meter.pass(value.length());
    long address = addresses.get(number, 0);
    Value known = values.value(address);
    return values.tag(address) == set && (known.sameBytes(value) || collation.equal(known, value));
  }

  /** Adds a value that was not found, and returns its number. */
  public int add(int set, Value value, int hash) {
    if (2 * size > mask) {
      grow();
    }
    addresses.reserve(size + 1).set(size, 0, values.add(value, set));
    place((long) ValueHash.of(hash, set) << Integer.SIZE | ++size, slots, mask);
    return size - 1;
  }

  private void grow() {
    int wider = 2 * mask + 1;
    LongPages larger = new LongPages(1).reserve(wider + 1);
    for (int at = 0; at <= mask; at++) {
      meter.count(1);
      if (slots.get(at, 0) != 0) {
        place(slots.get(at, 0), larger, wider);
      }
    }
    slots = larger;
    mask = wider;
  }

  private static void place(long slot, LongPages into, int mask) {
    int at = (int) (slot >>> Integer.SIZE) & mask;
    while (into.get(at, 0) != 0) {
      at = (at + 1) & mask;
    }
    into.set(at, 0, slot);
  }
}
