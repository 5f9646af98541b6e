// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.Tables;

/**
 * What a reader does where no page is cached, and how large pages are. Reading a page costs a few
 * times as much as reading one entry, and evicts another page once the cache is full.
 *
 * <pre>
 * access          | room is left     | full; a page is idle | full of pages in use
 * ----------------+------------------+----------------------+---------------------
 * RECORD          | KEEP             | KEEP 1 time in 16    | KEEP 1 time in 16
 * OVERSIZE_RECORD | KEEP 1 time in 4 | KEEP 1 time in 16    | KEEP 1 time in 16
 * SEEK            | KEEP             | KEEP                 | KEEP 1 time in 16
 * SCAN            | KEEP             | KEEP                 | PASS
 * OVERSIZE_SCAN   | KEEP_AS_IDLE     | PASS                 | PASS
 * COLUMN          | KEEP             | KEEP                 | KEEP
 * </pre>
 *
 * A page is idle if nobody has read it during as many misses as the cache has frames; for a SEEK,
 * divided by its own frames. So the cache keeps a stable part of data that exceed it, a key in
 * demand gets in soon, and a new working set displaces an old one. The misses of an oversize scan
 * do not count, so it displaces nothing. A scan that has stepped over hundreds of removed entries
 * always keeps them, as an empty page.
 */
final class CachePolicy {
  /** Time passes in epochs of misses; a page is idle after so many. */
  static final int IDLE_EPOCHS = 32;

  private static final int SAMPLE = 16;
  private static final int FILLING_SAMPLE = 4;

  /** As large as a block of the store's files. */
  private static final int RECORD_PAGE_BYTES = 4 * Frames.BYTES;

  private static final int RECORD_OVERHEAD_BYTES = Page.SLOT_BYTES + Long.BYTES;

  /** A scan has to meet so many gaps before it judges whether the pages between them help. */
  private static final int GAPS_TO_JUDGE = 3;

  enum Access {
    /** A single record; its page is four times as large as an index's, and has far fewer keys. */
    RECORD,
    /** A single record of a collection that is larger than the cache, where most reads miss. */
    OVERSIZE_RECORD,
    /** A single key of an index, or the place where a scan of one begins. */
    SEEK,
    /** A scan of records, or one of an index that goes on for another page's worth. */
    SCAN,
    /** A scan of a collection that is larger than the cache. */
    OVERSIZE_SCAN,
    /**
     * A field of a range of records, which saves a scan far more for each byte than their pages.
     */
    COLUMN
  }

  enum Room {
    FREE,
    IDLE,
    IN_USE
  }

  enum Action {
    /** Read a page, and cache it. */
    KEEP,
    /** Read a page, and cache it as the first to be evicted unless it is read again. */
    KEEP_AS_IDLE,
    /** Read only what is asked for, and cache nothing. */
    PASS
  }

  private CachePolicy() {}

  /** The table above, for the miss with that number. */
  static Action onMiss(Access access, Room room, long miss) {
    return switch (access) {
      case RECORD -> room == Room.FREE || miss % SAMPLE == 0 ? Action.KEEP : Action.PASS;
      case OVERSIZE_RECORD ->
          miss % (room == Room.FREE ? FILLING_SAMPLE : SAMPLE) == 0 ? Action.KEEP : Action.PASS;
      case SEEK -> room != Room.IN_USE || miss % SAMPLE == 0 ? Action.KEEP : Action.PASS;
      case SCAN -> room != Room.IN_USE ? Action.KEEP : Action.PASS;
      case COLUMN -> Action.KEEP;
      case OVERSIZE_SCAN -> room == Room.FREE ? Action.KEEP_AS_IDLE : Action.PASS;
    };
  }

  /** Columns displace pages in use only until they have a quarter of the frames. */
  static Access ofColumn(int columnFrames, int frames) {
    return columnFrames < frames / 4 ? Access.COLUMN : Access.SCAN;
  }

  /** The record ids that a column covers: enough for long loops, but few in a small cache. */
  static int rangeIds(int frames) {
    return Math.clamp(Integer.highestOneBit(frames / 4), 4, 2048);
  }

  static int maxColumnBytes(int frames) {
    return Math.clamp((long) frames * Frames.BYTES / 8, Frames.BYTES / 2, Page.MAX_VALUE_BYTES);
  }

  /**
   * Whether a range is made anew after scans have read so many stale records, in any ranges. That
   * is about what it costs, and the stalest ranges are the likeliest to be hit.
   */
  static boolean rebuildsAfter(long staleReads, int rangeIds) {
    return staleReads >= 2L * rangeIds;
  }

  /** An index takes the place of a large page sooner, since its own pages have far more keys. */
  static boolean isIdle(Access access, int epochsUnread, int frames) {
    return (long) epochsUnread * (access == Access.SEEK ? frames : 1) >= IDLE_EPOCHS;
  }

  /** Whether to leave a collection to the store, since its usual record fits into no page. */
  static boolean hasHugeRecords(CollectionTotals totals) {
    return totals.bytes() > totals.records() * (Page.MAX_VALUE_BYTES / 2);
  }

  /** Whether a scan should read on in the store, since a disk reads ahead only without seeks. */
  static boolean ignoresPages(int pages, int gaps) {
    return gaps >= GAPS_TO_JUDGE && 2 * gaps > pages;
  }

  /** The size up to which a page is filled; that of an index leaves room for new keys. */
  static int fillBytes(int table) {
    return Tables.kind(table) == Tables.RECORDS ? RECORD_PAGE_BYTES : Frames.BYTES / 8 * 7;
  }

  /** The size beyond which a page is split. */
  static int maxBytes(int table) {
    return Tables.kind(table) == Tables.RECORDS ? 2 * RECORD_PAGE_BYTES : Frames.BYTES;
  }

  /**
   * How many records a page has. Pages begin at multiples of this number, so that no slivers are
   * left between them. It is rounded down to four bits, so that it seldom changes.
   */
  static int recordsInPage(CollectionTotals totals) {
    long size = totals.bytes() / Math.max(1, totals.records()) + RECORD_OVERHEAD_BYTES;
    int records = Math.clamp(RECORD_PAGE_BYTES / size, 1, Frames.BYTES / RECORD_OVERHEAD_BYTES);
    return records & -Math.max(1, Integer.highestOneBit(records) / 8);
  }
}
