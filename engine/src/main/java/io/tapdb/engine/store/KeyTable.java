// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * A hash set of the keys in an {@link Arena}, for one writer and readers without locks. A slot is a
 * word with a key's hash and address. Reads are safe for the reason given in {@link LongMap}.
 */
final class KeyTable {
  static final int FIRST_SLOTS = 16;

  private static final int HASH = 0;
  private static final int KEY = 1;

  private record Slots(int address, int count) {
    int at(int probe) {
      return address + (probe & (count - 1));
    }
  }

  private final Arena arena;
  private volatile Slots slots;
  private int size;

  KeyTable(Arena arena) {
    this.arena = arena;
    this.slots = new Slots(arena.allocateZeroed(FIRST_SLOTS), FIRST_SLOTS);
  }

  /** The blob with that key, or {@link Arena#NONE}. */
  int get(byte[] key) {
    Slots now = slots;
    int hash = KeyHash.of(key);
    for (int probe = hash; ; probe++) {
      int blob = arena.getAcquire(now.at(probe), KEY);
      if (blob == Arena.NONE
          || (arena.getInt(now.at(probe), HASH) == hash
              && Blobs.compare(arena, blob, key, 0) == 0)) {
        return blob;
      }
    }
  }

  /** Adds the blob of a new key; writer only. */
  void add(byte[] key, int blob) {
    if (++size > slots.count / 8 * 5) {
      grow(slots);
    }
    insert(slots, KeyHash.of(key), blob);
  }

  private void insert(Slots into, int hash, int blob) {
    int probe = hash;
    while (arena.getInt(into.at(probe), KEY) != Arena.NONE) {
      probe++;
    }
    arena.setInt(into.at(probe), HASH, hash);
    arena.setRelease(into.at(probe), KEY, blob);
  }

  private void grow(Slots old) {
    Slots grown = new Slots(arena.allocateZeroed(2 * old.count), 2 * old.count);
    for (int i = 0; i < old.count; i++) {
      int blob = arena.getInt(old.at(i), KEY);
      if (blob != Arena.NONE) {
        insert(grown, arena.getInt(old.at(i), HASH), blob);
      }
    }
    slots = grown;
  }
}
