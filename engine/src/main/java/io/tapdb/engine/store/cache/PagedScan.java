// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordCache.Source;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.cache.CachePolicy.Access;
import io.tapdb.engine.store.cache.CachePolicy.Action;

/**
 * A scan of the stable store that goes through its range in parts. A part is a page, whose keys it
 * copies, or a gap between pages, which it reads from the store.
 */
final class PagedScan implements EntryCursor {
  private final PageCache cache;
  private final Source source;
  private final int table;
  private final KeyRange range;
  private final boolean reverse;
  private final long upTo;
  private final Run run = new Run();
  private Runnable whileSkipping = () -> {};

  /** What is left of the range, with the present part; null if nothing is. */
  private KeyRange rest;

  /** The present part; null before the first, and after a seek. */
  private KeyRange part;

  /** The range of the page in the run, or null. */
  private KeyRange copied;

  /** That page, if the run lacks its values; else null. */
  private Page withValues;

  /** The present value; null if it is in the run. */
  private byte[] value;

  /** The entries of the run that are left in the part, and the present one. */
  private int from;

  private int to;
  private int at;

  /** Null, or over {@link #storedRange}; it is the part's if {@link #inStore}. */
  private EntryCursor stored;

  private KeyRange storedRange;
  private boolean storedIsLong;
  private boolean inStore;
  private byte[] storedKey;

  /** What has been read from the store since the policy was asked. */
  private int storedBytes;

  private PageLoader loader;
  private int pagesRead;
  private int gapsMet;

  PagedScan(PageCache cache, Source source, int table, KeyRange range, boolean reverse, long upTo) {
    this.cache = cache;
    this.source = source;
    this.table = table;
    this.reverse = reverse;
    this.upTo = upTo;
    this.range = range.low() == null ? new KeyRange(Keys.LEAST, range.high()) : range;
    this.rest = this.range.isEmpty() ? null : this.range;
  }

  @Override
  public boolean next() {
    while (rest != null) {
      if (part == null) {
        enter(Access.SEEK);
      } else if (!inStore && from < to) {
        if (nextInPage()) {
          return true;
        }
      } else if (inStore && storedBytes >= CachePolicy.fillBytes(table)) {
        reconsider();
      } else if (inStore && stored.next()) {
        storedKey = stored.key();
        value = stored.value();
        storedBytes += storedKey.length + value.length;
        return true;
      } else if (moveTo(reverse ? part.low() : part.high())) {
        enter(cache.scanAccess(source, table));
      }
    }
    return false;
  }

  /** False if the page has been evicted; the scan then enters the same position again. */
  private boolean nextInPage() {
    at = reverse ? --to : from++;
    value = withValues == null ? null : run.valueIn(withValues, cache.pages.frames, at);
    if (value == Page.GONE) {
      copied = null;
      moveTo(reverse ? Keys.after(run.key(at)) : run.key(at));
    }
    return value != Page.GONE;
  }

  /** Leaves out all before a bound; false if nothing is left. */
  private boolean moveTo(byte[] bound) {
    KeyRange left = reverse ? new KeyRange(range.low(), bound) : new KeyRange(bound, range.high());
    rest = (bound == null && !reverse) || left.isEmpty() ? null : left;
    part = null;
    return rest != null;
  }

  private byte[] position() {
    return reverse ? rest.high() : rest.low();
  }

  private boolean hasPosition(KeyRange in) {
    return in != null && Keys.has(in, position(), reverse);
  }

  private void enter(Access access) {
    while (!hasPosition(copied)) {
      Directory directory = cache.pages.of(table);
      Page page = directory.at(position(), reverse);
      if (page == null) {
        KeyRange gap = directory.gapAt(position(), reverse);
        if (!load(gap, cache.onMiss(source, table, access), access)) {
          enterStore(gap, access);
          return;
        }
      } else if (!PageCache.shows(page, upTo)) {
        enterStore(new KeyRange(page.low, page.high), access);
        return;
      } else {
        cache.pages.touch(page);
        pagesRead++;
        copy(page);
      }
    }
    part = copied;
    inStore = false;
    from = run.ceiling(rest.low());
    to = run.ceiling(rest.high());
  }

  /** The values of a large page stay in its frames, so that each is copied only once. */
  private void copy(Page page) {
    withValues = page.frames.length > 1 ? page : null;
    Frames frames = cache.pages.frames;
    boolean intact = withValues == null ? run.read(page, frames) : run.readKeys(page, frames);
    copied = intact ? new KeyRange(page.low, page.high) : null;
  }

  private boolean load(KeyRange gap, Action action, Access access) {
    if (action == Action.PASS) {
      return false;
    }
    if (loader == null) {
      loader = new PageLoader(cache.pages, source, table, run, isLong(access));
    }
    copied = null;
    withValues = null;
    copied = loader.load(gap, position(), reverse, action);
    if (access == Access.SEEK) {
      closeLoader();
    }
    return copied != null;
  }

  /** A scan of records that has passed its first part is likely to read a whole collection. */
  private boolean isLong(Access access) {
    return access != Access.SEEK && !reverse && Tables.kind(table) == Tables.RECORDS;
  }

  private void enterStore(KeyRange gap, Access access) {
    closeLoader();
    gapsMet += access == Access.SEEK ? 0 : 1;
    part =
        CachePolicy.ignoresPages(pagesRead, gapsMet)
            ? rest
            : new KeyRange(Keys.max(gap.low(), rest.low()), Keys.min(gap.high(), rest.high()));
    if (access == Access.SEEK && position() != null && hasPosition(storedRange)) {
      part = storedRange;
      stored.seek(position());
    } else {
      closeStored();
      storedIsLong = isLong(access);
      stored = source.read(table, part, reverse, storedIsLong);
      stored.whileSkipping(whileSkipping);
      storedRange = part;
    }
    inStore = true;
    storedBytes = 0;
  }

  /** After each page's worth of a gap, asks whether to make a page of the next. */
  private void reconsider() {
    storedBytes = 0;
    Access access = cache.scanAccess(source, table);
    boolean keeps = !source.isMemoryOnly() && cache.onMiss(source, table, access) != Action.PASS;
    gapsMet = keeps ? 0 : gapsMet;
    if ((keeps || isLong(access) != storedIsLong)
        && moveTo(reverse ? storedKey : keyAfterStored())) {
      enter(access);
    }
  }

  private byte[] keyAfterStored() {
    return Tables.kind(table) == Tables.RECORDS && Tables.recordId(storedKey) != -1
        ? Tables.recordKey(Tables.recordId(storedKey) + 1)
        : Keys.after(storedKey);
  }

  @Override
  public byte[] key() {
    return inStore ? storedKey : run.key(at);
  }

  @Override
  public byte[] value() {
    return value != null ? value : run.value(at);
  }

  @Override
  public void seek(byte[] bound) {
    closeLoader();
    moveTo(bound);
  }

  @Override
  public void whileSkipping(Runnable check) {
    whileSkipping = check;
    if (stored != null) {
      stored.whileSkipping(check);
    }
  }

  private void closeLoader() {
    if (loader != null) {
      loader.close();
      loader = null;
    }
  }

  private void closeStored() {
    if (stored != null) {
      stored.close();
      stored = null;
      storedRange = null;
    }
  }

  @Override
  public void close() {
    closeLoader();
    closeStored();
  }
}
