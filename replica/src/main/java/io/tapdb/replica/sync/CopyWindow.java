// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides how many chunks of a copy are requested at a time: a few to keep both ends busy, and as
 * many more as arrive within the time of the fastest answer. So the window grows with the distance
 * of the source, but not with a queue at a slow disk or line.
 */
final class CopyWindow {
  static final int MIN_CHUNKS = 4;
  static final int MAX_CHUNKS = 16;

  /** Either end holds the chunks in flight, which may take this fraction of the heap. */
  private static final int HEAP_SHARE = 16;

  private final int max;
  private final Deque<Long> arrivals = new ArrayDeque<>();
  private long fastestNanos = Long.MAX_VALUE;

  CopyWindow(long heapBytes, int chunkBytes) {
    max = Math.clamp(heapBytes / HEAP_SHARE / chunkBytes, MIN_CHUNKS, MAX_CHUNKS);
  }

  /** Notes a chunk that was requested at that time. */
  void arrived(long askedNanos, long nowNanos) {
    fastestNanos = Math.min(fastestNanos, nowNanos - askedNanos);
    arrivals.add(nowNanos);
    while (!arrivals.isEmpty() && nowNanos - arrivals.peek() >= fastestNanos) {
      arrivals.remove();
    }
  }

  int chunks() {
    return Math.min(max, MIN_CHUNKS + arrivals.size());
  }
}
