// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordCache.Source;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.cache.CachePolicy.Action;

/** Reads pages of one table from the stable store, and caches them. Belongs to one thread. */
final class PageLoader implements AutoCloseable {
  /** A cursor calls back after some hundred removed entries; a page is worth so many calls. */
  private static final int MAX_SKIPS = 16;

  private final Pages pages;
  private final Source source;
  private final int table;
  private final Run run;
  private final boolean isLong;
  private int skips;

  /** Stays open for the following page; or null. */
  private EntryCursor stored;

  private byte[] storedEnd;

  /** The entry at which that cursor is, and which is in no page yet; null at its end. */
  private byte[] key;

  private byte[] value;

  /**
   * Reads the pages into that run.
   *
   * @param isLong whether many are likely to follow each other
   */
  PageLoader(Pages pages, Source source, int table, Run run, boolean isLong) {
    this.isLong = isLong;
    this.pages = pages;
    this.source = source;
    this.table = table;
    this.run = run;
  }

  /**
   * Reads the page at a position in a gap, as {@link Directory#at} means it.
   *
   * @return its range; null if there can be none, because of long, removed or damaged entries
   */
  KeyRange load(KeyRange gap, byte[] position, boolean reverse, Action action) {
    if (position != null && position.length > Run.MAX_KEY_BYTES) {
      return null;
    }
    KeyRange range;
    try {
      skips = 0;
      range = read(gap, position, reverse);
    } catch (WouldBlock | DamagedDataException leftToTheReader) {
      close();
      return null;
    }
    if (range == null || !Keys.has(range, position, reverse)) {
      return null;
    }
    synchronized (pages) {
      // a flush that has begun to refresh the cache would overlook the page
      if (source.isNewest()) {
        pages.add(table, range, source.timestamp(), run, run.count(), pages.lastUse(action));
      }
    }
    return range;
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

  /** The value of a key that it has read but found too large for a page; otherwise null. */
  byte[] leftOut(byte[] position) {
    return isAt(position) ? value : null;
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
    try (EntryCursor before = source.read(table, new KeyRange(gap.low(), position), true, false)) {
      before.whileSkipping(this::skipped);
      while (before.next()) {
        byte[] earlier = before.key();
        if (!adds(earlier, before.value(), bytes)) {
          return start;
        }
        start = earlier;
      }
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
    stored = source.read(table, new KeyRange(start, end), false, isLong);
    stored.whileSkipping(this::skipped);
    storedEnd = end;
    step();
  }

  private void step() {
    key = stored.next() ? stored.key() : null;
    value = key == null ? null : stored.value();
  }

  private KeyRange readFrom(byte[] start, int entries, int bytes) {
    run.truncate(0);
    while (key != null && run.count() < entries && adds(key, value, bytes)) {
      step();
    }
    if (key != null && key.length > Run.MAX_KEY_BYTES) {
      return new KeyRange(start, run.count() == 0 ? start : Keys.after(run.key(run.count() - 1)));
    }
    return new KeyRange(start, key == null ? storedEnd : key);
  }

  private void skipped() {
    if (++skips > MAX_SKIPS) {
      throw WouldBlock.INSTANCE;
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
