// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.Optional;

/** One state of the stable store; thread-safe until it is closed. */
public interface StableSnapshot extends AutoCloseable {
  /** The newest log entry in this state. */
  OpTime flushed();

  /** The tables that are not empty, in order. */
  List<Integer> tables();

  /** The value of the key, or null. */
  byte[] get(int table, byte[] key);

  /** Whether the key may exist, decided without reading from disk: false means that it does not. */
  boolean mayHave(int table, byte[] key);

  /**
   * Like {@link #get}, without reading from disk.
   *
   * @throws WouldBlock if that is not possible
   */
  default byte[] getFromMemory(int table, byte[] key) {
    if (mayHave(table, key)) {
      throw WouldBlock.INSTANCE;
    }
    return null;
  }

  /** Iterates over a range of a table. */
  EntryCursor scan(int table, KeyRange range, boolean reverse);

  /** A forward {@link #scan} of what will not be read again soon, and so is not cached. */
  default EntryCursor scanOnce(int table, KeyRange range) {
    return scan(table, range, false);
  }

  /**
   * Like {@link #scan}, without reading from disk. It or its cursor throws {@link WouldBlock} if
   * that is not possible, or for a long value.
   */
  default EntryCursor scanFromMemory(int table, KeyRange range, boolean reverse) {
    throw WouldBlock.INSTANCE;
  }

  /** A second thread for a long scan, if this store's are worth one and one is free. */
  default Optional<PrefetchingScan.Prefetcher> prefetcher() {
    return Optional.empty();
  }

  /** Whether lookups have lately waited for longer than it takes to hand them to other threads. */
  default boolean isSlow() {
    return false;
  }

  /**
   * Begins a read on another thread, unless none is free. This state stays readable for it, also if
   * it is closed meanwhile.
   */
  default boolean tryReadBeside(Runnable read) {
    return false;
  }

  /** The longest key for which the store has memory at present; it takes longer ones too. */
  default int maxKeyLength() {
    return Integer.MAX_VALUE;
  }

  /** How much the tables in memory may take of the heap. */
  default long maxMemoryBytes() {
    return 0;
  }

  /** See {@link Snapshot#heapBytesOf}. */
  default long heapBytesOf(int table, int recordTable, long records) {
    return 0;
  }

  @Override
  void close();
}
