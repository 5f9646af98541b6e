// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Arrays;

/**
 * A cursor over a {@link Memtable} that goes on in the {@link SpilledLayer} if the memtable is
 * spilled. It remembers only positions that it has read from an intact arena.
 */
final class MemtableCursor implements EntryCursor {
  private final Memtable memtable;
  private final EntryCursor inMemory;
  private final int table;
  private final KeyRange range;
  private final boolean reverse;
  private final long readTimestamp;
  private Runnable whileSkipping = () -> {};

  /** Null until a step finds the memtable spilled. */
  private EntryCursor onDisk;

  /** The key of the last step, or the bound of a seek since; null at the beginning. */
  private byte[] position;

  private boolean isAtKey;

  MemtableCursor(
      Memtable memtable,
      EntryCursor inMemory,
      int table,
      KeyRange range,
      boolean reverse,
      long readTimestamp) {
    this.memtable = memtable;
    this.inMemory = inMemory;
    this.table = table;
    this.range = range;
    this.reverse = reverse;
    this.readTimestamp = readTimestamp;
  }

  @Override
  public boolean next() {
    if (onDisk == null) {
      try {
        byte[] key = inMemory.next() ? inMemory.key() : null;
        if (memtable.wasIntact()) {
          if (key != null) {
            position = key;
            isAtKey = true;
          }
          return key != null;
        }
      } catch (Arena.Evicted | IndexOutOfBoundsException failure) {
        memtable.excuse(failure);
      }
      moveToDisk();
    }
    return onDisk.next();
  }

  private void moveToDisk() {
    onDisk = memtable.onDisk().cursor(table, range, reverse, readTimestamp);
    onDisk.whileSkipping(whileSkipping);
    if (position != null) {
      // no key lies between a key and the same with a zero at its end
      onDisk.seek(isAtKey && !reverse ? Arrays.copyOf(position, position.length + 1) : position);
    }
  }

  @Override
  public byte[] key() {
    return onDisk == null ? position : onDisk.key();
  }

  @Override
  public byte[] value() {
    if (onDisk != null) {
      return onDisk.value();
    }
    try {
      byte[] value = inMemory.value();
      if (memtable.wasIntact()) {
        return value;
      }
    } catch (Arena.Evicted | IndexOutOfBoundsException failure) {
      memtable.excuse(failure);
    }
    return memtable.onDisk().find(table, position, readTimestamp).value;
  }

  @Override
  public void seek(byte[] bound) {
    if (onDisk != null) {
      onDisk.seek(bound);
      return;
    }
    position = bound;
    isAtKey = false;
    try {
      inMemory.seek(bound);
    } catch (Arena.Evicted | IndexOutOfBoundsException failure) {
      memtable.excuse(failure);
    }
  }

  @Override
  public void whileSkipping(Runnable check) {
    whileSkipping = check;
    (onDisk == null ? inMemory : onDisk).whileSkipping(check);
  }

  @Override
  public void close() {
    if (onDisk != null) {
      onDisk.close();
    }
  }
}
