// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/**
 * The memory of a cache: numbered pieces of one size, so that it never fragments.
 *
 * <p>It grows in slabs as frames are needed, and never gives one back. So a reader whose page is
 * evicted meanwhile reads wrong bytes, but never a wrong address. Thread-safe.
 */
final class Frames {
  static final int BYTES = 4096;

  /** The thread that adds a slab waits while the system clears it. */
  private static final int DIRECT_SLAB_SHIFT = 9;

  private static final int HEAP_SLAB_SHIFT = 4;

  /** What the slabs of all caches in this JVM take of its direct memory. */
  static final LongAdder DIRECT_BYTES = new LongAdder();

  private final boolean direct;
  private final int slabShift;
  private final ByteBuffer[] slabs;
  private volatile int capacity;
  private volatile int used;

  /** Frames that were used before; those from {@code used + freeCount} on never were. */
  private int[] free = new int[0];

  private int freeCount;

  Frames(long bytes, boolean direct) {
    this.direct = direct;
    this.slabShift = direct ? DIRECT_SLAB_SHIFT : HEAP_SLAB_SHIFT;
    this.capacity = (int) Math.min(bytes / BYTES, Integer.MAX_VALUE);
    this.slabs = new ByteBuffer[Math.ceilDiv(capacity, 1 << slabShift)];
  }

  int capacity() {
    return capacity;
  }

  int available() {
    return capacity - used;
  }

  /** Takes so many of the available frames; null if the JVM has no memory for them. */
  synchronized int[] take(int count) {
    int end = used + Math.max(count, freeCount);
    for (int slab = (used + freeCount) >>> slabShift; (long) slab << slabShift < end; slab++) {
      if (slabs[slab] == null && !grow(slab)) {
        return null;
      }
    }
    int[] frames = new int[count];
    for (int i = 0; i < count; i++) {
      frames[i] = freeCount > 0 ? free[--freeCount] : used + i;
    }
    used += count;
    return frames;
  }

  private boolean grow(int slab) {
    int first = slab << slabShift;
    int bytes = Math.min(1 << slabShift, capacity - first) * BYTES;
    try {
      ByteBuffer memory = direct ? ByteBuffer.allocateDirect(bytes) : ByteBuffer.allocate(bytes);
      slabs[slab] = memory;
      DIRECT_BYTES.add(direct ? bytes : 0);
      return true;
    } catch (OutOfMemoryError limitOfDirectMemory) {
      capacity = first;
      return false;
    }
  }

  synchronized void giveBack(int[] frames) {
    if (freeCount + frames.length > free.length) {
      free = Arrays.copyOf(free, 2 * (freeCount + frames.length));
    }
    for (int i = frames.length - 1; i >= 0; i--) {
      free[freeCount++] = frames[i];
    }
    used -= frames.length;
  }

  ByteBuffer slab(int frame) {
    return slabs[frame >>> slabShift];
  }

  /** Where a frame begins in its slab. */
  int offset(int frame) {
    return (frame & ((1 << slabShift) - 1)) * BYTES;
  }

  /** Copies bytes from a position in a sequence of frames. */
  void read(int[] frames, int position, byte[] into, int length) {
    for (int done = 0, part; done < length; done += part) {
      int frame = frames[(position + done) / BYTES];
      int inFrame = (position + done) % BYTES;
      part = Math.min(length - done, BYTES - inFrame);
      slab(frame).get(offset(frame) + inFrame, into, done, part);
    }
  }

  /** Copies bytes to a position in a sequence of frames. */
  void write(int[] frames, int position, byte[] bytes, int from, int length) {
    for (int done = 0, part; done < length; done += part) {
      int frame = frames[(position + done) / BYTES];
      int inFrame = (position + done) % BYTES;
      part = Math.min(length - done, BYTES - inFrame);
      slab(frame).put(offset(frame) + inFrame, bytes, from + done, part);
    }
  }
}
