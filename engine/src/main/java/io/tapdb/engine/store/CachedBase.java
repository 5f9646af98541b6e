// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;

/**
 * The stable store of one view, read through the cache. The cache holds single values, {@link
 * RecordPage}s for readers of neighbouring records, and {@link KeyPages} of indexes. Used by one
 * thread at a time.
 */
final class CachedBase {
  /** After so many misses in a row in one page, the reader probably wants the rest of it too. */
  private static final int MISSES_FOR_PAGE = 3;

  /**
   * A reader that must not wait takes only so many values from the store: each costs several
   * microseconds.
   */
  private static final int MAX_WITHOUT_WAITING = 128;

  /** The same for pages, of which each costs as much as several values. */
  static final int MAX_PAGES_WITHOUT_WAITING = 8;

  /** Of a collection so many times the size of the store's cache, few blocks are read twice. */
  private static final int UNCACHED_FACTOR = 4;

  private final VersionStore store;
  private final View view;
  private final KeyPageReads keyPages;
  private int readWithoutWaiting;
  private int pagesWithoutWaiting;
  private int scatteredMisses;

  /** The page of the last record that was not cached by itself, and its misses in a row. */
  private int pageTable;

  private long pageNumber = -1;
  private int misses;

  /** That page, if it has been found or read. */
  private RecordPage page;

  /** Of the table in which a key was missing last, or null. */
  private TableEnd end;

  /** Of the time series collection that was read last. */
  private SeriesRecords measurements;

  CachedBase(VersionStore store, View view) {
    this.store = store;
    this.view = view;
    this.keyPages = new KeyPageReads(store, view);
  }

  /** Brings the cache up to date with a flush, while readers still find its keys in the layer. */
  static void refresh(VersionStore store, SealedLayer flushed, long flush) {
    RecordCache cache = store.cache();
    for (int table : flushed.tables()) {
      int keyPages = store.keyPages().refresh(table, flushed);
      store.keysAhead().lost(keyPages);
      if (Tables.kind(table) == Tables.POINT) {
        store.readAhead().lost(keyPages);
      }
      if (isCacheable(table) && (cache.mayHold(table) || cache.mayHold(pagesOf(table)))) {
        try (EntryCursor entries =
            flushed.layer().cursor(table, KeyRange.ALL, false, flushed.last().timestamp())) {
          store.readAhead().lost(refresh(cache, table, entries, flush));
        }
      }
    }
  }

  /** Returns the number of pages that it has removed. */
  private static int refresh(RecordCache cache, int table, EntryCursor entries, long flush) {
    int pages = 0;
    long removed = -1;
    while (entries.next()) {
      byte[] key = entries.key();
      byte[] value = entries.value();
      if (RecordPatch.isPatch(table, value)) {
        RecordCache.Cached before = cache.get(table, key);
        value = before == null ? null : RecordPatch.apply(value, before.value());
      }
      if (value == null) {
        cache.remove(table, key);
      } else {
        cache.replace(table, key, new RecordCache.Cached(value, flush));
      }
      if (hasPages(table) && RecordPage.numberOf(Tables.recordId(key)) != removed) {
        removed = RecordPage.numberOf(Tables.recordId(key));
        pages += cache.get(pagesOf(table), Tables.recordKey(removed)) == null ? 0 : 1;
        cache.remove(pagesOf(table), Tables.recordKey(removed));
      }
    }
    return pages;
  }

  private static boolean isCacheable(int table) {
    return Tables.kind(table) != Tables.RANGE
        && !Tables.isInMemory(table)
        && !Tables.isSeriesRecords(table);
  }

  private static boolean hasPages(int table) {
    return Tables.kind(table) == Tables.RECORDS && isCacheable(table);
  }

  private static boolean hasKeyPages(int table) {
    return Tables.kind(table) != Tables.RECORDS
        && !Tables.isInMemory(table)
        && !Tables.isSeriesOrder(table);
  }

  /** Pages are cached under an id that no table has. */
  private static int pagesOf(int table) {
    return ~table;
  }

  /** The value of the key, or null; see {@link Snapshot#memoryOnly}. */
  byte[] get(int table, byte[] key, boolean memoryOnly) {
    if (!isCacheable(table)) {
      return Tables.isSeriesRecords(table)
          ? measurement(table, Tables.recordId(key), memoryOnly)
          : read(table, key, memoryOnly);
    }
    if (end != null && end.isBeyond(table, key)) {
      return null;
    }
    byte[] cached = valid(store.cache().get(table, key));
    store.cache().count(cached != null);
    byte[] value = cached != null ? cached : read(table, key, memoryOnly);
    if (value == null && !memoryOnly) {
      end = end == null ? new TableEnd(view.base()) : end;
      end.missed(table);
    }
    return value;
  }

  /**
   * The same for the index on {@code _id} of a collection, if more keys will follow or the
   * collection {@link #isLarge is large}.
   */
  byte[] idEntry(int table, byte[] key, int recordTable, boolean memoryOnly) {
    if (!isCacheable(table)) {
      return get(table, key, memoryOnly);
    }
    KeyPages.Page keys = keyPages.cached(table, key);
    byte[] cached = keys == null ? valid(store.cache().get(table, key)) : keys.entries().get(key);
    store.cache().count(keys != null || cached != null);
    if (keys != null || cached != null) {
      return cached;
    }
    if (isLarge(recordTable)) {
      keys = keyPages.around(table, key, recordTable, memoryOnly);
    } else if (!memoryOnly && readsAhead(recordTable)) {
      keys = keyPages.from(table, key);
    }
    return keys == null ? read(table, key, memoryOnly) : keys.entries().get(key);
  }

  /** Prepares a scan of an index of a collection that begins at this key. */
  void prepareSeek(int table, byte[] key, int recordTable, boolean memoryOnly) {
    if (hasKeyPages(table) && isLarge(recordTable) && keyPages.cached(table, key) == null) {
      keyPages.around(table, key, recordTable, memoryOnly);
    }
  }

  private boolean readsAhead(int recordTable) {
    return ++scatteredMisses >= MISSES_FOR_PAGE
        && store.readAhead().pays(store.published(recordTable), store.cache());
  }

  /** The value of a record, or null. */
  byte[] record(int table, long recordId, boolean memoryOnly) {
    long number = RecordPage.numberOf(recordId);
    boolean samePage = number == pageNumber && table == pageTable;
    if (samePage && page != null) {
      store.cache().count(true);
      return page.get(recordId);
    }
    byte[] key = Tables.recordKey(recordId);
    if (!hasPages(table)) {
      return get(table, key, memoryOnly);
    }
    byte[] cached = valid(store.cache().get(table, key));
    if (cached != null) {
      store.cache().count(true);
      return cached;
    }
    if (!samePage) {
      pageTable = table;
      pageNumber = number;
      misses = 0;
      page = cachedPage(table, number);
    }
    store.cache().count(page != null);
    misses++;
    if (page == null && (misses == MISSES_FOR_PAGE || (misses == 1 && readsAhead(table)))) {
      page = readPage(table, number, memoryOnly);
      cache(table, number, page);
    }
    return page != null ? page.get(recordId) : readRecord(table, key, memoryOnly);
  }

  /**
   * Most records of a large collection would leave the caches before they are read again, so only a
   * second miss fills them. That also brings back the store's index and filter blocks.
   */
  private byte[] readRecord(int table, byte[] key, boolean memoryOnly) {
    if (!isLarge(table)) {
      return read(table, key, memoryOnly);
    }
    if (memoryOnly) {
      throw WouldBlock.INSTANCE;
    }
    return store.cache().missesAgain(table, key)
        ? read(table, key, false)
        : view.base().getOnce(table, key);
  }

  /** Whether a collection is far larger than the cache of the stable store. */
  boolean isLarge(int recordTable) {
    return store.published(recordTable).bytes() / UNCACHED_FACTOR > view.base().cacheBytes();
  }

  private byte[] measurement(int table, long recordId, boolean memoryOnly) {
    if (memoryOnly) {
      throw WouldBlock.INSTANCE;
    }
    if (measurements == null || measurements.table() != table) {
      measurements = new SeriesRecords(view.base(), table);
    }
    return measurements.get(recordId);
  }

  private byte[] read(int table, byte[] key, boolean memoryOnly) {
    boolean mayWait = !memoryOnly || Tables.isInMemory(table);
    byte[] value = mayWait ? view.base().get(table, key) : view.base().getFromMemory(table, key);
    if (value != null && !mayWait && ++readWithoutWaiting > MAX_WITHOUT_WAITING) {
      throw WouldBlock.INSTANCE;
    }
    if (value != null && isCacheable(table) && (mayWait || store.cache().wantsCheapValue())) {
      fill(table, key, value);
    }
    return value;
  }

  private boolean hasSmallRecords(int table) {
    CollectionTotals totals = store.published(table);
    return totals.bytes() <= totals.records() * RecordPage.MAX_RECORD_BYTES;
  }

  /** Null if its records are too large or too few, or if the reader cannot afford it. */
  private RecordPage readPage(int table, long number, boolean memoryOnly) {
    if (!hasSmallRecords(table) || (memoryOnly && !affordsPage())) {
      return null;
    }
    RecordPage.Builder builder = new RecordPage.Builder();
    KeyRange ids =
        new KeyRange(
            Tables.recordKey(RecordPage.firstOf(number)),
            Tables.recordKey(RecordPage.firstOf(number + 1)));
    try (EntryCursor records =
        memoryOnly ? view.base().scanFromMemory(table, ids, false) : stored(table, ids, true)) {
      while (records.next()) {
        if (!builder.add(Tables.recordId(records.key()), records.value())) {
          return null;
        }
      }
    } catch (WouldBlock partlyOnDisk) {
      return null;
    }
    return builder.build();
  }

  private boolean affordsPage() {
    return store.cache().hasRoom() && ++pagesWithoutWaiting <= MAX_PAGES_WITHOUT_WAITING;
  }

  /**
   * Iterates over a range of a table.
   *
   * @param caches whether the keys of an index that it reads are to be cached, or the records if
   *     the whole table fits
   */
  EntryCursor scan(int table, KeyRange range, boolean reverse, boolean caches) {
    if (Tables.isSeriesRecords(table)) {
      return new SeriesRecords(view.base(), table).scan(range, reverse);
    }
    if (caches && hasKeyPages(table)) {
      return new KeyPagedScan(store, view, table, range, reverse, false);
    }
    return hasPages(table) && !reverse && isOfRecord(range.low()) && isOfRecord(range.high())
        ? new PagedScan(this, table, range, caches && fits(table))
        : view.base().scan(table, range, reverse);
  }

  /** The same for an index, without reading from disk. */
  EntryCursor scanFromMemory(int table, KeyRange range, boolean reverse) {
    return hasKeyPages(table)
        ? new KeyPagedScan(store, view, table, range, reverse, true)
        : view.base().scanFromMemory(table, range, reverse);
  }

  private static boolean isOfRecord(byte[] bound) {
    return bound == null || bound.length == Long.BYTES;
  }

  private boolean fits(int table) {
    return store.published(table).bytes() <= store.cache().maxBytes();
  }

  /**
   * A forward scan of records that bypasses the cache. The stable store need not cache them either
   * if they become pages, or are too many to be still there for the next scan.
   */
  EntryCursor stored(int table, KeyRange range, boolean forPages) {
    boolean tooMany = store.published(table).bytes() > view.base().cacheBytes();
    return tooMany || (forPages && hasSmallRecords(table))
        ? view.base().scanOnce(table, range)
        : view.base().scan(table, range, false);
  }

  /** Null if it is not cached. */
  RecordPage cachedPage(int table, long number) {
    byte[] bytes = valid(store.cache().get(pagesOf(table), Tables.recordKey(number)));
    return bytes == null ? null : new RecordPage(bytes);
  }

  /** Caches a page that was read from this view, unless it is null. */
  void cache(int table, long number, RecordPage read) {
    if (read != null) {
      fill(pagesOf(table), Tables.recordKey(number), read.bytes());
    }
  }

  private byte[] valid(RecordCache.Cached cached) {
    return cached != null && cached.flush() <= view.flush() ? cached.value() : null;
  }

  private void fill(int table, byte[] key, byte[] value) {
    RecordCache.Cached read = new RecordCache.Cached(value, view.flush());
    store.cache().fill(table, key, read, () -> store.currentFlush() == view.flush());
  }
}
