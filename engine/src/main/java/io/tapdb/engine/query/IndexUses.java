// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.PlanNode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;

/** Counts how often queries have used each index. Thread-safe. */
final class IndexUses {
  /** At this number of entries, those of dropped indexes are removed. */
  private static final int MAX = 20_000;

  /** An index, identified by its table, since its name may be long. */
  private record Key(UUID collection, int table) {}

  private final Cache<Key, LongAdder> uses =
      Caffeine.newBuilder().maximumSize(MAX).executor(Runnable::run).build();

  /** Counts the indexes that a plan uses. */
  void add(CollectionEntry collection, PlanNode node) {
    if (node.index() != null) {
      add(collection, node.index());
    }
    node.inputs().forEach(input -> add(collection, input));
  }

  private void add(CollectionEntry collection, IndexEntry index) {
    uses.get(new Key(collection.uuid(), index.table()), unused -> new LongAdder()).increment();
  }

  /** A row of {@code $indexStats} for each index of the collection. */
  List<Doc> describe(CollectionEntry collection, String host, long since) {
    List<Doc> shown = new ArrayList<>();
    for (IndexEntry index : collection.indexes()) {
      DocWriter row =
          new DocWriter(256)
              .put("name", index.name())
              .put("key", index.keyPattern())
              .put("host", host)
              .open("accesses")
              .put("ops", of(collection, index))
              .putDate("since", since)
              .close()
              .put("spec", index.spec());
      shown.add(index.building() ? row.put("building", true).build() : row.build());
    }
    return shown;
  }

  private long of(CollectionEntry collection, IndexEntry index) {
    LongAdder count = uses.getIfPresent(new Key(collection.uuid(), index.table()));
    return count == null ? 0 : count.sum();
  }
}
