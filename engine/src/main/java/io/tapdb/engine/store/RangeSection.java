// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** A section that is read in ranges: a skip list, over the keys of an index build. */
final class RangeSection extends Section {
  private final ConcurrentSkipListMap<byte[], Version> versions =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

  /** Null unless an index build has filled this section. */
  private volatile FilledKeys filled;

  @Override
  Version newest(byte[] key) {
    FilledKeys built = filled;
    return built == null ? versions.get(key) : built.below(versions.get(key), key);
  }

  boolean isFilled() {
    return filled != null;
  }

  /** Adds keys of an index that is being built; writer only. */
  void fill(KeyRun keys, long timestamp) {
    if (filled == null) {
      filled = new FilledKeys(timestamp);
    }
    filled.add(keys);
  }

  @Override
  Version put(byte[] key, long timestamp, byte[] value) {
    // most keys of an index are new, so this takes one descent instead of two
    Version before = versions.putIfAbsent(key, new Version(timestamp, value, null));
    if (before != null) {
      versions.put(key, Version.after(before, timestamp, value));
    }
    return before;
  }

  @Override
  EntryCursor cursor(KeyRange range, boolean reverse, long readTimestamp) {
    EntryCursor written = new Walk(range, reverse, readTimestamp);
    FilledKeys built = filled;
    if (built == null || !built.isVisibleAt(readTimestamp)) {
      return written;
    }
    List<EntryCursor> layers = new ArrayList<>(List.of(written));
    layers.addAll(built.cursors(range, reverse));
    return new MergedCursor(layers, reverse, true);
  }

  @Override
  boolean hasNewer(byte[] prefix, long timestamp) {
    for (Map.Entry<byte[], Version> entry : versions.tailMap(prefix, true).entrySet()) {
      if (!KeyRange.startsWith(entry.getKey(), prefix)) {
        return false;
      }
      if (Long.compareUnsigned(entry.getValue().timestamp, timestamp) > 0) {
        return true;
      }
    }
    return false;
  }

  private final class Walk implements EntryCursor {
    private final boolean reverse;
    private final long readTimestamp;
    private Runnable whileSkipping = () -> {};
    private KeyRange range;
    private Iterator<Map.Entry<byte[], Version>> entries;
    private byte[] key;
    private Version version;

    Walk(KeyRange range, boolean reverse, long readTimestamp) {
      this.range = range;
      this.reverse = reverse;
      this.readTimestamp = readTimestamp;
      this.entries = open();
    }

    private Iterator<Map.Entry<byte[], Version>> open() {
      ConcurrentNavigableMap<byte[], Version> inside = versions;
      if (range.low() != null) {
        inside = inside.tailMap(range.low(), true);
      }
      if (range.high() != null) {
        if (range.low() != null && Arrays.compareUnsigned(range.low(), range.high()) > 0) {
          return java.util.Collections.emptyIterator();
        }
        inside = inside.headMap(range.high(), false);
      }
      return (reverse ? inside.descendingMap() : inside).entrySet().iterator();
    }

    @Override
    public boolean next() {
      for (int later = 1; entries.hasNext(); later++) {
        Map.Entry<byte[], Version> entry = entries.next();
        version = entry.getValue().at(readTimestamp);
        if (version != null) {
          key = entry.getKey();
          return true;
        }
        if (later % MergedCursor.LONG_RUN == 0) {
          whileSkipping.run();
        }
      }
      return false;
    }

    @Override
    public void whileSkipping(Runnable check) {
      whileSkipping = check;
    }

    @Override
    public byte[] key() {
      return key;
    }

    @Override
    public byte[] value() {
      return version.value;
    }

    @Override
    public void seek(byte[] bound) {
      range = range.from(bound, reverse);
      entries = open();
    }
  }
}
