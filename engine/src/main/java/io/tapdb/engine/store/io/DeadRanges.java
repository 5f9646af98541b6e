// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.StableStore;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Ranges of RocksDB's keys in which scans of one state have found only deleted entries, so that the
 * next scan jumps over them. Such entries stay in the files for as long as history may be read, and
 * each reader of a queue would step over all that were consumed in that time. Thread-safe.
 */
final class DeadRanges {
  private static final int MAX_RANGES = 256;
  private static final int MAX_KEY_BYTES = 2048;

  /** The first key of each range, and the first one after it. No two ranges touch. */
  private final TreeMap<byte[], byte[]> ranges = new TreeMap<>(Arrays::compareUnsigned);

  /** Notes that no key from the first bound up to the second, which is left out, has a value. */
  synchronized void add(byte[] from, byte[] to) {
    if (!isBefore(from, to) || Math.max(from.length, to.length) > MAX_KEY_BYTES) {
      return;
    }
    byte[] low = from;
    byte[] high = to;
    Map.Entry<byte[], byte[]> touched = ranges.floorEntry(high);
    while (touched != null && !isBefore(touched.getValue(), low)) {
      low = isBefore(touched.getKey(), low) ? touched.getKey() : low;
      high = isBefore(high, touched.getValue()) ? touched.getValue() : high;
      ranges.remove(touched.getKey());
      touched = ranges.floorEntry(high);
    }
    if (ranges.size() == MAX_RANGES) {
      ranges.clear();
    }
    ranges.put(low, high);
  }

  /** The range that has the key, as its two bounds, or null. */
  synchronized Map.Entry<byte[], byte[]> around(byte[] key) {
    Map.Entry<byte[], byte[]> range = ranges.floorEntry(key);
    return range != null && isBefore(key, range.getValue()) ? range : null;
  }

  synchronized DeadRanges copy() {
    DeadRanges copy = new DeadRanges();
    copy.ranges.putAll(ranges);
    return copy;
  }

  /** The same entries; as they are read, each range is made to end before the first value in it. */
  synchronized StableStore.Entries cutBy(StableStore.Entries flushed) {
    return ranges.isEmpty() ? flushed : new Cutting(flushed);
  }

  private synchronized boolean reachesInto(int table) {
    Map.Entry<byte[], byte[]> last = ranges.lowerEntry(RocksKeys.first(table + 1));
    return last != null && isBefore(RocksKeys.first(table), last.getValue());
  }

  private synchronized void cut(byte[] key) {
    Map.Entry<byte[], byte[]> range = around(key);
    if (range != null) {
      ranges.remove(range.getKey());
      add(range.getKey(), key);
    }
  }

  private static boolean isBefore(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other) < 0;
  }

  private final class Cutting implements StableStore.Entries {
    private final StableStore.Entries all;
    private int table = -1;
    private boolean hasRanges;

    Cutting(StableStore.Entries all) {
      this.all = all;
    }

    @Override
    public boolean next() {
      if (!all.next()) {
        return false;
      }
      if (all.table() != table) {
        table = all.table();
        hasRanges = reachesInto(table);
      }
      if (hasRanges && all.value() != null) {
        cut(RocksKeys.key(table, all.key()));
      }
      return true;
    }

    @Override
    public int table() {
      return all.table();
    }

    @Override
    public byte[] key() {
      return all.key();
    }

    @Override
    public byte[] value() {
      return all.value();
    }
  }
}
