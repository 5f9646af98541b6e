// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Entries in order of their keys, each key once, packed into two arrays. A null value removes its
 * key. Immutable.
 */
public final class KeyRun {
  private static final byte[] NO_BYTES = {};

  private final byte[] bytes;

  /** Where each key and each value begins, in turns, and where the last value ends. */
  private final int[] offsets;

  private final BitSet removed;
  private final int size;

  private KeyRun(byte[] bytes, int[] offsets, BitSet removed, int size) {
    this.bytes = bytes;
    this.offsets = offsets;
    this.removed = removed;
    this.size = size;
  }

  /** Collects entries with different keys in any order. */
  public static final class Builder {
    private final List<byte[][]> entries = new ArrayList<>();
    private int bytes;

    public void add(byte[] key, byte[] value) {
      entries.add(new byte[][] {key, value});
      bytes += key.length + (value == null ? 0 : value.length);
    }

    public KeyRun build() {
      entries.sort((a, b) -> Arrays.compareUnsigned(a[0], b[0]));
      Writer out = new Writer(entries.size(), bytes);
      for (byte[][] entry : entries) {
        out.add(entry[0], entry[1]);
      }
      return out.run();
    }
  }

  /** Takes keys and values in turns. */
  private static final class Writer {
    private final byte[] bytes;
    private final int[] offsets;
    private final BitSet removed = new BitSet();
    private int parts;

    Writer(int entries, int length) {
      this.bytes = new byte[length];
      this.offsets = new int[2 * entries + 1];
    }

    void add(byte[] key, byte[] value) {
      if (value == null) {
        removed.set(parts / 2);
      }
      byte[] written = value == null ? NO_BYTES : value;
      add(key, 0, key.length);
      add(written, 0, written.length);
    }

    private void add(byte[] source, int from, int to) {
      System.arraycopy(source, from, bytes, offsets[parts], to - from);
      offsets[parts + 1] = offsets[parts] + to - from;
      parts++;
    }

    /** Adds an entry of a run, unless its key is the last one added. */
    void add(KeyRun run, int index) {
      int key = run.offsets[2 * index];
      int value = run.offsets[2 * index + 1];
      if (parts == 0
          || !Arrays.equals(bytes, offsets[parts - 2], offsets[parts - 1], run.bytes, key, value)) {
        if (run.removed.get(index)) {
          removed.set(parts / 2);
        }
        add(run.bytes, key, value);
        add(run.bytes, value, run.offsets[2 * index + 2]);
      }
    }

    KeyRun run() {
      return new KeyRun(bytes, offsets, removed, parts / 2);
    }
  }

  /** The rest of a run during a merge. */
  private static final class Rest {
    final KeyRun run;
    int at;

    Rest(KeyRun run) {
      this.run = run;
    }

    int compareHeads(Rest other) {
      int[] offsets = other.run.offsets;
      return run.compare(at, other.run.bytes, offsets[2 * other.at], offsets[2 * other.at + 1]);
    }
  }

  /** All entries of the runs; of those with the same key, any one. */
  static KeyRun merge(List<KeyRun> runs) {
    PriorityQueue<Rest> heads = new PriorityQueue<>(Rest::compareHeads);
    runs.stream().filter(run -> run.size > 0).map(Rest::new).forEach(heads::add);
    Writer out =
        new Writer(
            runs.stream().mapToInt(KeyRun::size).sum(),
            runs.stream().mapToInt(run -> run.bytes.length).sum());
    while (!heads.isEmpty()) {
      Rest min = heads.remove();
      Rest second = heads.peek();
      // keys often grow with the record ids, and whole runs then pass without using the queue
      do {
        out.add(min.run, min.at++);
      } while (min.at < min.run.size && (second == null || min.compareHeads(second) <= 0));
      if (min.at < min.run.size) {
        heads.add(min);
      }
    }
    return out.run();
  }

  /** The number of entries. */
  public int size() {
    return size;
  }

  long heapBytes() {
    return bytes.length + (long) Integer.BYTES * offsets.length;
  }

  byte[] key(int index) {
    return Arrays.copyOfRange(bytes, offsets[2 * index], offsets[2 * index + 1]);
  }

  byte[] value(int index) {
    return removed.get(index)
        ? null
        : Arrays.copyOfRange(bytes, offsets[2 * index + 1], offsets[2 * index + 2]);
  }

  private int compare(int index, byte[] key, int from, int to) {
    return Arrays.compareUnsigned(bytes, offsets[2 * index], offsets[2 * index + 1], key, from, to);
  }

  /** The value of a key, or null. */
  byte[] get(byte[] key) {
    int index = ceiling(key);
    return index < size && compare(index, key, 0, key.length) == 0 ? value(index) : null;
  }

  /** The index of the first key at or after the bound. */
  private int ceiling(byte[] bound) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(middle, bound, 0, bound.length) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The entry of a key as a version with that timestamp, or null. */
  Version versionOf(byte[] key, long timestamp) {
    int index = ceiling(key);
    return index < size && compare(index, key, 0, key.length) == 0
        ? new Version(timestamp, value(index), null)
        : null;
  }

  boolean hasPrefix(byte[] prefix) {
    int index = ceiling(prefix);
    return index < size && KeyRange.startsWith(key(index), prefix);
  }

  EntryCursor cursor(KeyRange range, boolean reverse) {
    return new Walk(range, reverse);
  }

  private final class Walk implements EntryCursor {
    private final boolean reverse;

    /** The entries that are left, from the low one to before the high one. */
    private int low;

    private int high;
    private int at;

    Walk(KeyRange range, boolean reverse) {
      this.reverse = reverse;
      this.low = range.low() == null ? 0 : ceiling(range.low());
      this.high = range.high() == null ? size : ceiling(range.high());
    }

    @Override
    public boolean next() {
      if (low >= high) {
        return false;
      }
      at = reverse ? --high : low++;
      return true;
    }

    @Override
    public byte[] key() {
      return KeyRun.this.key(at);
    }

    @Override
    public byte[] value() {
      return KeyRun.this.value(at);
    }

    @Override
    public void seek(byte[] bound) {
      if (reverse) {
        high = ceiling(bound);
      } else {
        low = ceiling(bound);
      }
    }
  }
}
