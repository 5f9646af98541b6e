// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Slows down flushes while the store has more new files than it can compact, since every read
 * searches each of them. RocksDB itself throttles only writes through its own memtable.
 */
final class FlushThrottle {
  /** Up to this many new files no flush waits; compaction begins at eight. */
  private static final int FEW_FILES = 20;

  private static final long MILLIS_PER_FILE = 50;

  /** Writes that wait for memory must not wait forever if nothing is compacted. */
  private static final long MAX_MILLIS = 2000;

  private static final long STEP_MILLIS = 10;

  /** Waits for so many milliseconds. */
  interface Pause {
    void millis(long count) throws InterruptedException;
  }

  private final LongSupplier newFiles;
  private final Pause pause;
  private volatile boolean ended;

  FlushThrottle(LongSupplier newFiles) {
    this(newFiles, TimeUnit.MILLISECONDS::sleep);
  }

  FlushThrottle(LongSupplier newFiles, Pause pause) {
    this.newFiles = newFiles;
    this.pause = pause;
  }

  /** Waits until a flush may proceed: the more files, the longer, at most two seconds. */
  void await() {
    try {
      long waited = 0;
      while (!ended && waited < millisFor(newFiles.getAsLong())) {
        pause.millis(STEP_MILLIS);
        waited += STEP_MILLIS;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends the throttling, including that of a flush waiting now. */
  void end() {
    ended = true;
  }

  private static long millisFor(long files) {
    return Math.clamp((files - FEW_FILES) * MILLIS_PER_FILE, 0, MAX_MILLIS);
  }
}
