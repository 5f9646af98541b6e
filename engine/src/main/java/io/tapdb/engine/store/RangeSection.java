// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.List;

/** A section that is read in ranges: a tree, over the keys of an index build. */
final class RangeSection extends Section {
  private final VersionTree versions = new VersionTree();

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
    return versions.put(key, timestamp, value);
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
    VersionTree.Walk keys = versions.walk(KeyRange.prefix(prefix), false);
    while (keys.next()) {
      if (Long.compareUnsigned(keys.newest().timestamp, timestamp) > 0) {
        return true;
      }
    }
    return false;
  }

  private final class Walk implements EntryCursor {
    private final VersionTree.Walk keys;
    private final long readTimestamp;
    private Runnable whileSkipping = () -> {};
    private Version version;

    Walk(KeyRange range, boolean reverse, long readTimestamp) {
      this.keys = versions.walk(range, reverse);
      this.readTimestamp = readTimestamp;
    }

    @Override
    public boolean next() {
      for (int later = 1; keys.next(); later++) {
        version = keys.newest().at(readTimestamp);
        if (version != null) {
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
      return keys.key();
    }

    @Override
    public byte[] value() {
      return version.value;
    }

    @Override
    public void seek(byte[] bound) {
      keys.seek(bound);
    }
  }
}
