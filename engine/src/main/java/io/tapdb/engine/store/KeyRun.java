// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Entries in order of their keys, each key once. They are laid out as those of a {@link SortedRun},
 * so that the commit lane only has to copy them. A null value removes its key. Immutable.
 */
public final class KeyRun {
  private final byte[] bytes;

  /** The word at which each entry begins. */
  private final int[] starts;

  private KeyRun(byte[] bytes, int[] starts) {
    this.bytes = bytes;
    this.starts = starts;
  }

  /** The first two words of the key decide most comparisons. */
  private record Entry(long first, long second, byte[] key, byte[] value)
      implements Comparable<Entry> {
    @Override
    public int compareTo(Entry other) {
      if (first != other.first) {
        return Long.compareUnsigned(first, other.first);
      }
      return second != other.second
          ? Long.compareUnsigned(second, other.second)
          : Arrays.compareUnsigned(key, other.key);
    }

    int words() {
      return Blobs.words(key.length) + (value == null ? 0 : Arena.words(value.length));
    }
  }

  /** Collects entries with different keys in any order. */
  public static final class Builder {
    private final List<Entry> entries = new ArrayList<>();
    private int words;

    public void add(byte[] key, byte[] value) {
      Entry entry = new Entry(Blobs.head(key, 0), Blobs.head(key, Long.BYTES), key, value);
      entries.add(entry);
      words += entry.words();
    }

    public KeyRun build() {
      entries.sort(null);
      ByteBuffer out = ByteBuffer.wrap(LargeBuffers.allocate(words * Long.BYTES));
      int[] starts = new int[entries.size()];
      int start = 0;
      for (int i = 0; i < starts.length; i++) {
        Entry entry = entries.get(i);
        int tag = entry.value == null ? SortedRun.REMOVED : entry.value.length;
        out.putLong(start * Long.BYTES, Blobs.header(entry.key.length, tag));
        out.put((start + 1) * Long.BYTES, entry.key);
        if (tag > 0) {
          out.put((start + Blobs.words(entry.key.length)) * Long.BYTES, entry.value);
        }
        starts[i] = start;
        start += entry.words();
      }
      return new KeyRun(out.array(), starts);
    }
  }

  /** The number of entries. */
  public int size() {
    return starts.length;
  }

  /** What it takes in an arena. */
  long bytes() {
    return bytes.length + (long) Integer.BYTES * size();
  }

  /** Commit lane only. */
  SortedRun copyTo(Arena arena) {
    int entries = arena.allocate(Arena.words(bytes.length));
    arena.write(entries, bytes, 0, bytes.length);
    int keys = arena.allocate(Arena.words(Integer.BYTES * size()));
    for (int i = 0; i < size(); i++) {
      arena.setInt(keys, i, entries + starts[i]);
    }
    return new SortedRun(arena, keys, size());
  }
}
