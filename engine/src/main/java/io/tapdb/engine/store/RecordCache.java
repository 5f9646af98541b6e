// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Frequently read values of the stable store, by key: records, pages of records, and entries of
 * {@code _id} indexes. {@link KeyPages} share its memory.
 *
 * <p>A cached value records the flush at which it was read, and is valid until a flush changes its
 * key. The store keeps the cache coherent by the order of steps described in {@link VersionStore};
 * a cache must make each of its methods atomic for one key. Thread-safe.
 */
public interface RecordCache {
  /**
   * A value of the stable store.
   *
   * @param flush the number of the flush after which it was read or written
   */
  record Cached(byte[] value, long flush) {}

  /** Something that is looked up elsewhere, but takes the cache's memory and is evicted by it. */
  interface Guest {
    int heapBytes();

    /** The same for an earlier guest with the same content, so that its use is remembered. */
    int popularityHash();

    /** Makes it unreachable; on any thread, and must not call the cache. */
    void evicted();
  }

  /** A cache that stores nothing. */
  RecordCache NONE =
      new RecordCache() {
        @Override
        public Cached get(int table, byte[] key) {
          return null;
        }

        @Override
        public void fill(int table, byte[] key, Cached value, BooleanSupplier stillCurrent) {}

        @Override
        public void replace(int table, byte[] key, Cached value) {}

        @Override
        public void remove(int table, byte[] key) {}
      };

  /** The cached value of the key, or null. */
  Cached get(int table, byte[] key);

  /** Counts a read that the cache has answered, or not, for its statistics. */
  default void count(boolean hit) {}

  /** False once it has had to evict something. */
  default boolean hasRoom() {
    return true;
  }

  /** Whether a value should be filled that the stable store has answered from its own memory. */
  default boolean wantsCheapValue() {
    return true;
  }

  /** Notes that a key was not cached, and tells whether that happened recently before. */
  default boolean missesAgain(int table, byte[] key) {
    return true;
  }

  /** Caches a value that was just read, if it is still current once the key is locked. */
  void fill(int table, byte[] key, Cached value, BooleanSupplier stillCurrent);

  /** How many bytes it may hold at the moment. */
  default long maxBytes() {
    return Long.MAX_VALUE;
  }

  /** What it holds, and the most that it may hold when nothing else needs the room. */
  default Footprint footprint() {
    return Footprint.NONE;
  }

  /** Lowers {@link #maxBytes} to that, or raises it, at most to where it began. One at a time. */
  default void limitTo(long bytes) {}

  /** False if no value of the table has been filled, or is being filled. */
  default boolean mayHold(int table) {
    return true;
  }

  /** Replaces a cached value; does nothing if the key is not cached. */
  void replace(int table, byte[] key, Cached value);

  void remove(int table, byte[] key);

  default void admit(Guest guest) {
    guest.evicted();
  }

  /** Notes that a guest is used. */
  default void touch(Guest guest) {}

  /** Gives back the memory of a guest that is no longer reachable. */
  default void release(Guest guest) {}

  /** Statistics of the cache for {@code serverStatus}, by name. */
  default Map<String, Long> statistics() {
    return Map.of();
  }
}
