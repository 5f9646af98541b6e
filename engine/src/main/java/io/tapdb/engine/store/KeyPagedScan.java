// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Arrays;

/**
 * A scan of an index in the stable store that reads {@link KeyPages} where there are any. What it
 * reads between them becomes pages, so caching never costs a read of its own.
 */
final class KeyPagedScan implements EntryCursor {
  static final int PAGE_KEYS = 256;
  private static final int PAGE_BYTES = 8 << 10;

  private final VersionStore store;
  private final View view;
  private final int table;
  private final boolean reverse;
  private final boolean fromMemory;

  /** What is left after the pages and gaps that have been passed; its low bound is never null. */
  private KeyRange rest;

  private boolean ended;

  /** The page that is being read, and its cursor; or null. */
  private KeyPages.Page page;

  private EntryCursor inPage;

  /** The gap that is being read, or null. */
  private Gap gap;

  private EntryCursor stored;
  private KeyRange storedRange;

  /** Whether the next entry of the store's cursor is the first of {@link #rest}. */
  private boolean storedIsAtRest;

  private Runnable whileSkipping = () -> {};
  private byte[] key;
  private byte[] value;

  /** Entries from the store since the beginning of a range without pages. */
  private static final class Gap {
    final KeyRange range;

    /** Null if they are not to be cached. */
    final KeyRun.Builder entries;

    int keys;
    long bytes;

    Gap(KeyRange range, boolean caches) {
      this.range = range;
      this.entries = caches ? new KeyRun.Builder() : null;
      this.bytes = range.low().length + (range.high() == null ? 0L : range.high().length);
    }
  }

  KeyPagedScan(
      VersionStore store,
      View view,
      int table,
      KeyRange range,
      boolean reverse,
      boolean fromMemory) {
    this.fromMemory = fromMemory;
    this.store = store;
    this.view = view;
    this.table = table;
    this.reverse = reverse;
    this.rest = range.low() == null ? new KeyRange(new byte[0], range.high()) : range;
    this.ended = rest.isEmpty();
  }

  @Override
  public boolean next() {
    while (!ended) {
      if (page == null && gap == null) {
        enter();
      }
      if (page != null ? nextInPage() : nextInGap()) {
        return true;
      }
    }
    return false;
  }

  /** Begins the page or the gap at the start of the rest. */
  private void enter() {
    page = store.keyPages().atStartOf(table, rest, reverse, view.flush());
    if (page != null) {
      inPage = page.entries().cursor(rest, reverse);
      storedIsAtRest = false;
    } else {
      gap =
          new Gap(
              store.keyPages().untilNextPage(table, rest, reverse),
              store.cache().wantsCheapValue());
      positionStored();
    }
  }

  private void positionStored() {
    byte[] start = reverse ? rest.high() : rest.low();
    if (stored == null || !isWithinStoredRange(start)) {
      closeStored();
      stored =
          fromMemory
              ? view.base().scanFromMemory(table, rest, reverse)
              : view.base().scan(table, rest, reverse);
      stored.whileSkipping(whileSkipping);
      storedRange = rest;
    } else if (!storedIsAtRest) {
      stored.seek(start);
    }
    storedIsAtRest = true;
  }

  /** A merge with other layers has read ahead, so its seek may lead back. */
  private boolean isWithinStoredRange(byte[] start) {
    return reverse
        ? start != null && KeyPages.compare(start, storedRange.high()) <= 0
        : KeyPages.compare(start, storedRange.low()) >= 0;
  }

  private boolean nextInPage() {
    if (inPage.next()) {
      key = inPage.key();
      value = inPage.value();
      return true;
    }
    pass(page.range());
    page = null;
    return false;
  }

  private boolean nextInGap() {
    byte[] found = stored.next() ? stored.key() : null;
    if (found == null || !gap.range.contains(found)) {
      storedIsAtRest = false;
      endGap(gap.range);
      ended |= found == null;
      return false;
    }
    value = stored.value();
    key = found;
    if (gap.entries != null) {
      gap.entries.add(key, value);
    }
    gap.bytes += key.length + value.length;
    if (++gap.keys == PAGE_KEYS || gap.bytes >= PAGE_BYTES) {
      endGapAtKey();
    }
    return true;
  }

  /** Ends the gap, if there is one, with the entry that was read last. */
  private void endGapAtKey() {
    if (gap != null && gap.keys > 0) {
      endGap(
          reverse
              ? new KeyRange(key, gap.range.high())
              : new KeyRange(gap.range.low(), Arrays.copyOf(key, key.length + 1)));
    }
    gap = null;
  }

  private void endGap(KeyRange read) {
    if (gap.entries != null && gap.bytes <= 2 * PAGE_BYTES) {
      long flush = view.flush();
      store
          .keyPages()
          .add(table, read, gap.entries.build(), flush, () -> store.currentFlush() == flush);
    }
    gap = null;
    pass(read);
  }

  private void pass(KeyRange read) {
    byte[] bound = reverse ? read.low() : read.high();
    ended = bound == null || rest.from(bound, reverse).isEmpty();
    rest = ended ? rest : rest.from(bound, reverse);
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public void seek(byte[] bound) {
    endGapAtKey();
    page = null;
    storedIsAtRest = false;
    rest = rest.from(bound, reverse);
    ended = rest.isEmpty();
  }

  @Override
  public void whileSkipping(Runnable check) {
    whileSkipping = check;
    if (stored != null) {
      stored.whileSkipping(check);
    }
  }

  private void closeStored() {
    if (stored != null) {
      stored.close();
      stored = null;
    }
  }

  @Override
  public void close() {
    closeStored();
    endGapAtKey();
  }
}
