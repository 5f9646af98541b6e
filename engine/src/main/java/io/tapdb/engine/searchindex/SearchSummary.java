// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of all search indexes of a member, as the indexer last saw it.
 *
 * @param building the number of those whose newest version does not answer yet
 * @param lagSeconds how far the files of the slowest are behind the data
 * @param failed those that cannot be written
 * @param overloaded the collections that are written faster than they are indexed, with their lag
 *     in seconds
 */
public record SearchSummary(
    int indexes,
    int building,
    long diskBytes,
    long lagSeconds,
    List<Failure> failed,
    Map<Namespace, Long> overloaded,
    List<IndexSummary> each) {
  public static final SearchSummary NONE =
      new SearchSummary(0, 0, 0, 0, List.of(), Map.of(), List.of());

  /** From this lag on, a collection that the indexer cannot keep up with counts as overloaded. */
  private static final long OVERLOAD_SECONDS = 60;

  private static final long MILLIS_PER_SECOND_OF_LAG = 20;
  private static final long MAX_DELAY_MILLIS = 2000;

  /** Bounds a reply, and the series of metrics. */
  private static final int MAX_ROWS = 1000;

  /** An index that cannot be written. */
  public record Failure(Namespace collection, String index, String reason) {}

  static SearchSummary of(Collection<CollectionEntry> collections, LocalIndexes local) {
    int indexes = 0;
    int building = 0;
    long bytes = 0;
    long lag = 0;
    List<IndexSummary> each = new ArrayList<>();
    List<Failure> failed = new ArrayList<>();
    Map<Namespace, Long> overloaded = new HashMap<>();
    for (CollectionEntry collection : collections) {
      for (SearchIndexEntry index : collection.searchIndexes()) {
        List<VersionStatus> versions = local.status(collection, index);
        indexes++;
        if (!versions.isEmpty()) {
          each.add(new IndexSummary(collection.namespace(), versions));
        }
        building += versions.isEmpty() || versions.getFirst().queryable() ? 0 : 1;
        versions.stream()
            .filter(version -> version.failure() != null)
            .findFirst()
            .ifPresent(
                one ->
                    failed.add(new Failure(collection.namespace(), index.name(), one.failure())));
        for (VersionStatus version : versions) {
          bytes += version.diskBytes();
          lag = Math.max(lag, version.lagSeconds());
          if (version.busy() && version.lagSeconds() >= OVERLOAD_SECONDS) {
            overloaded.merge(collection.namespace(), version.lagSeconds(), Math::max);
          }
        }
      }
    }
    return new SearchSummary(indexes, building, bytes, lag, failed, overloaded, each);
  }

  /** How long a write to a collection should wait: the longer, the further its indexes lag. */
  public long delayMillis(Namespace collection) {
    long beyond = 1 + overloaded.getOrDefault(collection, 0L) - OVERLOAD_SECONDS;
    return Math.clamp(MILLIS_PER_SECOND_OF_LAG * beyond, 0L, MAX_DELAY_MILLIS);
  }

  /** Writes the figures, as {@code serverStatus} shows them. */
  public void write(DocWriter into) {
    into.put("indexes", indexes)
        .put("building", building)
        .put("failed", failed.size())
        .put("diskBytes", diskBytes)
        .put("lagSeconds", lagSeconds);
  }

  /** Writes a row for each index: first those in trouble, then the largest. */
  public void writeEach(DocWriter into) {
    Comparator<IndexSummary> order =
        Comparator.comparing(IndexSummary::state)
            .thenComparing(index -> index.lagSeconds() >= OVERLOAD_SECONDS || index.hasLowRecall())
            .thenComparingLong(IndexSummary::diskBytes)
            .reversed();
    into.putDocs("all", each.stream().sorted(order).limit(MAX_ROWS).map(IndexSummary::row).toList())
        .put("omitted", Math.max(0, each.size() - MAX_ROWS));
  }
}
