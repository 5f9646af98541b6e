// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.OpTime;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;

/** One state of a {@link SplitStore}. */
record SplitSnapshot(
    StableSnapshot disk,
    Map<Integer, PSortedMap<byte[], byte[]>> memory,
    Map<Integer, Long> heapBytes,
    long maxMemoryBytes)
    implements StableSnapshot {

  @Override
  public OpTime flushed() {
    return disk.flushed();
  }

  @Override
  public List<Integer> tables() {
    return Stream.concat(disk.tables().stream(), memory.keySet().stream().sorted()).toList();
  }

  @Override
  public long heapBytesOf(int table, int recordTable, long records) {
    PSortedMap<byte[], byte[]> flushed = memory.get(recordTable);
    return flushed == null || flushed.isEmpty()
        ? 0
        : heapBytes.getOrDefault(table, 0L) / flushed.size() * Math.min(records, flushed.size());
  }

  @Override
  public byte[] get(int table, byte[] key) {
    if (!Tables.isInMemory(table)) {
      return disk.get(table, key);
    }
    PSortedMap<byte[], byte[]> entries = memory.get(table);
    return entries == null ? null : entries.get(key);
  }

  @Override
  public boolean mayHave(int table, byte[] key) {
    return Tables.isInMemory(table) ? get(table, key) != null : disk.mayHave(table, key);
  }

  @Override
  public byte[] getFromMemory(int table, byte[] key) {
    return Tables.isInMemory(table) ? get(table, key) : disk.getFromMemory(table, key);
  }

  @Override
  public EntryCursor scan(int table, KeyRange range, boolean reverse) {
    return Tables.isInMemory(table)
        ? new Walk(memory.get(table), range, reverse)
        : disk.scan(table, range, reverse);
  }

  @Override
  public EntryCursor scanOnce(int table, KeyRange range) {
    return Tables.isInMemory(table) ? scan(table, range, false) : disk.scanOnce(table, range);
  }

  @Override
  public EntryCursor scanFromMemory(int table, KeyRange range, boolean reverse) {
    return Tables.isInMemory(table)
        ? scan(table, range, reverse)
        : disk.scanFromMemory(table, range, reverse);
  }

  @Override
  public Optional<PrefetchingScan.Prefetcher> prefetcher() {
    return disk.prefetcher();
  }

  @Override
  public boolean isSlow() {
    return disk.isSlow();
  }

  @Override
  public boolean tryReadBeside(Runnable read) {
    return disk.tryReadBeside(read);
  }

  @Override
  public int maxKeyLength() {
    return disk.maxKeyLength();
  }

  @Override
  public void close() {
    disk.close();
  }

  private static final class Walk implements EntryCursor {
    /** Null for a table without entries. */
    private final PSortedMap<byte[], byte[]> entries;

    private final boolean reverse;
    private KeyRange range;
    private Iterator<Map.Entry<byte[], byte[]>> left;
    private Map.Entry<byte[], byte[]> entry;

    Walk(PSortedMap<byte[], byte[]> entries, KeyRange range, boolean reverse) {
      this.entries = entries;
      this.range = range;
      this.reverse = reverse;
      this.left = open();
    }

    private Iterator<Map.Entry<byte[], byte[]>> open() {
      if (entries == null || range.isEmpty()) {
        return Collections.emptyIterator();
      }
      PSortedMap<byte[], byte[]> inside = entries;
      inside = range.low() == null ? inside : inside.tailMap(range.low(), true);
      inside = range.high() == null ? inside : inside.headMap(range.high(), false);
      return (reverse ? inside.descendingMap() : inside).entrySet().iterator();
    }

    @Override
    public boolean next() {
      entry = left.hasNext() ? left.next() : null;
      return entry != null;
    }

    @Override
    public byte[] key() {
      return entry.getKey();
    }

    @Override
    public byte[] value() {
      return entry.getValue();
    }

    @Override
    public void seek(byte[] bound) {
      range = range.from(bound, reverse);
      left = open();
    }
  }
}
