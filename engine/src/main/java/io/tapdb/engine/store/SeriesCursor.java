// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.engine.column.SeriesKey;
import io.tapdb.engine.column.Slice;
import java.util.Arrays;

/**
 * Iterates over the measurements of a collection by series and time, in one direction: the blocks
 * of the stable store, cut where rows that are not flushed yet replace, remove or lie between
 * theirs. Used by one thread.
 */
public final class SeriesCursor implements AutoCloseable {
  private final EntryCursor rows;
  private final StoredSlices stored;
  private final boolean reverse;
  private Runnable whileSkipping = () -> {};

  /** The key of the next unflushed row, once it has been read; null after the last. */
  private byte[] rowKey;

  private boolean rowIsRead;

  /** The flushed rows that are next, or null if they have not been read. */
  private Slice rest;

  private Slice slice;

  SeriesCursor(EntryCursor rows, StoredSlices stored, boolean reverse) {
    this.rows = rows;
    this.stored = stored;
    this.reverse = reverse;
  }

  /** Steps to the next slice; false after the last one. */
  public boolean next() {
    for (int removed = 1; ; removed++) {
      readRow();
      rest = rest == null ? stored.next() : rest;
      int first = rest == null ? 0 : flushedBeforeRow();
      if (first > 0) {
        slice = take(first);
        return true;
      }
      if (rowKey == null) {
        return false;
      }
      if (rest != null && isReplaced(reverse ? rest.size() - 1 : 0)) {
        take(1);
      }
      rowIsRead = false;
      if (rows.value() != null) {
        slice = Slice.of(rowKey, rows.value());
        return true;
      }
      if (removed % MergedCursor.LONG_RUN == 0) {
        whileSkipping.run();
      }
    }
  }

  private void readRow() {
    if (!rowIsRead) {
      rowKey = rows.next() ? rows.key() : null;
      rowIsRead = true;
    }
  }

  private int flushedBeforeRow() {
    if (rowKey == null) {
      return rest.size();
    }
    int smaller = rest.rowsBefore(rowKey);
    return reverse
        ? rest.size() - smaller - (smaller < rest.size() && isReplaced(smaller) ? 1 : 0)
        : smaller;
  }

  private boolean isReplaced(int row) {
    return rest.recordId(row) == SeriesKey.recordId(rowKey) && Arrays.equals(rest.key(row), rowKey);
  }

  private Slice take(int count) {
    int cut = reverse ? rest.size() - count : count;
    Slice lower = rest.part(0, cut);
    Slice upper = rest.part(cut, rest.size());
    rest = reverse ? lower : upper;
    return reverse ? upper : lower;
  }

  /** Its rows ascend in both directions. */
  public Slice slice() {
    return slice;
  }

  /** As {@link EntryCursor#seek}; rows that it has returned do not come again. */
  public void seek(byte[] bound) {
    readRow();
    if (rowKey != null && (Arrays.compareUnsigned(rowKey, bound) >= 0) == reverse) {
      rows.seek(bound);
      rowIsRead = false;
    }
    stored.seek(bound);
    rest = rest == null ? null : stored.clip(rest);
  }

  /** As {@link EntryCursor#whileSkipping}. */
  public void whileSkipping(Runnable check) {
    whileSkipping = check;
    rows.whileSkipping(check);
    stored.whileSkipping(check);
  }

  @Override
  public void close() {
    rows.close();
    stored.close();
  }
}
