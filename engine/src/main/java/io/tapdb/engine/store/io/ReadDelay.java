// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/**
 * Imitates a slow disk, for tests: a thread waits for each block that it has read from a file, be
 * it one of data, of an index or of a filter.
 *
 * @param micros for each block; mostly 0
 */
record ReadDelay(RocksDB db, LongSupplier micros) {
  /** Comes before a call of RocksDB, and returns what {@link #end} needs. */
  boolean begin() {
    boolean delays = micros.getAsLong() > 0;
    if (delays) {
      db.setPerfLevel(PerfLevel.ENABLE_COUNT);
      db.getPerfContext().reset();
    }
    return delays;
  }

  void end(boolean delays) {
    if (delays) {
      long blocks = db.getPerfContext().getBlockReadCount();
      long until = System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(blocks * micros.getAsLong());
      for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
    }
  }
}
