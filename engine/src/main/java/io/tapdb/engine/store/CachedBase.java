// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The stable store of one view, read through the {@link RecordCache}. Used by one thread, and by
 * the prefetchers of its scans and its {@link EarlyRead}s.
 */
final class CachedBase implements RecordCache.Source {
  /** A reader that must not wait takes only so many values from the memory engine. */
  private static final int MAX_WITHOUT_WAITING = 128;

  private final VersionStore store;
  private final View view;
  private boolean memoryOnly;
  private int readWithoutWaiting;

  /** Cached records are read too fast to be worth a second thread. */
  private boolean hasScannedFiles;

  /** Of the time series collection that was read last. */
  private SeriesRecords measurements;

  /** Runs before the next lookup that has to wait for a slow disk; or null. */
  private Runnable beforeSlowRead;

  /** By table and key, the last lookups that were begun early; null before the first. */
  private Map<Integer, Map<ByteBuffer, EarlyRead>> early;

  CachedBase(VersionStore store, View view) {
    this.store = store;
    this.view = view;
  }

  /** Brings the cache up to date with a flush, while readers still find its keys in the layer. */
  static void refresh(RecordCache cache, SealedLayer flushed) {
    flushed.dropped().forEach(cache::drop);
    long timestamp = flushed.last().timestamp();
    for (int table : flushed.tables()) {
      if (cache.holds(table)) {
        try (EntryCursor changes = flushed.layer().cursor(table, KeyRange.ALL, false, timestamp)) {
          cache.refresh(table, changes, timestamp);
        }
      }
    }
  }

  /** Only a table that a flush stores just as its layer has it can be refreshed from that layer. */
  static boolean isCacheable(int table) {
    return (table >>> 2) < Tables.IN_MEMORY
        && (table & 3) != Tables.SERIES
        && table != Tables.COUNTERS;
  }

  void memoryOnly() {
    memoryOnly = true;
  }

  /** The value of the key, or null; see {@link RecordCache#get}. */
  byte[] get(int table, byte[] key, long upTo) {
    if (isCacheable(table)) {
      byte[] value = early == null ? EarlyRead.LEFT : takeEarly(table, key);
      return value != EarlyRead.LEFT ? value : store.cache().get(this, table, key, upTo);
    }
    return Tables.isSeriesRecords(table) ? measurement(table, key) : read(table, key);
  }

  void beforeSlowRead(Runnable once) {
    beforeSlowRead = once;
  }

  /** Begins the lookups of those keys that are not cached, as far as threads are free. */
  void readEarly(int table, List<byte[]> keys, long upTo) {
    CollectionTotals totals = totals(table);
    if (!isCacheable(table) || totals.bytes() > totals.records() * WouldBlock.SHORT_BYTES) {
      return;
    }
    early = early == null ? new HashMap<>() : early;
    Map<ByteBuffer, EarlyRead> begun = new HashMap<>();
    early.put(table, begun);
    for (byte[] key : keys) {
      if (!store.cache().has(table, key, upTo)) {
        EarlyRead read = new EarlyRead(store.cache(), this, view.base(), table, key);
        if (!view.base().tryReadBeside(read)) {
          return;
        }
        begun.put(ByteBuffer.wrap(key), read);
      }
    }
  }

  /** An entry of an index is asked for twice: to begin its record early, and in its turn. */
  private byte[] takeEarly(int table, byte[] key) {
    Map<ByteBuffer, EarlyRead> begun = early.get(table);
    EarlyRead read = begun == null ? null : begun.get(ByteBuffer.wrap(key));
    if (read == null) {
      return EarlyRead.LEFT;
    }
    if (Tables.kind(table) == Tables.RECORDS) {
      begun.remove(ByteBuffer.wrap(key));
    }
    return read.await();
  }

  /** Iterates over a range of a table through that cache; see {@link RecordCache#scan}. */
  EntryCursor scan(RecordCache cache, int table, KeyRange range, boolean reverse, long upTo) {
    if (!isCacheable(table)) {
      return read(table, range, reverse);
    }
    EntryCursor own = cache.scan(this, table, range, reverse, upTo);
    CollectionTotals totals = totals(table);
    if (reverse || totals.bytes() < PrefetchingScan.STRETCH_BYTES) {
      return own;
    }
    // a query closes its snapshot before its cursors, so a prefetcher has to hold the view itself
    BiConsumer<KeyRange, Consumer<EntryCursor>> lender =
        (part, reader) -> {
          if (view.acquire()) {
            try (EntryCursor lent = cache.scan(this, table, part, false, upTo)) {
              reader.accept(lent);
            } finally {
              view.release();
            }
          }
        };
    return new PrefetchingScan(own, range, totals, this::prefetcher, lender);
  }

  private Optional<PrefetchingScan.Prefetcher> prefetcher() {
    return hasScannedFiles ? view.base().prefetcher() : Optional.empty();
  }

  private byte[] measurement(int table, byte[] key) {
    if (memoryOnly) {
      throw WouldBlock.INSTANCE;
    }
    if (measurements == null || measurements.table() != table) {
      measurements = new SeriesRecords(view.base(), table);
    }
    return measurements.get(Tables.recordId(key));
  }

  @Override
  public long timestamp() {
    return view.firstTimestamp();
  }

  @Override
  public boolean isNewest() {
    return store.currentState() == view.state();
  }

  @Override
  public boolean isMemoryOnly() {
    return memoryOnly;
  }

  @Override
  public CollectionTotals totals(int table) {
    return Tables.kind(table) == Tables.RECORDS ? store.published(table) : CollectionTotals.NONE;
  }

  @Override
  public byte[] read(int table, byte[] key) {
    if (beforeSlowRead != null && !memoryOnly && isCacheable(table) && view.base().isSlow()) {
      Runnable once = beforeSlowRead;
      beforeSlowRead = null;
      once.run();
    }
    if (!memoryOnly || Tables.isInMemory(table)) {
      return view.base().get(table, key);
    }
    byte[] value = view.base().getFromMemory(table, key);
    if (value != null && ++readWithoutWaiting > MAX_WITHOUT_WAITING) {
      throw WouldBlock.INSTANCE;
    }
    return value;
  }

  @Override
  public EntryCursor read(int table, KeyRange range, boolean reverse) {
    if (Tables.isSeriesRecords(table)) {
      return new SeriesRecords(view.base(), table).scan(range, reverse);
    }
    if (memoryOnly) {
      return view.base().scanFromMemory(table, range, reverse);
    }
    if (reverse || Tables.kind(table) != Tables.RECORDS) {
      return view.base().scan(table, range, reverse);
    }
    // the block cache is small, and records that are read again get into pages
    hasScannedFiles = true;
    return view.base().scanOnce(table, range);
  }
}
