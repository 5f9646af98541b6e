// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides whether a query that fetches scattered documents reads their whole pages. A page costs as
 * much as several single reads, and saves up to 64, unless a flush removes it first. So each page
 * that is lost in that way has to be paid for by single reads before others are read ahead, and a
 * collection that keeps changing costs at most about twice what it would without. Thread-safe.
 */
final class ReadAhead {
  /** Single reads for each lost page. */
  static final int PRICE = 8;

  /** A smaller collection is soon cached one record at a time. */
  static final int MIN_RECORDS = 4096;

  /** What a key is taken to need in a page: twice as much as a number does. */
  static final int KEY_BYTES = 64;

  private static final long MAX_DEBT = 1 << 18;

  private final AtomicLong debt = new AtomicLong();

  /** Notes that a flush has removed pages from the cache. */
  void lost(int pages) {
    debt.updateAndGet(reads -> Math.min(MAX_DEBT, Math.max(0, reads) + (long) PRICE * pages));
  }

  /** Called for a miss; if false, the caller reads a single value. */
  boolean pays(CollectionTotals collection, RecordCache cache) {
    return pays(collection.records(), collection.bytes(), cache);
  }

  /** The same for the keys of one index, without the records. */
  boolean paysForKeys(CollectionTotals collection, RecordCache cache) {
    return pays(collection.records(), collection.records() * KEY_BYTES, cache);
  }

  private boolean pays(long records, long bytes, RecordCache cache) {
    return records >= MIN_RECORDS
        && bytes <= cache.maxBytes()
        && cache.hasRoom()
        && (debt.get() <= 0 || debt.getAndDecrement() <= 0);
  }
}
