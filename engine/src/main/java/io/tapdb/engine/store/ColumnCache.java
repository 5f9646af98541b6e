// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.Set;

/**
 * Columns of the stable store's collections, in the memory of a {@link RecordCache}. A flush does
 * not rewrite a column: it marks the records that it changes as stale. Thread-safe.
 */
public interface ColumnCache {
  /** The number of record ids in a range; the first range begins at 0. */
  int rangeIds();

  /**
   * Notes that a long scan has read documents.
   *
   * @param shape a hash of its fields, filter and stages, without their constants
   */
  void noteScan(int table, int shape);

  /** Whether a scan gets columns: if it is a repetition, or if each of its fields has got them. */
  boolean grantsColumns(int table, int shape, Set<String> fields);

  /**
   * A column, or null.
   *
   * @param upTo as in {@link RecordCache#get}
   */
  CachedColumn get(int table, long range, String field, long upTo);

  /** Whether a column that is made from that source would be kept. */
  boolean admits(RecordCache.Source source);

  /**
   * Keeps a column in place of any other; outside its stale records, it shows the source's state.
   */
  void keep(RecordCache.Source source, int table, long range, String field, CachedColumn column);

  /**
   * Counts stale records that are about to be read; true if their range is to be made anew instead.
   */
  boolean isDueForRebuild(int staleRecords);
}
