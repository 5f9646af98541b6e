// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.invariant.Invariant;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The memory of memtables: numbered chunks of one size, which one {@link Arena} after another uses.
 *
 * <p>It grows in slabs. The free chunk with the lowest number is taken first, so that the last
 * slabs fall idle with the load, and are freed. It has no limit of its own, because a logged write
 * cannot be refused; {@link StoreRoom} makes new writes wait. Thread-safe.
 */
public final class ChunkPool {
  static final int CHUNK_BYTES = 16 << 10;

  /** A slab is freed when it has been unused for once or twice as long. */
  static final long IDLE_MILLIS = 10_000;

  /** Outside the heap. It outlives a store, whose successor after a rollback uses it again. */
  static final ChunkPool DIRECT = new ChunkPool(true);

  /** Large enough for malloc to map it by itself, and so to return it to the system. */
  private static final int DIRECT_SLAB_BYTES = 2 << 20;

  private static final Invariant ONE_OWNER =
      new Invariant("a chunk is either free or in exactly one arena");

  private final int chunksPerSlab;
  private final IntFunction<ByteBuffer> allocator;

  /** Null where a slab has been freed. */
  private final List<ByteBuffer> slabs = new ArrayList<>();

  private final BitSet taken = new BitSet();

  /** The slabs that have got a chunk back since the last trim. */
  private final BitSet recent = new BitSet();

  /** Whether slabs come from the heap until one is freed: each failure costs a full collection. */
  private boolean exhausted;

  /** How many evicted arenas still have readers, which may look into any slab. */
  private int evicted;

  private long trimmedMillis;
  private volatile long bytes;
  private volatile long offHeapBytes;

  ChunkPool(boolean direct) {
    this(
        direct ? DIRECT_SLAB_BYTES / CHUNK_BYTES : 1,
        direct ? ByteBuffer::allocateDirect : ByteBuffer::allocate);
  }

  ChunkPool(int chunksPerSlab, IntFunction<ByteBuffer> allocator) {
    this.chunksPerSlab = chunksPerSlab;
    this.allocator = allocator;
  }

  /** The part of this JVM's direct memory that memtables have taken. */
  public static long directBytes() {
    return DIRECT.offHeapBytes();
  }

  long offHeapBytes() {
    return offHeapBytes;
  }

  /** The size of its slabs. */
  long bytes() {
    return bytes;
  }

  /** Takes a chunk, which may hold any bytes. */
  synchronized int take() {
    int chunk = taken.nextClearBit(0);
    int slab = chunk / chunksPerSlab;
    if (slab == slabs.size()) {
      slabs.add(null);
    }
    if (slabs.get(slab) == null) {
      slabs.set(slab, allocate(chunksPerSlab * CHUNK_BYTES));
      count(slabs.get(slab), 1);
    }
    taken.set(chunk);
    return chunk;
  }

  private synchronized void count(ByteBuffer slab, long sign) {
    bytes += sign * slab.capacity();
    offHeapBytes += slab.isDirect() ? sign * slab.capacity() : 0;
  }

  private ByteBuffer allocate(int size) {
    if (!exhausted) {
      try {
        return allocator.apply(size);
      } catch (OutOfMemoryError limitOfDirectMemory) {
        exhausted = true;
      }
    }
    return ByteBuffer.allocate(size);
  }

  /** The buffer that contains a chunk. */
  synchronized ByteBuffer slab(int chunk) {
    return slabs.get(chunk / chunksPerSlab);
  }

  /** Where a chunk begins in its slab. */
  int offset(int chunk) {
    return (chunk & (chunksPerSlab - 1)) * CHUNK_BYTES;
  }

  synchronized void giveBack(int[] chunks) {
    for (int chunk : chunks) {
      if (!taken.get(chunk)) {
        throw ONE_OWNER.violated("that chunk %d is freed twice", chunk);
      }
      taken.clear(chunk);
      recent.set(chunk / chunksPerSlab);
    }
  }

  /** Takes back chunks that may still be read, and frees no slab until {@link #endEviction}. */
  synchronized void evict(int[] chunks) {
    giveBack(chunks);
    evicted++;
  }

  synchronized void endEviction() {
    evicted--;
  }

  /** Frees the idle slabs, outside the lock, for which the commit lane would wait. */
  void trim(long nowMillis) {
    for (ByteBuffer slab : removeIdle(nowMillis)) {
      if (slab.isDirect()) {
        DirectBuffers.free(slab);
      }
    }
  }

  private synchronized List<ByteBuffer> removeIdle(long nowMillis) {
    List<ByteBuffer> idle = new ArrayList<>();
    if (evicted == 0 && Math.abs(nowMillis - trimmedMillis) >= IDLE_MILLIS) {
      trimmedMillis = nowMillis;
      taken.stream().forEach(chunk -> recent.set(chunk / chunksPerSlab));
      for (int slab = 0; slab < slabs.size(); slab++) {
        if (slabs.get(slab) != null && !recent.get(slab)) {
          idle.add(slabs.set(slab, null));
          count(idle.getLast(), -1);
          exhausted = false;
        }
      }
      recent.clear();
    }
    return idle;
  }
}
