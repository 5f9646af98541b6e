// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Deletes the files of large dropped tables without reading them. That has to wait for the
 * snapshots that still show the tables. So does the tombstone for the rest: RocksDB would compact
 * it at once, and write all that those snapshots need again. Used by one thread at a time.
 */
final class LargeDrops {
  private static final long LARGE_BYTES = 32L << 20;

  private final RocksDB db;
  private final RocksGauges gauges;

  /** For the tables that wait, the sequence number from which on no snapshot reads them. */
  private final Map<List<Integer>, Long> unreadFrom = new HashMap<>();

  LargeDrops(RocksDB db, RocksGauges gauges) {
    this.db = db;
    this.gauges = gauges;
  }

  /** See {@link io.tapdb.engine.store.StableStore#prepareDrop}. */
  boolean prepare(List<Integer> tables) throws IOException {
    if (tables.isEmpty()
        || (!unreadFrom.containsKey(tables) && gauges.sizeOf(tables) < LARGE_BYTES)) {
      return true;
    }
    try {
      if (unreadFrom.computeIfAbsent(tables, first -> db.getLatestSequenceNumber())
          > Garbage.oldestRead(db)) {
        return false;
      }
      db.deleteFilesInRanges(
          null,
          tables.stream()
              .flatMap(table -> Stream.of(RocksKeys.first(table), RocksKeys.first(table + 1)))
              .toList(),
          false);
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    }
    unreadFrom.remove(tables);
    return true;
  }
}
