// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Operation;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets the indexer and all queries analyse large records one at a time. That can take many times
 * their size of the heap, which no account knows of before it is over. Thread-safe.
 */
final class LargeRecords {
  private static final long LARGE_BYTES = 2 << 20;

  private final ReentrantLock turn = new ReentrantLock(true);

  /** The indexing of records. */
  interface Indexing<T> {
    T run() throws IOException;
  }

  /** Runs it for records of that size, after waiting for its turn if they are large. */
  <T> T index(long bytes, Operation operation, Indexing<T> indexing) throws IOException {
    if (bytes <= LARGE_BYTES) {
      return indexing.run();
    }
    Locks.take(turn, operation);
    try {
      return indexing.run();
    } finally {
      Locks.release(turn);
    }
  }
}
