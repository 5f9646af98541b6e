// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;
import java.util.concurrent.CompletableFuture;

/**
 * A lookup that another thread makes before its reader needs the value. It goes through the cache
 * like any other, but hands over the value before it loads a page, so nobody waits for that. What
 * is long or fails is left to the reader, who is charged for it or gets the error.
 */
final class EarlyRead implements Runnable, RecordCache.Source {
  /** Stands for a value that the reader has to look up itself. */
  static final byte[] LEFT = new byte[0];

  private final RecordCache cache;
  private final RecordCache.Source reader;
  private final StableSnapshot stored;
  private final int table;
  private final byte[] key;
  private final CompletableFuture<byte[]> value = new CompletableFuture<>();

  EarlyRead(
      RecordCache cache, RecordCache.Source reader, StableSnapshot stored, int table, byte[] key) {
    this.cache = cache;
    this.reader = reader;
    this.stored = stored;
    this.table = table;
    this.key = key;
  }

  /** Waits for the value, which is that of the reader's own state of the stable store. */
  byte[] await() {
    return value.join();
  }

  @Override
  public void run() {
    try {
      handOver(cache.get(this, table, key, reader.timestamp()));
    } catch (RuntimeException leftToTheReader) {
      // it meets the same
    } finally {
      value.complete(LEFT);
    }
  }

  private byte[] handOver(byte[] found) {
    value.complete(found != null && found.length > WouldBlock.SHORT_BYTES ? LEFT : found);
    return found;
  }

  @Override
  public byte[] read(int ofTable, byte[] sought) {
    return handOver(stored.get(ofTable, sought));
  }

  @Override
  public EntryCursor read(int ofTable, KeyRange range, boolean reverse) {
    return reader.read(ofTable, range, reverse);
  }

  @Override
  public long timestamp() {
    return reader.timestamp();
  }

  @Override
  public boolean isNewest() {
    return reader.isNewest();
  }

  @Override
  public boolean isMemoryOnly() {
    return false;
  }

  @Override
  public CollectionTotals totals(int ofTable) {
    return reader.totals(ofTable);
  }
}
