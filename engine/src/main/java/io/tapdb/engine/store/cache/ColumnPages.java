// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.document.Operation;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.store.CachedColumn;
import io.tapdb.engine.store.ColumnCache;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.cache.CachePolicy.Action;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Columns as {@link Page}s with one entry, so that they are found, evicted and counted like all
 * others. Those of a collection form a table of their own, by range and name. A value is
 *
 * <pre>
 * | a bit for each stale record | a bit for each present one | the block |
 * </pre>
 *
 * A flush sets stale bits in place. That needs no sequence number: no bit is ever cleared, and a
 * reader that needs the new ones gets its view after the flush.
 */
final class ColumnPages implements ColumnCache {
  private final Pages pages;
  private final int rangeIds;
  private final int bitmapBytes;
  private final ScanHistory history = new ScanHistory();
  private final AtomicLong staleReads = new AtomicLong();
  private final LongAdder built = new LongAdder();

  ColumnPages(Pages pages) {
    this.pages = pages;
    this.rangeIds = CachePolicy.rangeIds(pages.frames.capacity());
    this.bitmapBytes = Math.ceilDiv(rangeIds, Byte.SIZE);
  }

  /** The table with the columns of a collection; no table of the store is negative. */
  static int tableOf(int recordTable) {
    return ~recordTable;
  }

  static boolean isColumn(Page page) {
    return page.table < 0;
  }

  private static byte[] keyOf(long range, String field) {
    byte[] name = field.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Long.BYTES + name.length).putLong(range).put(name).array();
  }

  @Override
  public int rangeIds() {
    return rangeIds;
  }

  @Override
  public void noteScan(int table, int shape) {
    history.noteScan(table, shape);
  }

  @Override
  public boolean grantsColumns(int table, int shape, Set<String> fields) {
    return history.grantsColumns(table, shape, fields);
  }

  @Override
  public CachedColumn get(int table, long range, String field, long upTo) {
    Page page = Page.view(pages.of(tableOf(table)).at(keyOf(range, field), false));
    if (page == null || !PageCache.shows(page, upTo)) {
      return null;
    }
    byte[] bits = page.value(pages.frames, 0, 2 * bitmapBytes);
    byte[] block = page.value(pages.frames, 2 * bitmapBytes, page.valueBytes);
    if (block == Page.GONE) {
      return null;
    }
    OptimisticReads.checkValidated(page);
    pages.touch(page);
    return new CachedColumn(
        BitSet.valueOf(ByteBuffer.wrap(bits, bitmapBytes, bitmapBytes)),
        BitSet.valueOf(ByteBuffer.wrap(bits, 0, bitmapBytes)),
        block);
  }

  @Override
  public boolean admits(RecordCache.Source source) {
    return source.isNewest()
        && pages.frames.capacity() > 1
        && pages.onMiss(CachePolicy.ofColumn(pages.columnFrames(), pages.frames.capacity()))
            != Action.PASS;
  }

  @Override
  public void keep(
      RecordCache.Source source, int table, long range, String field, CachedColumn column) {
    byte[] key = keyOf(range, field);
    int room = CachePolicy.maxColumnBytes(pages.frames.capacity()) - 2 * bitmapBytes;
    byte[] block = column.block().length > room ? Keys.LEAST : column.block();
    byte[] value = LargeBuffers.allocate(2 * bitmapBytes + block.length);
    ByteBuffer.wrap(value)
        .put(0, column.stale().toByteArray())
        .put(bitmapBytes, column.present().toByteArray())
        .put(2 * bitmapBytes, block);
    Run run = new Run();
    run.add(key, value);
    synchronized (pages) {
      // a flush that has begun to mark the columns would overlook this one
      if (source.isNewest() && Run.takes(key, value)) {
        Page before = pages.of(tableOf(table)).at(key, false);
        if (before != null) {
          pages.remove(before);
        }
        pages.add(
            tableOf(table),
            new KeyRange(key, Keys.after(key)),
            source.timestamp(),
            run,
            1,
            pages.lastUse(Action.KEEP));
        built.increment();
      }
    }
  }

  @Override
  public boolean isDueForRebuild(int staleRecords) {
    if (staleRecords == 0
        || !CachePolicy.rebuildsAfter(staleReads.addAndGet(staleRecords), rangeIds)) {
      return false;
    }
    staleReads.set(0);
    return true;
  }

  /** Marks the records that a flush changes, range by range. It leaves the cursor anywhere. */
  void markStale(int table, EntryCursor changes) {
    byte[] marks = new byte[bitmapBytes];
    boolean more = changes.next();
    while (more) {
      long range = Tables.recordId(changes.key()) / rangeIds;
      Arrays.fill(marks, (byte) 0);
      for (; more && Tables.recordId(changes.key()) / rangeIds == range; more = changes.next()) {
        int record = (int) (Tables.recordId(changes.key()) % rangeIds);
        marks[record / Byte.SIZE] |= (byte) (1 << (record % Byte.SIZE));
      }
      mark(table, range, marks);
      Preemption.checkpoint(Operation.UNSTOPPABLE);
    }
  }

  private void mark(int table, long range, byte[] marks) {
    byte[] stale = new byte[bitmapBytes];
    synchronized (pages) {
      Directory directory = pages.of(tableOf(table));
      for (Page page = directory.ceiling(Tables.recordKey(range));
          page != null && Keys.head(page.low) == range;
          page = directory.ceiling(page.high)) {
        pages.frames.read(page.frames, page.valuesAt(), stale, 0, bitmapBytes);
        for (int i = 0; i < bitmapBytes; i++) {
          stale[i] |= marks[i];
        }
        pages.frames.write(page.frames, page.valuesAt(), stale, 0, bitmapBytes);
      }
    }
  }

  /** How many columns have been made. */
  long built() {
    return built.sum();
  }
}
