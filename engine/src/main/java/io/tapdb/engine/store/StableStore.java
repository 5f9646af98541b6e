// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * The stable store under the memtables: ordered tables with the result of all log entries up to one
 * optime. It advances from one such state to the next atomically.
 */
public interface StableStore extends AutoCloseable {
  /** One entry of a flush; a null value removes the key. */
  interface Entries {
    boolean next();

    int table();

    byte[] key();

    byte[] value();
  }

  /**
   * The optime of the current state, also after a restart: it contains every entry up to this one
   * and none after it. {@link OpTime#NULL} for an empty store.
   */
  OpTime flushed();

  /** A view of the current state that later flushes do not change. */
  StableSnapshot snapshot();

  /**
   * Advances to the next state: all entries and the optime atomically, durable when the call
   * returns.
   *
   * @param sorted entries in order of table and key, each key once
   * @throws io.tapdb.oplog.DiskFullException when there is no room; the state is unchanged
   */
  void flush(Entries sorted, OpTime upTo) throws IOException;

  /**
   * Announces that the store is about to be closed, so that the remaining flushes are not delayed.
   */
  default void prepareClose() {
    // most never delay a flush
  }

  /**
   * Says that only snapshots of earlier states read these tables. It is repeated until it returns
   * true, and then {@link #dropTables} follows.
   *
   * @return false if dropping them costs much less once those snapshots are closed
   */
  default boolean prepareDrop(List<Integer> tables) throws IOException {
    return true;
  }

  /** Permanently deletes the content of these tables; earlier snapshots still see it. */
  void dropTables(List<Integer> tables) throws IOException;

  /**
   * Permanently deletes the beginning of a table, without reading or rewriting it; earlier
   * snapshots may lose it too.
   *
   * @param key the first key that stays
   */
  void dropBefore(int table, byte[] key) throws IOException;

  /** Whether {@link #dropBefore} would free much space, even if it has been called before. */
  default boolean hasFilesBefore(int table, byte[] key) {
    return false;
  }

  /**
   * A key from which on a table has about that many bytes, as {@link #sizeOf} counts them. Keys
   * that begin with the same eight bytes may not be told apart.
   */
  default byte[] keyOfLast(int table, long bytes) {
    try (StableSnapshot now = snapshot();
        EntryCursor rows = now.scan(table, KeyRange.ALL, true)) {
      long found = 0;
      while (rows.next()) {
        byte[] key = rows.key();
        found += key.length + rows.value().length;
        if (found > bytes) {
          return Arrays.copyOf(key, key.length + 1);
        }
      }
      return new byte[0];
    }
  }

  /**
   * The current state as files for another member to copy.
   *
   * @param id identifies the checkpoint, also after a restart
   * @param accepted the formats that the recipient can read, in order of preference
   * @throws DamagedFileException when that meets damage in the store
   * @throws IOException when none of them can be written here, or the disk fails
   */
  Checkpoint checkpoint(long id, List<String> accepted) throws IOException;

  /**
   * Compares one of its present files with its checksums; nothing happens if none has that name.
   *
   * @throws DamagedFileException if it is damaged or missing
   */
  default void verifyFile(String name) throws IOException {
    // a store in memory has no files
  }

  /** Whether work of its own has failed, after which it refuses changes until it is reopened. */
  default boolean needsReopening() {
    return false;
  }

  /** Whether it refuses changes until it is reopened, because it once could not open a file. */
  default boolean isStoppedByFileLimit() {
    return false;
  }

  /** The files that it needs now. */
  default List<StoreFile> files() throws IOException {
    return List.of();
  }

  /** The checkpoints that an earlier process had left open. */
  default List<Checkpoint> leftoverCheckpoints() throws IOException {
    return List.of();
  }

  /** Begins or continues a copy that is to replace this store; there is one at a time. */
  StableStoreImport beginImport() throws IOException;

  /**
   * Approximate room for more keys and values, in bytes. When little is left, only deletes should
   * be flushed, which need some room themselves.
   */
  default long roomBytes() {
    return Long.MAX_VALUE;
  }

  /** Approximate size of the tables in bytes, on disk or off the heap. */
  long sizeOf(List<Integer> tables);

  /** About how many of these bytes belong to deleted entries. */
  default long deletedBytes(List<Integer> tables) {
    return 0;
  }

  /** Begins to rewrite these tables without the entries that no snapshot sees any more. */
  default Compaction compact(List<Integer> tables) {
    return Compaction.NEEDLESS;
  }

  /** What its tables take of the heap. */
  default Footprint onHeap() {
    return Footprint.NONE;
  }

  /** What it takes outside the heap. */
  default Footprint offHeap() {
    return Footprint.NONE;
  }

  /** Statistics of the store for {@code serverStatus}, by name. */
  java.util.Map<String, Long> statistics();

  @Override
  void close();
}
