// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.invariant.Invariant;
import io.tapdb.invariant.io.LargeBuffers;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The memory of one memtable, which is allocated piece by piece and released all at once.
 *
 * <p>An address counts words of eight bytes. A table maps addresses to chunks of a {@link
 * ChunkPool}, like a page table, so an allocation may have any length and no word straddles two
 * chunks.
 *
 * <p>A writer fills what it has allocated, and then stores its address with {@link #setRelease}. A
 * reader gets the address with {@link #getAcquire}.
 *
 * <p>An arena can be {@linkplain #evict evicted} under its readers, which take no lock. A reader
 * may then get a few words of another arena before its next access throws {@link Evicted}. So it
 * has to discard its result, or an index out of bounds, if {@link #isEvicted} holds afterwards.
 */
final class Arena {
  /** The address of nothing. */
  static final int NONE = 0;

  static final int CHUNK_WORDS = ChunkPool.CHUNK_BYTES / Long.BYTES;

  private static final int CHUNK_SHIFT = Integer.numberOfTrailingZeros(CHUNK_WORDS);
  private static final int FIRST_CHUNKS = 4;
  private static final byte[] ZEROS = new byte[ChunkPool.CHUNK_BYTES];
  private static final Invariant NO_USE_AFTER_RELEASE =
      new Invariant("a memtable is not used after its release");

  /** The chunks in the order of their addresses. The first place is empty, for {@link #NONE}. */
  private record Table(ByteBuffer[] slabs, int[] chunks) {}

  /** Ends a read of an arena that has been evicted. */
  static final class Evicted extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Evicted() {
      super("the arena has been evicted", null, false, false);
    }
  }

  private final ChunkPool pool;

  /** Null after the eviction or the release. */
  private volatile Table table = new Table(new ByteBuffer[FIRST_CHUNKS], new int[FIRST_CHUNKS]);

  private volatile int length = 1;
  private volatile boolean evicted;
  private volatile boolean released;

  /** The words that {@link #allocate} has left. */
  private int next;

  private int limit;

  Arena(ChunkPool pool) {
    this.pool = pool;
  }

  /** How many words so many bytes take. */
  static int words(int bytes) {
    return (bytes + Long.BYTES - 1) >>> 3;
  }

  /** The size of its chunks. */
  long bytes() {
    return (length - 1L) * ChunkPool.CHUNK_BYTES;
  }

  /** Allocates words, which may hold anything; commit lane only. */
  int allocate(int words) {
    if (words > limit - next) {
      refill(words);
    }
    next += words;
    return next - words;
  }

  /** Like {@link #allocate}, for a few words that are to be read from their {@link #slab}. */
  int allocateInOneChunk(int words) {
    if (words > limit - next) {
      next = limit;
    }
    return allocate(words);
  }

  /** Like {@link #allocate}, for words that are zero. */
  int allocateZeroed(int words) {
    int address = allocate(words);
    for (int done = 0; done < words; done += CHUNK_WORDS) {
      write(address + done, ZEROS, 0, Math.min(words - done, CHUNK_WORDS) * Long.BYTES);
    }
    return address;
  }

  private synchronized void refill(int words) {
    int end = length * CHUNK_WORDS;
    if (limit != end) {
      next = end;
    }
    allocateChunks(words - (end - next));
    limit = length * CHUNK_WORDS;
  }

  /** Allocates words in chunks of their own; any thread may. */
  synchronized int allocateChunks(int words) {
    Table now = table();
    int first = length;
    int end = Math.addExact(first * CHUNK_WORDS, words + CHUNK_WORDS - 1) / CHUNK_WORDS;
    if (end > now.chunks.length) {
      now = new Table(Arrays.copyOf(now.slabs, 2 * end), Arrays.copyOf(now.chunks, 2 * end));
    }
    for (int i = first; i < end; i++) {
      now.chunks[i] = pool.take();
      now.slabs[i] = pool.slab(now.chunks[i]);
    }
    table = now;
    length = end;
    return first * CHUNK_WORDS;
  }

  /** Gives all chunks back, after the last reader. */
  synchronized void release() {
    if (evicted && !released) {
      pool.endEviction();
    } else {
      pool.giveBack(removeChunks());
    }
    released = true;
  }

  /** Gives all chunks back while there are readers, but no writers. It has still to be released. */
  synchronized void evict() {
    evicted = true;
    pool.evict(removeChunks());
  }

  private int[] removeChunks() {
    int[] chunks = Arrays.copyOfRange(table().chunks, 1, length);
    table = null;
    return chunks;
  }

  /** If not, everything that this thread has read so far was of this arena. */
  boolean isEvicted() {
    VarHandle.acquireFence();
    return evicted;
  }

  private Table table() {
    Table now = table;
    if (now == null) {
      throw gone();
    }
    return now;
  }

  private Evicted gone() {
    if (released || !evicted) {
      throw NO_USE_AFTER_RELEASE.violated("an access to a released arena of %d bytes", bytes());
    }
    return new Evicted();
  }

  /** The buffer that contains a word. */
  ByteBuffer slab(int address) {
    return table().slabs[address >>> CHUNK_SHIFT];
  }

  /** Where a word is in its slab. */
  int offset(int address) {
    return pool.offset(table().chunks[address >>> CHUNK_SHIFT])
        + (address & (CHUNK_WORDS - 1)) * Long.BYTES;
  }

  /** A word, with its first byte as the most significant. */
  long getLong(int address) {
    return slab(address).getLong(offset(address));
  }

  void setLong(int address, long value) {
    slab(address).putLong(offset(address), value);
  }

  /** An element of the array of ints at an address. */
  int getInt(int address, int index) {
    int word = address + (index >>> 1);
    return slab(word).getInt(offset(word) + (index & 1) * Integer.BYTES);
  }

  void setInt(int address, int index, int value) {
    int word = address + (index >>> 1);
    slab(word).putInt(offset(word) + (index & 1) * Integer.BYTES, value);
  }

  /** An aligned int and a fence, since a buffer on the heap has no atomic access modes. */
  int getAcquire(int address, int index) {
    int value = getInt(address, index);
    VarHandle.acquireFence();
    return value;
  }

  void setRelease(int address, int index, int value) {
    VarHandle.releaseFence();
    setInt(address, index, value);
  }

  /** A copy of so many bytes. */
  byte[] read(int address, int count) {
    // the count may be a word of another arena
    if (isEvicted()) {
      throw gone();
    }
    byte[] bytes = LargeBuffers.allocate(count);
    for (int done = 0, part; done < count; done += part) {
      int word = address + done / Long.BYTES;
      part = Math.min(count - done, restOfChunk(word));
      slab(word).get(offset(word), bytes, done, part);
    }
    return bytes;
  }

  void write(int address, byte[] bytes, int from, int count) {
    for (int done = 0, part; done < count; done += part) {
      int word = address + done / Long.BYTES;
      part = Math.min(count - done, restOfChunk(word));
      slab(word).put(offset(word), bytes, from + done, part);
    }
  }

  private static int restOfChunk(int address) {
    return (CHUNK_WORDS - (address & (CHUNK_WORDS - 1))) * Long.BYTES;
  }
}
