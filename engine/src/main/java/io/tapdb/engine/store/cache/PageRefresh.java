// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordPatch;
import io.tapdb.engine.store.cache.CachePolicy.Action;
import io.tapdb.invariant.Invariant;
import java.util.Arrays;

/**
 * Applies one flush to the pages of one table. A page with changes is written anew, in place if it
 * can be, and split if it has grown too large. So what is cached stays cached under any load of
 * writes.
 */
final class PageRefresh {
  private static final Invariant NO_STALE_PAGE = new Invariant("a flush leaves no stale page");

  private final Pages pages;
  private final int table;
  private final EntryCursor changes;
  private final long timestamp;
  private final int maxBytes;
  private final Run before = new Run();

  /** The new entries of the page from {@link #low} on. */
  private final Run after = new Run();

  private byte[] low;
  private Page page;

  /** The next changed key; null after the last. */
  private byte[] key;

  private int steps;

  PageRefresh(Pages pages, int table, EntryCursor changes, long timestamp) {
    this.pages = pages;
    this.table = table;
    this.changes = changes;
    this.timestamp = timestamp;
    this.maxBytes = CachePolicy.maxBytes(table);
  }

  void run() {
    step();
    byte[] firstKey = key;
    while (key != null) {
      Directory directory = pages.of(table);
      page = directory.at(key, false);
      if (page == null) {
        skipTo(directory.gapAt(key, false).high());
      } else if (before.read(page, pages.frames)) {
        OptimisticReads.checkValidated(page);

        // after a flush that has failed late, a page may have its patches already
        if (page.timestamp != timestamp) {
          merge();
        } else {
          pages.remove(page);
        }
      }
    }
    if (Invariant.THOROUGH) {
      checkApplied(firstKey);
    }
  }

  /** Goes through the changes again: each lies in a gap, or in a rewritten page that shows it. */
  private void checkApplied(byte[] firstKey) {
    skipTo(firstKey);
    while (key != null) {
      Directory directory = pages.of(table);
      Page cached = directory.at(key, false);
      if (cached == null) {
        skipTo(directory.gapAt(key, false).high());
      } else if (cached.timestamp == timestamp && showsChange(cached)) {
        step();
      } else {
        throw NO_STALE_PAGE.violated(
            "that %s lacks a change flushed at %s", cached, Long.toUnsignedString(timestamp));
      }
    }
  }

  private boolean showsChange(Page cached) {
    byte[] change = changes.value();
    byte[] value = cached.get(pages.frames, key, Integer.MAX_VALUE);
    return value == Page.GONE
        || (RecordPatch.isPatch(table, change) ? value != null : Arrays.equals(value, change));
  }

  private void step() {
    Preemption.checkpointAt(++steps);
    key = changes.next() ? changes.key() : null;
  }

  private void skipTo(byte[] bound) {
    key = null;
    if (bound != null) {
      changes.seek(bound);
      step();
    }
  }

  private void merge() {
    after.truncate(0);
    low = page.low;
    int passed = 0;
    for (; Keys.compare(key, page.high) < 0; step()) {
      int index = before.ceiling(key);
      boolean exists = index < before.count() && before.compare(index, key) == 0;
      after.add(before, passed, index);
      passed = exists ? index + 1 : index;
      byte[] value = changes.value();
      if (RecordPatch.isPatch(table, value)) {
        value = RecordPatch.apply(value, before.value(index));
      }
      if (value != null && !Run.takes(key, value)) {
        // the rest of the page becomes a gap
        finish(after.count() == 0 ? low : Keys.after(after.key(after.count() - 1)));
        return;
      } else if (value != null) {
        after.add(key, value);
      }
      cutWhileLong();
    }
    after.add(before, passed, before.count());
    boolean isWhole = low == page.low && after.fits(after.count(), maxBytes);
    if (!isWhole || !pages.rewrite(page, timestamp, after)) {
      finish(page.high);
    }
  }

  /** Many new entries in a row fill whole pages, which nobody has asked for and evict nothing. */
  private void cutWhileLong() {
    while (after.count() > 1 && after.pageBytes(after.count()) > 2 * maxBytes) {
      pages.remove(page);
      int entries = fitting(CachePolicy.fillBytes(table));
      if (low == page.low || pages.hasRoom()) {
        keep(entries, after.key(entries), low == page.low);
      } else {
        low = after.key(entries);
        after.removeFirst(entries);
      }
    }
  }

  /** Splits what is left in the middle, so that both pages have room to grow. */
  private void finish(byte[] high) {
    pages.remove(page);
    while (!after.fits(after.count(), maxBytes)) {
      int entries = fitting(Math.min(maxBytes, after.pageBytes(after.count()) / 2));
      keep(entries, after.key(entries), true);
    }
    KeyRange rest = new KeyRange(low, high);
    rest = after.count() == 0 ? pages.joinEmpty(table, rest, key) : rest;
    low = rest.low();
    keep(after.count(), rest.high(), true);
  }

  private int fitting(int bytes) {
    int entries = 1;
    while (entries + 1 < after.count() && after.fits(entries + 1, bytes)) {
      entries++;
    }
    return entries;
  }

  private void keep(int entries, byte[] high, boolean wasRead) {
    int lastUse = wasRead ? page.lastUse : pages.lastUse(Action.KEEP_AS_IDLE);
    pages.add(table, new KeyRange(low, high), timestamp, after, entries, lastUse);
    after.removeFirst(entries);
    low = high;
  }
}
