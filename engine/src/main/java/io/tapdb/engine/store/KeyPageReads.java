// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;

/** Finds the page of a single key for one view, or reads it ahead. */
record KeyPageReads(VersionStore store, View view) {
  /** Long keys, or many removed ones, give no page. That counts as so many lost ones. */
  private static final int PAGES_FOR_FAILURE = 16;

  /** The page of a key, or null. */
  KeyPages.Page cached(int table, byte[] key) {
    return store.keyPages().atStartOf(table, new KeyRange(key, null), false, view.flush());
  }

  /** Reads a page that begins with a key; null if none could be made. */
  KeyPages.Page from(int table, byte[] key) {
    if (isCurrent()) {
      read(table, new KeyRange(key, null), false);
    }
    return cached(table, key);
  }

  /**
   * The keys of a large collection may fit into the cache although its records do not. If so, this
   * reads the pages on both sides of a key: forwards only, small gaps would long remain.
   *
   * @return the page of the key, or null
   */
  KeyPages.Page around(int table, byte[] key, int recordTable, boolean memoryOnly) {
    if (!isCurrent()
        || !store.keysAhead().paysForKeys(store.published(recordTable), store.cache())) {
      return null;
    }
    if (memoryOnly) {
      throw WouldBlock.INSTANCE;
    }
    read(table, new KeyRange(new byte[0], key), true);
    KeyPages.Page page = from(table, key);
    if (page == null) {
      store.keysAhead().lost(PAGES_FOR_FAILURE);
    }
    return page;
  }

  private boolean isCurrent() {
    return store.currentFlush() == view.flush();
  }

  /** Makes a page of the first keys of a range, unless there is one. */
  private void read(int table, KeyRange range, boolean reverse) {
    KeyPages pages = store.keyPages();
    if (range.isEmpty() || pages.atStartOf(table, range, reverse, view.flush()) != null) {
      return;
    }
    KeyRange gap = pages.untilNextPage(table, range, reverse);
    try (EntryCursor entries = new KeyPagedScan(store, view, table, gap, reverse, false)) {
      entries.whileSkipping(WouldBlock.RAISE);
      int read = 0;
      while (read < KeyPagedScan.PAGE_KEYS && entries.next()) {
        read++;
      }
    } catch (WouldBlock manyRemoved) {
      // the seek that follows can be interrupted while it steps over them
    }
  }
}
