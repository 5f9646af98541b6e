// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.engine.catalog.SearchIndexEntry;

/**
 * The state of one version of a search index on this member.
 *
 * @param failure why its files cannot be written; usually null
 * @param progress how much of its build is done, from 0 to 1
 * @param lagSeconds how far its files are behind the data; queries make up for that
 * @param skipped how often a document lost a field since the data were opened
 * @param busy whether the indexer has been working on it for a while without catching up
 * @param recall that of its worst vector field; null if it has none, or has not been measured yet
 */
public record VersionStatus(
    SearchIndexEntry index,
    boolean queryable,
    String failure,
    double progress,
    long lagSeconds,
    long skipped,
    LeftOut leftOut,
    long diskBytes,
    int segments,
    boolean merging,
    boolean busy,
    Recall recall) {
  /** The word for it in {@code $listSearchIndexes}. */
  public String status() {
    if (queryable) {
      return "READY";
    }
    return failure != null ? "FAILED" : progress > 0 ? "BUILDING" : "PENDING";
  }
}
