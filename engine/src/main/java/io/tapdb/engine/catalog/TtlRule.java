// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.index.PartialFilter;
import java.util.ArrayList;
import java.util.List;

/**
 * A TTL index.
 *
 * @param hidden whether queries must not use it, including those for expired documents
 * @param partial the filter for the documents that can expire, empty for all
 * @param collation by which that filter compares strings
 */
public record TtlRule(
    Namespace namespace,
    String path,
    String index,
    long afterSeconds,
    boolean hidden,
    Doc partial,
    Collation collation) {
  /** Matches the documents that have expired by that time. */
  public Doc filter(long nowMillis) {
    return new DocWriter()
        .open(path)
        .put("$lte", Value.date(nowMillis - afterSeconds * 1000))
        .close()
        .openArray("$and")
        .add(partial)
        .close()
        .build();
  }

  /** Whether it is the expiry of a time series collection, which goes block by block. */
  public boolean isOfBlocks() {
    return index.equals(TimeSeries.ORDER_NAME);
  }

  /** The TTL indexes, and the first index of a clustered or time series collection that expires. */
  public static List<TtlRule> of(CollectionEntry collection) {
    List<TtlRule> found = new ArrayList<>();
    Value seconds = collection.options().get(CollectionEntry.EXPIRY);
    if (seconds.isNumber() && (collection.isClustered() || collection.isTimeSeries())) {
      IndexEntry first = collection.indexes().getFirst();
      found.add(
          new TtlRule(
              collection.namespace(),
              first.fields().getLast().path().text(),
              first.name(),
              seconds.int64(),
              false,
              Doc.EMPTY,
              collection.collation()));
    }
    for (IndexEntry index : collection.indexes()) {
      if (index.expireAfterSeconds() >= 0 && !index.building()) {
        found.add(
            new TtlRule(
                collection.namespace(),
                index.fields().getFirst().path().text(),
                index.name(),
                index.expireAfterSeconds(),
                index.hidden(),
                index.isPartial() ? index.spec().get(PartialFilter.OPTION).doc() : Doc.EMPTY,
                index.collation()));
      }
    }
    return found;
  }
}
