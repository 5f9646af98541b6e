// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.ColumnCache;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.Footprint;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.cache.CachePolicy.Access;
import io.tapdb.engine.store.cache.CachePolicy.Action;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/** The record cache of a node. It takes its memory as it fills, and serves one store at a time. */
public final class PageCache implements RecordCache {
  final Pages pages;
  private final ColumnPages columns;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  private PageCache(Frames frames, long maxHeapBytes) {
    this.pages = new Pages(frames, maxHeapBytes);
    this.columns = new ColumnPages(pages);
  }

  /**
   * A cache of so many bytes in direct buffers.
   *
   * @param maxHeapBytes for the objects of its pages, which take 1 to 5 % of the pages' size
   */
  public static PageCache offHeap(long bytes, long maxHeapBytes) {
    return new PageCache(new Frames(bytes, true), maxHeapBytes);
  }

  /** A small cache whose memory the collector frees as soon as the cache is unused. */
  public static PageCache onHeap(long bytes) {
    return new PageCache(new Frames(bytes, false), bytes / 4);
  }

  /**
   * Sets the capacity, to at most the initial one. One thread at a time calls this.
   *
   * @return the buffers whose contents are not needed until the next call; they must stay readable
   */
  public List<ByteBuffer> resize(long bytes) {
    pages.resize(bytes);
    return pages.frames.retiredSlabs();
  }

  /** The part of this JVM's direct memory that caches have taken. */
  public static long directBytes() {
    return Frames.DIRECT_BYTES.sum();
  }

  @Override
  public byte[] get(Source source, int table, byte[] key, long upTo) {
    while (true) {
      Directory directory = pages.of(table);
      Page page = Page.view(directory.at(key, false));
      if (page == null || !shows(page, upTo)) {
        misses.increment();
        return page == null ? missed(source, table, key, directory) : source.read(table, key);
      }
      int maxLength = source.isMemoryOnly() ? WouldBlock.SHORT_BYTES : Integer.MAX_VALUE;
      byte[] value = page.get(pages.frames, key, maxLength);
      if (value != Page.GONE) {
        OptimisticReads.checkValidated(page);
        hits.increment();
        pages.touch(page);
        return value;
      }
    }
  }

  @Override
  public boolean has(int table, byte[] key, long upTo) {
    Page page = Page.view(pages.of(table).at(key, false));
    return page != null && shows(page, upTo);
  }

  /** Whether a page is old enough for a reader that accepts states up to that timestamp. */
  static boolean shows(Page page, long upTo) {
    return Long.compareUnsigned(page.timestamp, upTo) <= 0;
  }

  private byte[] missed(Source source, int table, byte[] key, Directory directory) {
    boolean isRecord = Tables.kind(table) == Tables.RECORDS;
    // the store's filters tell at once that a new key is missing, so an insert need not wait
    if (source.isMemoryOnly() && !isRecord) {
      return source.read(table, key);
    }
    Access ofRecord = fits(source, table) ? Access.RECORD : Access.OVERSIZE_RECORD;
    Action action = onMiss(source, table, isRecord ? ofRecord : Access.SEEK);
    byte[] value = source.read(table, key);
    if (action != Action.PASS && (value == null || Run.takes(key, value))) {
      try (PageLoader loader = new PageLoader(pages, source, table, new Run())) {
        loader.load(directory.gapAt(key, false), key, false, action);
      }
    }
    return value;
  }

  /**
   * Asks the policy about a gap.
   *
   * @throws WouldBlock if the reader must not wait, and the gap is one that a page could fill
   */
  Action onMiss(Source source, int table, Access access) {
    if (pages.frames.capacity() == 0
        || !source.isNewest()
        || CachePolicy.hasHugeRecords(source.totals(table))) {
      return Action.PASS;
    } else if (source.isMemoryOnly()) {
      throw WouldBlock.INSTANCE;
    }
    return pages.onMiss(access);
  }

  Access scanAccess(Source source, int table) {
    return fits(source, table) ? Access.SCAN : Access.OVERSIZE_SCAN;
  }

  private boolean fits(Source source, int table) {
    return source.totals(table).bytes() <= (long) pages.frames.capacity() * Frames.BYTES;
  }

  @Override
  public EntryCursor scan(Source source, int table, KeyRange range, boolean reverse, long upTo) {
    return new PagedScan(this, source, table, range, reverse, upTo);
  }

  @Override
  public boolean isOffHeap() {
    return pages.frames.direct;
  }

  @Override
  public boolean holds(int table) {
    synchronized (pages) {
      return !pages.of(table).isEmpty() || hasColumns(table);
    }
  }

  private boolean hasColumns(int table) {
    return !pages.of(ColumnPages.tableOf(table)).isEmpty();
  }

  @Override
  public ColumnCache columns() {
    return columns;
  }

  @Override
  public void refresh(int table, EntryCursor changes, long timestamp) {
    if (hasColumns(table)) {
      columns.markStale(table, changes);
      changes.seek(Tables.recordKey(0));
    }
    new PageRefresh(pages, table, changes, timestamp).run();
  }

  @Override
  public void drop(int table) {
    pages.drop(table);
    pages.drop(ColumnPages.tableOf(table));
  }

  @Override
  public void clear() {
    pages.clear();
  }

  @Override
  public Footprint footprint() {
    return new Footprint(
        (long) pages.frames.used() * Frames.BYTES, (long) pages.frames.capacity() * Frames.BYTES);
  }

  @Override
  public Footprint directoryFootprint() {
    return pages.onHeap();
  }

  @Override
  public Map<String, Long> statistics() {
    Map<String, Long> facts = new TreeMap<>();
    facts.put("bytes", footprint().bytes());
    facts.put("columnBytes", (long) pages.columnFrames() * Frames.BYTES);
    facts.put("columnsBuilt", columns.built());
    facts.put("entries", pages.count());
    facts.put("evictions", pages.evictions());
    facts.put("hits", hits.sum());
    facts.put("maxBytes", footprint().maxBytes());
    facts.put("misses", misses.sum());
    return facts;
  }

  /** Checks every page and frame, and blocks changes meanwhile; for the end of a test. */
  public void checkInvariants() {
    pages.checkInvariants();
  }
}
