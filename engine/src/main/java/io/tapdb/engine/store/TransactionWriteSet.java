// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The uncommitted writes of one transaction. They form a private layer over its {@link Snapshot},
 * so that it reads its own writes. Every key has one value, visible at any timestamp.
 *
 * <p>The fixed overhead is small, because thousands of transactions may be open. Used by one thread
 * at a time; cursors stay valid across writes.
 */
public final class TransactionWriteSet implements Layer {
  /** The heap size of an entry besides its key and value. */
  public static final int ENTRY_BYTES = 128;

  private final Map<Integer, NavigableMap<byte[], Version>> tables = new HashMap<>(8);
  private long heapBytes;

  /** Adds or replaces a value; null removes the key. */
  public void put(int table, byte[] key, byte[] value) {
    Version before =
        tables
            .computeIfAbsent(table, any -> new TreeMap<>(Arrays::compareUnsigned))
            .put(key, new Version(0, value));
    heapBytes += before == null ? bytes(key, value) : bytes(key, value) - bytes(key, before.value);
  }

  private static int bytes(byte[] key, byte[] value) {
    return ENTRY_BYTES + key.length + (value == null ? 0 : value.length);
  }

  /** Whether the transaction has written or removed that record. */
  public boolean hasRecord(int table, long recordId) {
    return findRecord(table, recordId, 0) != null;
  }

  List<Long> records(int table) {
    return tables.getOrDefault(table, Collections.emptyNavigableMap()).keySet().stream()
        .map(Tables::recordId)
        .toList();
  }

  /** The largest record id that the transaction has written to in a table; 0 for none. */
  long lastRecord(int table) {
    return tables.containsKey(table) ? Tables.recordId(tables.get(table).lastKey()) : 0;
  }

  /** The tables with entries. */
  public Set<Integer> tables() {
    return tables.keySet();
  }

  @Override
  public Version find(int table, byte[] key, long readTimestamp) {
    NavigableMap<byte[], Version> entries = tables.get(table);
    return entries == null ? null : entries.get(key);
  }

  @Override
  public Version findRecord(int table, long recordId, long readTimestamp) {
    return tables.containsKey(table) ? find(table, Tables.recordKey(recordId), 0) : null;
  }

  @Override
  public EntryCursor cursor(int table, KeyRange range, boolean reverse, long readTimestamp) {
    NavigableMap<byte[], Version> entries = tables.get(table);
    return entries == null ? null : new WriteSetCursor(entries, range, reverse);
  }

  @Override
  public long lastTimestamp() {
    return 0;
  }

  @Override
  public long heapBytes() {
    return heapBytes;
  }

  /** Seeks from the previous key at every step, so that writes do not invalidate it. */
  private static final class WriteSetCursor implements EntryCursor {
    private final NavigableMap<byte[], Version> entries;
    private final boolean reverse;
    private KeyRange range;
    private Map.Entry<byte[], Version> current;
    private boolean begun;

    WriteSetCursor(NavigableMap<byte[], Version> entries, KeyRange range, boolean reverse) {
      this.entries = entries;
      this.range = range;
      this.reverse = reverse;
    }

    @Override
    public boolean next() {
      Map.Entry<byte[], Version> found = begun ? following() : first();
      begun = true;
      if (found == null || !range.contains(found.getKey())) {
        return false;
      }
      current = found;
      return true;
    }

    private Map.Entry<byte[], Version> first() {
      if (reverse) {
        return range.high() == null ? entries.lastEntry() : entries.lowerEntry(range.high());
      }
      return range.low() == null ? entries.firstEntry() : entries.ceilingEntry(range.low());
    }

    private Map.Entry<byte[], Version> following() {
      if (current == null) {
        return first();
      }
      return reverse ? entries.lowerEntry(current.getKey()) : entries.higherEntry(current.getKey());
    }

    @Override
    public byte[] key() {
      return current.getKey();
    }

    @Override
    public byte[] value() {
      return current.getValue().value;
    }

    @Override
    public void seek(byte[] bound) {
      range = range.from(bound, reverse);
      current = null;
      begun = false;
    }

    @Override
    public void close() {
      current = null;
    }
  }
}
