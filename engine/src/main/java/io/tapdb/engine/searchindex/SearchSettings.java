// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

/**
 * The bounds of search indexes on one node.
 *
 * @param overlayRecords how many changed records a query lays over an index before it rather helps
 *     to index them; a collection of this size needs no build
 * @param overlayBytes the same in bytes
 * @param heapBytes the budget of all writers' buffers, and again of all shared overlays
 * @param writers how many indexes keep their writers open; 0 if nothing is indexed in the
 *     background
 * @param refreshMillis how often changes go into the files
 * @param commitMillis how often the files are made durable
 * @param trimRows how many rows of changes are worth their deletion
 */
public record SearchSettings(
    int overlayRecords,
    long overlayBytes,
    long heapBytes,
    int writers,
    long refreshMillis,
    long commitMillis,
    int trimRows) {
  /** The bounds for a heap of that size. */
  public static SearchSettings ofHeap(long heap) {
    long budget = Math.clamp(heap / 16, 8L << 20, 256L << 20);
    return new SearchSettings(
        4096, Math.min(budget / 2, 16L << 20), budget, 32, 1000, 60_000, 10_000);
  }

  /** The same for a node that nobody searches: it builds and validates no index. */
  public SearchSettings withoutIndexing() {
    return new SearchSettings(
        overlayRecords, overlayBytes, heapBytes, 0, refreshMillis, commitMillis, trimRows);
  }

  boolean indexes() {
    return writers > 0;
  }

  /** How many changed records a query holds at most, while the files cannot take them. */
  int mostRecords() {
    return 64 * overlayRecords;
  }

  /** Whether an overlay of that size is within the bounds. */
  boolean fits(long records, long bytes) {
    return records <= overlayRecords && bytes <= overlayBytes;
  }
}
