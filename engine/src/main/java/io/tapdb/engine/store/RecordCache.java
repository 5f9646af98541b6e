// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Map;

/**
 * Keeps parts of the stable store's tables in memory, ready to be read. Thread-safe.
 *
 * <p>The cache follows the newest state of the stable store, by the order of steps that {@link
 * StoreMaintenance} describes. Each cached part has the timestamp of the state that it shows.
 */
public interface RecordCache {

  /** One reader's state of the stable store, which answers what the cache cannot. */
  interface Source {
    /** The timestamp of the newest entry in this state. */
    long timestamp();

    /** Whether the store still has this state, so that what is read from it may be cached. */
    boolean isNewest();

    /** Whether the reader must not wait for a disk. */
    boolean isMemoryOnly();

    /** The size of a collection by its table of records; {@code NONE} for any other table. */
    CollectionTotals totals(int table);

    /** The value of the key, or null. */
    byte[] read(int table, byte[] key);

    /** Iterates over a range of a table. */
    EntryCursor read(int table, KeyRange range, boolean reverse);
  }

  /** A cache that stores nothing. */
  RecordCache NONE = new RecordCache() {};

  /**
   * The value of a key, or null.
   *
   * @param upTo the answer may be that of any state from the source's up to this timestamp
   */
  default byte[] get(Source source, int table, byte[] key, long upTo) {
    return source.read(table, key);
  }

  /** Whether {@link #get} would now answer without its source. */
  default boolean has(int table, byte[] key, long upTo) {
    return false;
  }

  /** Iterates over a range of a table, with the same freedom as {@link #get}. */
  default EntryCursor scan(Source source, int table, KeyRange range, boolean reverse, long upTo) {
    return source.read(table, range, reverse);
  }

  /** Its columns; null if it keeps none. */
  default ColumnCache columns() {
    return null;
  }

  /** Whether anything of a table is cached; waits for readers that are adding something. */
  default boolean holds(int table) {
    return false;
  }

  /**
   * Applies a flush to what is cached of a table, while no source is the newest.
   *
   * @param changes new values, removals and {@link RecordPatch}es
   * @param timestamp that of the new state
   */
  default void refresh(int table, EntryCursor changes, long timestamp) {}

  /** Whether it lies outside the heap; the memtables of its store then do too. */
  default boolean isOffHeap() {
    return false;
  }

  /** Forgets a table. */
  default void drop(int table) {}

  /** Forgets everything. */
  default void clear() {}

  /** What the cached data take, and the most that they may take. */
  default Footprint footprint() {
    return Footprint.NONE;
  }

  /** What the means to find those data take of the heap. */
  default Footprint directoryFootprint() {
    return Footprint.NONE;
  }

  /** Statistics of the cache for {@code serverStatus}, by name. */
  default Map<String, Long> statistics() {
    return Map.of();
  }
}
