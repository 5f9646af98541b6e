// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.document.bson.ByteRanges;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordCache.Source;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.cache.CachePolicy.Access;
import io.tapdb.engine.store.cache.CachePolicy.Action;

/**
 * A scan of the stable store that goes through its range in parts. A part is a page, whose keys it
 * copies, or a gap between pages, which it reads from the store. It pins no page: the keys and each
 * value are optimistic reads (see {@link Page}), and after an eviction it resumes at the key that
 * it has reached. A deferred value whose page has been evicted is read from the store.
 */
final class PagedScan implements EntryCursor {
  private final PageCache cache;
  private final Source source;
  private final int table;
  private final KeyRange range;
  private final boolean reverse;
  private final long upTo;
  private final Run run = new Run();
  private final PageLoader loader;
  private Runnable whileSkipping = () -> {};

  /** What is left of the range, with the present part; null if nothing is. */
  private KeyRange rest;

  /** The present part; null before the first, and after a seek. */
  private KeyRange part;

  private boolean inStore;

  /** The range of the page in the run, or null. */
  private KeyRange copied;

  /** That page, whose values stay in its frames; null if it was just loaded, with its values. */
  private Page withValues;

  /** The entries of the run that are left in the part. */
  private int from;

  private int to;

  /** Null, or over {@link #storedRange}; it is the part's if {@link #inStore}. */
  private EntryCursor stored;

  private KeyRange storedRange;

  /** Whether that cursor's last step has passed hundreds of removed entries. */
  private boolean hasSkipped;

  /** What has been read from the store since the policy was asked. */
  private int storedBytes;

  private int pagesRead;
  private int gapsMet;
  private byte[] key;

  /** Null while it is deferred. */
  private byte[] value;

  /** Null unless it defers values. */
  private OnPage onPage;

  PagedScan(PageCache cache, Source source, int table, KeyRange range, boolean reverse, long upTo) {
    this.cache = cache;
    this.source = source;
    this.table = table;
    this.reverse = reverse;
    this.upTo = upTo;
    this.range = range.low() == null ? new KeyRange(Keys.LEAST, range.high()) : range;
    this.rest = this.range.isEmpty() ? null : this.range;
    this.loader = new PageLoader(cache.pages, source, table, run);
  }

  @Override
  public boolean next() {
    while (rest != null) {
      if (part == null) {
        // a long scan of records seeks past each stretch that its prefetcher has read
        enter(Tables.kind(table) == Tables.RECORDS ? cache.scanAccess(source, table) : Access.SEEK);
      } else if (inStore ? nextInStore() : nextInPage()) {
        return true;
      } else {
        KeyRange done = between(null, key);
        if (moveTo(reverse ? done.low() : done.high())) {
          enter(cache.scanAccess(source, table));
        }
      }
    }
    return false;
  }

  /**
   * Steps within a page. If false, the key is null at the end of the part, or the one at which to
   * resume after an eviction.
   */
  private boolean nextInPage() {
    if (from == to) {
      key = null;
      return false;
    }
    int at = reverse ? --to : from++;
    key = run.key(at);
    if (onPage != null && withValues != null && !withValues.isEvicted()) {
      onPage.start = run.valueBytes(at);
      onPage.end = run.valueBytes(at + 1);
      value = null;
      return true;
    }
    value = withValues == null ? run.value(at) : run.valueIn(withValues, cache.pages.frames, at);
    if (value == Page.GONE) {
      copied = null;
    } else if (withValues != null) {
      OptimisticReads.checkValidated(withValues);
    }
    return copied != null;
  }

  /**
   * Steps within a gap. If false, the key is null at the end of the part, or the one at which to
   * load a page: the policy is asked after each page's worth of entries.
   */
  private boolean nextInStore() {
    byte[] passed = key;
    key = stored.next() ? stored.key() : null;
    if (hasSkipped) {
      hasSkipped = false;
      loader.keepEmpty(between(passed, key));
    }
    if (key == null) {
      return false;
    }
    if (storedBytes >= CachePolicy.fillBytes(table) && !source.isMemoryOnly()) {
      storedBytes = 0;
      if (cache.onMiss(source, table, cache.scanAccess(source, table)) != Action.PASS) {
        gapsMet = 0;
        return false;
      }
    }
    value = stored.value();
    storedBytes += key.length + value.length;
    return true;
  }

  /** What lies between two keys of the part, of which null stands for its beginning or end. */
  private KeyRange between(byte[] first, byte[] next) {
    return reverse
        ? new KeyRange(
            next == null ? part.low() : Keys.after(next), first == null ? rest.high() : first)
        : new KeyRange(
            first == null ? rest.low() : Keys.after(first), next == null ? part.high() : next);
  }

  /** Leaves out all before a bound; false if nothing is left. */
  private boolean moveTo(byte[] bound) {
    KeyRange left = reverse ? new KeyRange(range.low(), bound) : new KeyRange(bound, range.high());
    rest = (bound == null && !reverse) || left.isEmpty() ? null : left;
    part = null;
    return rest != null;
  }

  private void enter(Access access) {
    byte[] position = reverse ? rest.high() : rest.low();
    while (copied == null || !Keys.has(copied, position, reverse)) {
      Directory directory = cache.pages.of(table);
      withValues = Page.view(directory.at(position, reverse));
      copied = null;
      if (withValues == null) {
        KeyRange gap = directory.gapAt(position, reverse);
        copied = loader.load(gap, position, reverse, cache.onMiss(source, table, access));
        if (copied == null) {
          gapsMet += access == Access.SEEK ? 0 : 1;
          enterStore(CachePolicy.ignoresPages(pagesRead, gapsMet) ? rest : gap, position);
          return;
        }
      } else if (!PageCache.shows(withValues, upTo)) {
        enterStore(withValues.range(), position);
        return;
      } else if (run.readKeys(withValues, cache.pages.frames)) {
        OptimisticReads.checkValidated(withValues);
        cache.pages.touch(withValues);
        pagesRead++;
        gapsMet = withValues.count == 0 ? 0 : gapsMet;
        copied = withValues.range();
      }
    }
    part = copied;
    inStore = false;
    from = run.ceiling(rest.low());
    to = run.ceiling(rest.high());
  }

  private void enterStore(KeyRange gap, byte[] position) {
    loader.close();
    if (stored == null || !Keys.has(storedRange, position, reverse)) {
      close();
      storedRange =
          new KeyRange(Keys.max(gap.low(), range.low()), Keys.min(gap.high(), range.high()));
      stored = source.read(table, storedRange, reverse);
      stored.whileSkipping(this::skipped);
    }
    if (position != null) {
      stored.seek(position);
    }
    part = storedRange;
    key = null;
    inStore = true;
    storedBytes = 0;
  }

  private void skipped() {
    hasSkipped = true;
    whileSkipping.run();
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    if (value == null && onPage != null) {
      value = onPage.whole();
    }
    return value;
  }

  @Override
  public void deferValues() {
    onPage = new OnPage();
  }

  @Override
  public ByteRanges deferred() {
    return value == null ? onPage : null;
  }

  @Override
  public void seek(byte[] bound) {
    loader.close();
    moveTo(bound);
  }

  @Override
  public void whileSkipping(Runnable check) {
    whileSkipping = check;
  }

  @Override
  public void close() {
    loader.close();
    if (stored != null) {
      stored.close();
      stored = null;
    }
  }

  /** The present value, as a stretch of the values of {@link #withValues}. */
  private final class OnPage implements ByteRanges {
    private int start;
    private int end;

    @Override
    public int length() {
      return end - start;
    }

    @Override
    public boolean copy(int first, int last, byte[] into) {
      cache.pages.frames.read(
          withValues.frames, withValues.valuesAt() + start + first, into, first, last - first);
      return withValues.isIntact();
    }

    /** Page and store differ only in keys that the snapshot's layers hide. */
    byte[] whole() {
      byte[] copy = withValues.value(cache.pages.frames, start, end);
      return copy == Page.GONE ? source.read(table, key) : copy;
    }
  }
}
