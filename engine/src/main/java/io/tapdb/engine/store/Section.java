// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * The versions of one table in one memtable: one writer, the commit lane, and many readers.
 *
 * <p>A read uses a timestamp that was published before it began.
 */
abstract sealed class Section permits RecordSection, PointSection, RangeSection, RunSection {
  static Section of(int table) {
    return switch (Tables.kind(table)) {
      case Tables.RECORDS -> new RecordSection();
      case Tables.POINT -> new PointSection();
      default -> new RangeSection();
    };
  }

  /** The newest version of the key, or null if this section has none. */
  abstract Version newest(byte[] key);

  /**
   * Adds the version made by {@link Version#after}; writer only.
   *
   * @return the previous newest version of the key, or null
   */
  abstract Version put(byte[] key, long timestamp, byte[] value);

  /** Iterates over the keys that have a version at that timestamp. */
  abstract EntryCursor cursor(KeyRange range, boolean reverse, long readTimestamp);

  /** Whether a key that begins with the prefix has a version newer than the timestamp. */
  abstract boolean hasNewer(byte[] prefix, long timestamp);
}
