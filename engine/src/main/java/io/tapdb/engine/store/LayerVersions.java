// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Iterator;

/** All versions of a memtable in the order in which they are spilled. */
final class LayerVersions implements SpillStore.Versions {
  private final Memtable memtable;
  private final Iterator<Integer> tables;
  private final KeyBloomFilter.Keys passed = new KeyBloomFilter.Keys();
  private int table;
  private EntryCursor keys;
  private VersionChain version;
  private byte[] value;

  LayerVersions(Memtable memtable) {
    this.memtable = memtable;
    this.tables = memtable.tables().iterator();
  }

  @Override
  public boolean next() {
    if (version != null && version.older() != null) {
      version = version.older();
      value = version.value().get();
      return true;
    }
    while (keys == null || !keys.next()) {
      if (!tables.hasNext()) {
        return false;
      }
      table = tables.next();
      keys = memtable.cursor(table, KeyRange.ALL, false, memtable.lastTimestamp());
    }
    version = memtable.versions(table, keys.key());
    passed.add(table, keys.key());
    value = version.value().get();
    return true;
  }

  /** A filter with all keys iterated so far. */
  KeyBloomFilter filter() {
    return passed.filter();
  }

  @Override
  public int table() {
    return table;
  }

  @Override
  public byte[] key() {
    return keys.key();
  }

  @Override
  public long timestamp() {
    return version.timestamp();
  }

  @Override
  public byte[] value() {
    return value;
  }
}
