// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Arrays;
import java.util.List;

/**
 * Entries in an {@link Arena} in order of their keys, each key once: an array of their addresses.
 * An entry is the blob of its key, whose tag is the length of the value that follows it. Immutable.
 */
final class SortedRun {
  /** The tag of a key that the run removes. */
  static final int REMOVED = -1;

  private final Arena arena;
  private final int keys;
  private final int size;

  SortedRun(Arena arena, int keys, int size) {
    this.arena = arena;
    this.keys = keys;
    this.size = size;
  }

  /** The rest of a run during a merge, with the first two words of its next key. */
  private final class Rest {
    private int at = -1;
    private int blob;
    private long first;
    private long second;

    /** Null until those words do not decide a comparison. */
    private byte[] key;

    boolean next() {
      if (++at == size) {
        return false;
      }
      blob = blob(at);
      first = Blobs.head(arena, blob, 0);
      second = Blobs.head(arena, blob, Long.BYTES);
      key = null;
      return true;
    }

    private byte[] whole() {
      if (key == null) {
        key = Blobs.bytes(arena, blob);
      }
      return key;
    }

    int compareHeads(Rest other) {
      if (first != other.first) {
        return Long.compareUnsigned(first, other.first);
      }
      return second != other.second
          ? Long.compareUnsigned(second, other.second)
          : Arrays.compareUnsigned(whole(), other.whole());
    }
  }

  /**
   * All entries of runs in one arena; of those with the same key, any one. Only addresses are
   * copied.
   */
  static SortedRun merge(List<SortedRun> runs) {
    Arena arena = runs.getFirst().arena;
    int total = runs.stream().mapToInt(SortedRun::size).sum();
    int keys = arena.allocateChunks(Arena.words(Integer.BYTES * total));
    // a sorted array is a binary heap
    Rest[] heap =
        runs.stream()
            .map(run -> run.new Rest())
            .filter(Rest::next)
            .sorted(Rest::compareHeads)
            .toArray(Rest[]::new);
    int left = heap.length;
    int size = 0;
    while (left > 0) {
      Rest min = heap[0];
      if (left == 1 || min.compareHeads(heap[smallerChild(heap, 0, left)]) != 0) {
        arena.setInt(keys, size++, min.blob);
      }
      Rest sinking = min.next() ? min : heap[--left];
      siftDown(heap, left, sinking);
    }
    return new SortedRun(arena, keys, size);
  }

  private static void siftDown(Rest[] heap, int length, Rest sinking) {
    int at = 0;
    while (2 * at + 1 < length) {
      int child = smallerChild(heap, at, length);
      if (sinking.compareHeads(heap[child]) <= 0) {
        break;
      }
      heap[at] = heap[child];
      at = child;
    }
    heap[at] = sinking;
  }

  private static int smallerChild(Rest[] heap, int parent, int length) {
    int left = 2 * parent + 1;
    return left + 1 < length && heap[left + 1].compareHeads(heap[left]) < 0 ? left + 1 : left;
  }

  int size() {
    return size;
  }

  private int blob(int index) {
    return arena.getInt(keys, index);
  }

  private byte[] key(int index) {
    return Blobs.bytes(arena, blob(index));
  }

  private byte[] value(int index) {
    int blob = blob(index);
    int length = Blobs.tag(arena, blob);
    return length == REMOVED
        ? null
        : arena.read(blob + Blobs.words(Blobs.length(arena, blob)), length);
  }

  private int compare(int index, byte[] key) {
    return Blobs.compare(arena, blob(index), key, 0);
  }

  /** The index of the first key at or after the bound. */
  private int ceiling(byte[] bound) {
    int low = 0;
    int high = size;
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

  /** The entry of a key as a version with that timestamp, or null. */
  Version versionOf(byte[] key, long timestamp) {
    int index = ceiling(key);
    return index < size && compare(index, key) == 0 ? new Version(timestamp, value(index)) : null;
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
      return SortedRun.this.key(at);
    }

    @Override
    public byte[] value() {
      return SortedRun.this.value(at);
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
