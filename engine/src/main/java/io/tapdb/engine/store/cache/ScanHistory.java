// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Tells repeated scans from first ones. Making columns costs more than reading documents, so a scan
 * pays for that only if one of its shape has run before. Thread-safe.
 */
final class ScanHistory {
  private static final int MAX_ENTRIES = 2048;

  /**
   * The shape of one scan, or one field that is read as a column.
   *
   * @param hash of the shape or the name; a collision only makes a column early
   */
  private record Entry(int table, boolean isColumn, int hash) {}

  /** The least recently used first. */
  private final SequencedSet<Entry> entries = new LinkedHashSet<>();

  synchronized void noteScan(int table, int shape) {
    note(new Entry(table, false, shape));
  }

  /** If it says yes, it remembers that the fields have columns. */
  synchronized boolean grantsColumns(int table, int shape, Set<String> fields) {
    boolean grants =
        entries.contains(new Entry(table, false, shape))
            || fields.stream().allMatch(field -> entries.contains(column(table, field)));
    if (grants) {
      fields.forEach(field -> note(column(table, field)));
    }
    return grants;
  }

  private static Entry column(int table, String field) {
    return new Entry(table, true, field.hashCode());
  }

  private void note(Entry entry) {
    entries.addLast(entry);
    if (entries.size() > MAX_ENTRIES) {
      entries.removeFirst();
    }
  }
}
