// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Entries in order of their keys, on the heap: what becomes a {@link Page}, or the copy of one that
 * a scan or a flush works on. Its arrays are reused. Belongs to one thread.
 */
final class Run {
  /** A longer key is in no page, nor is it the bound of one. */
  static final int MAX_KEY_BYTES = Frames.BYTES / 4;

  private byte[] keys = Keys.LEAST;
  private byte[] values = Keys.LEAST;

  /** Where each entry begins, and where the last one ends. */
  private int[] keyAt = {0};

  private int[] valueAt = {0};
  private int count;

  /** Whether an entry can be in a page at all. */
  static boolean takes(byte[] key, byte[] value) {
    return key.length <= MAX_KEY_BYTES && value.length <= Page.MAX_VALUE_BYTES;
  }

  int count() {
    return count;
  }

  int keyBytes(int entries) {
    return keyAt[entries];
  }

  int valueBytes(int entries) {
    return valueAt[entries];
  }

  /** The size of a page with so many of the first entries. */
  int pageBytes(int entries) {
    return entries * Page.SLOT_BYTES + keyAt[entries] + valueAt[entries];
  }

  /** Whether so many of the first entries make a page of that size; a single one always does. */
  boolean fits(int entries, int maxBytes) {
    return entries <= 1
        || (pageBytes(entries) <= maxBytes
            && entries * Page.SLOT_BYTES + keyAt[entries] <= Frames.BYTES);
  }

  byte[] key(int index) {
    return LargeBuffers.copyOfRange(keys, keyAt[index], keyAt[index + 1]);
  }

  byte[] value(int index) {
    return LargeBuffers.copyOfRange(values, valueAt[index], valueAt[index + 1]);
  }

  int compare(int index, byte[] key) {
    return Arrays.compareUnsigned(keys, keyAt[index], keyAt[index + 1], key, 0, key.length);
  }

  /** Whether a key is greater than the one before it. */
  boolean ascendsAt(int index) {
    int start = keyAt[index];
    return Arrays.compareUnsigned(keys, keyAt[index - 1], start, keys, start, keyAt[index + 1]) < 0;
  }

  /** The index of the first key at or after a bound. */
  int ceiling(byte[] bound) {
    int low = bound == null ? count : 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(middle, bound) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  void add(byte[] key, byte[] value) {
    reserve(count + 1, keyAt[count] + key.length, valueAt[count] + value.length);
    System.arraycopy(key, 0, keys, keyAt[count], key.length);
    System.arraycopy(value, 0, values, valueAt[count], value.length);
    keyAt[count + 1] = keyAt[count] + key.length;
    valueAt[count + 1] = valueAt[count] + value.length;
    count++;
  }

  /** Adds entries of another run, or of this one after {@link #truncate}. */
  void add(Run other, int from, int to) {
    int keyShift = keyAt[count] - other.keyAt[from];
    int valueShift = valueAt[count] - other.valueAt[from];
    int keyEnd = other.keyAt[to] + keyShift;
    int valueEnd = other.valueAt[to] + valueShift;
    reserve(count + to - from, keyEnd, valueEnd);
    System.arraycopy(other.keys, other.keyAt[from], keys, keyAt[count], keyEnd - keyAt[count]);
    System.arraycopy(
        other.values, other.valueAt[from], values, valueAt[count], valueEnd - valueAt[count]);
    for (int i = from + 1; i <= to; i++) {
      keyAt[++count] = other.keyAt[i] + keyShift;
      valueAt[count] = other.valueAt[i] + valueShift;
    }
  }

  /** Keeps so many of the first entries. */
  void truncate(int entries) {
    count = entries;
  }

  void removeFirst(int entries) {
    int end = count;
    truncate(0);
    add(this, entries, end);
  }

  private void reserve(int entries, int keyBytes, int valueBytes) {
    if (entries >= keyAt.length) {
      keyAt = Arrays.copyOf(keyAt, Math.max(entries + 1, 2 * keyAt.length));
      valueAt = Arrays.copyOf(valueAt, keyAt.length);
    }
    if (keyBytes > keys.length) {
      keys = LargeBuffers.copyOf(keys, Math.max(keyBytes, 2 * keys.length));
    }
    if (valueBytes > values.length) {
      values = LargeBuffers.copyOf(values, Math.max(valueBytes, 2 * values.length));
    }
  }

  /** Becomes a copy of a page; false if that has been evicted, which leaves nothing of use. */
  boolean read(Page page, Frames memory) {
    readKeys(page, memory);
    reserve(count, page.keyBytes, page.valueBytes);
    memory.read(page.frames, page.valuesAt(), values, 0, page.valueBytes);
    return page.isIntact();
  }

  /** Like {@link #read}, but leaves the values for {@link #valueIn} to copy one by one. */
  boolean readKeys(Page page, Frames memory) {
    count = page.count;
    reserve(count, page.keyBytes, 0);
    ByteBuffer slab = memory.slab(page.frames[0]);
    int start = memory.offset(page.frames[0]);
    for (int i = 0; i < count; i++) {
      int slot = slab.getInt(start + i * Page.SLOT_BYTES);
      keyAt[i + 1] = slot >>> Page.VALUE_BITS;
      valueAt[i + 1] = slot & Page.MAX_VALUE_BYTES;
    }
    memory.read(page.frames, count * Page.SLOT_BYTES, keys, 0, page.keyBytes);
    return page.isIntact();
  }

  /** A value of the page whose keys it has, or {@link Page#GONE}. */
  byte[] valueIn(Page page, Frames memory, int index) {
    return page.value(memory, valueAt[index], valueAt[index + 1]);
  }

  /** Fills the frames of a page that was made for the first entries. */
  void write(Page page, Frames memory) {
    ByteBuffer slab = memory.slab(page.frames[0]);
    int start = memory.offset(page.frames[0]);
    for (int i = 0; i < page.count; i++) {
      slab.putInt(start + i * Page.SLOT_BYTES, (keyAt[i + 1] << Page.VALUE_BITS) | valueAt[i + 1]);
    }
    memory.write(page.frames, page.count * Page.SLOT_BYTES, keys, 0, page.keyBytes);
    memory.write(page.frames, page.valuesAt(), values, 0, page.valueBytes);
  }
}
