// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordCache.Source;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.cache.CachePolicy.Action;

/** Reads pages of one table from the stable store, and caches them. Belongs to one thread. */
final class PageLoader implements AutoCloseable {
  /** A cursor calls back after some hundred removed entries; a page ends after so many calls. */
  private static final int MAX_SKIPS = 16;

  private final Pages pages;
  private final Source source;
  private final int table;
  private final Run run;
  private int skipsLeft;

  /** Where a cursor was ended among removed entries. */
  private byte[] reached;

  /** Stays open for the following page; or null. */
  private EntryCursor stored;

  private byte[] storedEnd;

  /** The entry at which that cursor is, and which is in no page yet; null at its end. */
  private byte[] key;

  private byte[] value;

  /** Reads the pages into that run. It can be used again after closing. */
  PageLoader(Pages pages, Source source, int table, Run run) {
    this.pages = pages;
    this.source = source;
    this.table = table;
    this.run = run;
  }

  /**
   * Reads the page at a position in a gap, as {@link Directory#at} means it.
   *
   * @return its range; null for {@code PASS}, or if long or damaged entries allow none
   */
  KeyRange load(KeyRange gap, byte[] position, boolean reverse, Action action) {
    if (action == Action.PASS || isLong(position)) {
      return null;
    }
    KeyRange range;
    try {
      skipsLeft = MAX_SKIPS;
      range = read(gap, position, reverse);
    } catch (DamagedDataException leftToTheReader) {
      close();
      return null;
    }
    if (range == null || !Keys.has(range, position, reverse)) {
      return null;
    }
    keep(range, run.count(), action);
    return range;
  }

  /**
   * Caches that a range has only removed entries, so that no other scan steps over them in the
   * store. The reader of a queue would do so for every entry that it takes.
   */
  void keepEmpty(KeyRange range) {
    byte[] high = range.high() == null ? null : range.high().clone();
    if (!isLong(range.low()) && !isLong(high)) {
      keep(new KeyRange(range.low().clone(), high), 0, Action.KEEP);
    }
  }

  private static boolean isLong(byte[] bound) {
    return bound != null && bound.length > Run.MAX_KEY_BYTES;
  }

  private void keep(KeyRange range, int entries, Action action) {
    synchronized (pages) {
      // a flush that has begun to refresh the cache would overlook the page
      if (source.isNewest()) {
        KeyRange whole = entries == 0 ? pages.joinEmpty(table, range, null) : range;
        pages.add(table, whole, source.timestamp(), run, entries, pages.lastUse(action));
      }
    }
  }

  private KeyRange read(KeyRange gap, byte[] position, boolean reverse) {
    boolean byIds = Tables.kind(table) == Tables.RECORDS && !reverse;
    int entries = byIds ? CachePolicy.recordsInPage(source.totals(table)) : Integer.MAX_VALUE;
    int bytes = byIds || reverse ? CachePolicy.maxBytes(table) : CachePolicy.fillBytes(table);
    if (!reverse && isAt(position)) {
      return readFrom(key, entries, bytes);
    }
    byte[] start =
        byIds && position.length == Long.BYTES
            ? Keys.max(gap.low(), firstOfPage(position, entries))
            : stepBack(gap, position, reverse);
    if (start == null) {
      return null;
    }
    open(start, gap.high());
    KeyRange range = readFrom(start, entries, bytes);
    if (reverse || Keys.has(range, position, false)) {
      return range;
    }
    // the entries before the position were larger than usual
    if (!isAt(position)) {
      open(position, gap.high());
    }
    return readFrom(position.clone(), entries, bytes);
  }

  private boolean isAt(byte[] position) {
    return key != null && Keys.compare(key, position) == 0;
  }

  private static byte[] firstOfPage(byte[] record, int entries) {
    long id = Tables.recordId(record);
    return Tables.recordKey(id - Long.remainderUnsigned(id, entries));
  }

  /**
   * Where the page at a position begins: half a page before it, since pages that began at random
   * keys would leave ever smaller gaps; a whole one if a reverse scan has come to the gap's end.
   */
  private byte[] stepBack(KeyRange gap, byte[] position, boolean reverse) {
    if (Keys.compare(gap.low(), position) == 0) {
      return gap.low();
    }
    boolean whole = reverse && Keys.compare(position, gap.high()) == 0;
    int bytes = CachePolicy.fillBytes(table) / (whole ? 1 : 2);
    byte[] start = position == null ? null : position.clone();
    run.truncate(0);
    try (EntryCursor before = source.read(table, new KeyRange(gap.low(), position), true)) {
      skipsLeft = MAX_SKIPS / 2;
      before.whileSkipping(() -> skipped(before));
      while (before.next()) {
        byte[] earlier = before.key();
        if (!adds(earlier, before.value(), bytes)) {
          return start;
        }
        start = earlier;
      }
    } catch (EnoughSkipped enough) {
      return Keys.after(reached);
    }
    return gap.low();
  }

  private boolean adds(byte[] addedKey, byte[] addedValue, int bytes) {
    if (!Run.takes(addedKey, addedValue)) {
      return false;
    }
    run.add(addedKey, addedValue);
    boolean fits = run.fits(run.count(), bytes);
    run.truncate(run.count() - (fits ? 0 : 1));
    return fits;
  }

  private void open(byte[] start, byte[] end) {
    close();
    stored = source.read(table, new KeyRange(start, end), false);
    stored.whileSkipping(() -> skipped(stored));
    skipsLeft = MAX_SKIPS;
    storedEnd = end;
    step();
  }

  private void step() {
    try {
      key = stored.next() ? stored.key() : null;
    } catch (EnoughSkipped enough) {
      key = null;
      storedEnd = reached;
    }
    value = key == null ? null : stored.value();
  }

  private KeyRange readFrom(byte[] start, int entries, int bytes) {
    run.truncate(0);
    while (key != null && run.count() < entries && adds(key, value, bytes)) {
      step();
    }
    if (isLong(key)) {
      return new KeyRange(start, run.count() == 0 ? start : Keys.after(run.key(run.count() - 1)));
    }
    return new KeyRange(start, key == null ? storedEnd : key);
  }

  private void skipped(EntryCursor cursor) {
    reached = cursor.key();
    if (--skipsLeft < 0 && reached.length < Run.MAX_KEY_BYTES) {
      throw new EnoughSkipped();
    }
  }

  /** Ends a read that has passed too many deleted entries. */
  private static final class EnoughSkipped extends RuntimeException {
    private static final long serialVersionUID = 1;

    EnoughSkipped() {
      super(null, null, false, false);
    }
  }

  @Override
  public void close() {
    if (stored != null) {
      stored.close();
    }
    stored = null;
    key = null;
    value = null;
  }
}
