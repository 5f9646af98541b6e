// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.invariant.Invariant;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/**
 * The memory of a cache: numbered pieces of one size, so that it never fragments.
 *
 * <p>It grows in slabs as frames are needed. When it shrinks, slabs give their memory back to the
 * system, but keep their addresses. So a reader whose page is evicted meanwhile reads wrong bytes,
 * but never a wrong address. Thread-safe.
 */
final class Frames {
  static final int BYTES = 4096;

  private static final Invariant ONE_OWNER =
      new Invariant("a frame is either free or in exactly one page");

  /** The thread that adds a slab waits while the system clears it. */
  private static final int DIRECT_SLAB_SHIFT = 9;

  private static final int HEAP_SLAB_SHIFT = 4;

  /** What the slabs of all caches in this JVM take of its direct memory. */
  static final LongAdder DIRECT_BYTES = new LongAdder();

  final boolean direct;
  private final int slabShift;
  private final ByteBuffer[] slabs;
  private int maxCapacity;

  /** Frames from this number on are retired: they count neither as used nor as free. */
  private volatile int capacity;

  private volatile int used;

  /** Frames that were used before; those from {@code used + freeCount} on never were. */
  private int[] free = new int[0];

  private int freeCount;

  /** The frames that have been taken and not given back. */
  private final BitSet allocated = new BitSet();

  Frames(long bytes, boolean direct) {
    this.direct = direct;
    this.slabShift = direct ? DIRECT_SLAB_SHIFT : HEAP_SLAB_SHIFT;
    this.capacity = (int) Math.min(bytes / BYTES, Integer.MAX_VALUE);
    this.maxCapacity = capacity;
    this.slabs = new ByteBuffer[Math.ceilDiv(capacity, 1 << slabShift)];
  }

  int capacity() {
    return capacity;
  }

  int used() {
    return used;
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
      mark(allocated, frames[i], "is allocated twice");
    }
    used += count;
    return frames;
  }

  private boolean grow(int slab) {
    int first = slab << slabShift;
    int bytes = Math.min(1 << slabShift, maxCapacity - first) * BYTES;
    try {
      ByteBuffer memory = direct ? ByteBuffer.allocateDirect(bytes) : ByteBuffer.allocate(bytes);
      slabs[slab] = memory;
      DIRECT_BYTES.add(direct ? bytes : 0);
      return true;
    } catch (OutOfMemoryError limitOfDirectMemory) {
      capacity = first;
      maxCapacity = first;
      return false;
    }
  }

  synchronized void giveBack(int[] frames) {
    if (freeCount + frames.length > free.length) {
      free = Arrays.copyOf(free, 2 * (freeCount + frames.length));
    }
    for (int i = frames.length - 1; i >= 0; i--) {
      if (!allocated.get(frames[i])) {
        throw ONE_OWNER.violated("that frame %d is freed twice", frames[i]);
      }
      allocated.clear(frames[i]);
      if (frames[i] < capacity) {
        free[freeCount++] = frames[i];
        used--;
      }
    }
  }

  /**
   * Sets the capacity, to at most the initial one. Pages have to give back the frames that this
   * retires before the next call.
   */
  synchronized void resize(long bytes) {
    checkNoneRetiredInUse();
    int end = Math.clamp(bytes / BYTES, 0, maxCapacity);
    if (end < used + freeCount) {
      free = Arrays.stream(free, 0, freeCount).filter(frame -> frame < end).toArray();
      freeCount = free.length;
      used = end - freeCount;
    }
    capacity = end;
  }

  boolean isAnyRetired(int[] frames) {
    for (int frame : frames) {
      if (frame >= capacity) {
        return true;
      }
    }
    return false;
  }

  synchronized boolean hasRetiredInUse() {
    return allocated.length() > capacity;
  }

  private synchronized void checkNoneRetiredInUse() {
    if (hasRetiredInUse()) {
      throw ONE_OWNER.violated("that frame %d is retired but in a page", allocated.length() - 1);
    }
  }

  /** The slabs that have only retired frames; nobody writes to them until the capacity grows. */
  synchronized List<ByteBuffer> retiredSlabs() {
    checkNoneRetiredInUse();
    return Arrays.stream(slabs, Math.ceilDiv(capacity, 1 << slabShift), slabs.length)
        .filter(Objects::nonNull)
        .toList();
  }

  /** The buffer that contains a frame. Every access to a frame begins here. */
  ByteBuffer slab(int frame) {
    OptimisticReads.onFrameAccess();
    return slabs[frame >>> slabShift];
  }

  /** Where a frame begins in its slab. */
  int offset(int frame) {
    return (frame & ((1 << slabShift) - 1)) * BYTES;
  }

  /** Copies bytes from a position in a sequence of frames. */
  void read(int[] frames, int position, byte[] into, int at, int length) {
    for (int done = 0, part; done < length; done += part) {
      int frame = frames[(position + done) / BYTES];
      int inFrame = (position + done) % BYTES;
      part = Math.min(length - done, BYTES - inFrame);
      slab(frame).get(offset(frame) + inFrame, into, at + done, part);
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

  /** Checks that the frames of all cached pages and the free list add up. */
  synchronized void checkInvariants(List<Page> pages) {
    BitSet seen = new BitSet();
    for (Page page : pages) {
      for (int frame : page.frames) {
        mark(seen, frame, "is in two pages");
      }
    }
    if (!seen.equals(allocated) || seen.cardinality() != used) {
      throw ONE_OWNER.violated(
          "%d frames in pages, %d allocated, %d counted",
          seen.cardinality(), allocated.cardinality(), used);
    }
    for (int i = 0; i < freeCount; i++) {
      mark(seen, free[i], "is in the free list and elsewhere");
    }
    if (seen.length() != used + freeCount || seen.length() > capacity) {
      throw ONE_OWNER.violated(
          "%d used and %d free among the first %d of %d frames",
          used, freeCount, seen.length(), capacity);
    }
  }

  private static void mark(BitSet marked, int frame, String ifMarked) {
    if (marked.get(frame)) {
      throw ONE_OWNER.violated("that frame %d %s", frame, ifMarked);
    }
    marked.set(frame);
  }
}
