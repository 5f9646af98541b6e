// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;

/**
 * The cached ranges of the stable store's indexes, in key order. A step of a RocksDB iterator costs
 * ten times as much as one in a page, and opening one a hundred times. The {@link RecordCache}
 * decides which pages stay.
 *
 * <p>Pages do not overlap, so a flush finds the one page that a key outdates. They follow the order
 * of steps of {@link StoreMaintenance} like other cached values. Lookups take no lock.
 */
final class KeyPages {
  private final RecordCache cache;
  private final ConcurrentNavigableMap<Place, Page> pages = new ConcurrentSkipListMap<>();

  /**
   * A key of a table; null is after all its keys.
   *
   * @param head its first bytes, which mostly spare a search the look at the array
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Place(int table, long head, byte[] key) implements Comparable<Place> {
    Place(int table, byte[] key) {
      this(table, key == null ? -1 : Tables.recordId(Arrays.copyOf(key, Long.BYTES)), key);
    }

    @Override
    public int compareTo(Place other) {
      if (table != other.table) {
        return Integer.compare(table, other.table);
      }
      return head != other.head ? Long.compareUnsigned(head, other.head) : compare(key, other.key);
    }
  }

  /** All entries that a range had after one flush, and has until a later one changes any. */
  final class Page implements RecordCache.Guest {
    /** Its objects, and those of the map for it. */
    private static final int OVERHEAD_BYTES = 320;

    private final Place start;
    private final KeyRange range;
    private final KeyRun entries;
    private final long flush;
    private final int hash;

    private Page(int table, KeyRange range, KeyRun entries, long flush) {
      this.start = new Place(table, range.low());
      this.range = range;
      this.entries = entries;
      this.flush = flush;
      this.hash = KeyHash.of(range.low()) + table;
    }

    KeyRange range() {
      return range;
    }

    KeyRun entries() {
      return entries;
    }

    @Override
    public int heapBytes() {
      int bounds = range.low().length + (range.high() == null ? 0 : range.high().length);
      return OVERHEAD_BYTES + bounds + (int) entries.heapBytes();
    }

    @Override
    public int popularityHash() {
      return hash;
    }

    @Override
    public void evicted() {
      pages.remove(start, this);
    }
  }

  KeyPages(RecordCache cache) {
    this.cache = cache;
  }

  /** Compares bounds, of which null is the greatest. */
  static int compare(byte[] a, byte[] b) {
    return a == null || b == null
        ? Boolean.compare(a == null, b == null)
        : Arrays.compareUnsigned(a, b);
  }

  /**
   * The page in which a scan of a range begins; null if there is none for a view of that flush.
   *
   * @param range not empty, and with a low bound
   */
  Page atStartOf(int table, KeyRange range, boolean reverse, long flush) {
    Page page = reverse ? before(table, range.high()) : covering(table, range.low());
    if (page == null
        || page.flush > flush
        || (reverse && compare(page.range.high(), range.high()) < 0)) {
      return null;
    }
    cache.touch(page);
    return page;
  }

  /** The part of such a range that a scan passes before it meets the next page. */
  KeyRange untilNextPage(int table, KeyRange range, boolean reverse) {
    if (reverse) {
      Page next = before(table, range.high());
      boolean inside =
          next != null
              && compare(next.range.high(), range.high()) < 0
              && compare(next.range.high(), range.low()) > 0;
      return inside ? new KeyRange(next.range.high(), range.high()) : range;
    }
    Page next = after(table, range.low());
    return next != null && range.contains(next.range.low())
        ? new KeyRange(range.low(), next.range.low())
        : range;
  }

  private Page covering(int table, byte[] key) {
    Page page = of(table, pages.floorEntry(new Place(table, key)));
    return page != null && page.range.contains(key) ? page : null;
  }

  /** The last page that begins before the key. */
  private Page before(int table, byte[] key) {
    return of(table, pages.lowerEntry(new Place(table, key)));
  }

  /** The first page that begins after the key. */
  private Page after(int table, byte[] key) {
    return of(table, pages.higherEntry(new Place(table, key)));
  }

  private static Page of(int table, Map.Entry<Place, Page> found) {
    return found != null && found.getKey().table() == table ? found.getValue() : null;
  }

  /**
   * Caches all entries of a range in place of the pages that overlap it.
   *
   * @param isCurrent whether that flush is still the newest one
   */
  void add(int table, KeyRange range, KeyRun entries, long flush, BooleanSupplier isCurrent) {
    Page page = new Page(table, range, entries, flush);
    // checked twice, so that no reader waits for the lock while a flush has it
    if (isCurrent.getAsBoolean() && addIf(page, isCurrent)) {
      cache.admit(page);
    }
  }

  private synchronized boolean addIf(Page page, BooleanSupplier isCurrent) {
    if (!isCurrent.getAsBoolean()) {
      return false;
    }
    int table = page.start.table();
    for (Page last = before(table, page.range.high());
        last != null && compare(last.range.high(), page.range.low()) > 0;
        last = before(table, page.range.high())) {
      remove(last);
    }
    pages.put(page.start, page);
    return true;
  }

  private void remove(Page page) {
    page.evicted();
    cache.release(page);
  }

  /** Removes the pages of a table in which a flushed layer has keys, and returns how many. */
  synchronized int refresh(int table, SealedLayer flushed) {
    if (before(table, null) == null) {
      return 0;
    }
    int removed = 0;
    try (EntryCursor changed =
        flushed.layer().cursor(table, KeyRange.ALL, false, flushed.last().timestamp())) {
      while (changed.next()) {
        Page outdated = covering(table, changed.key());
        if (outdated != null) {
          remove(outdated);
          removed++;
        }
        Page next = after(table, changed.key());
        if (next == null) {
          break;
        }
        changed.seek(next.range.low());
      }
    }
    return removed;
  }
}
