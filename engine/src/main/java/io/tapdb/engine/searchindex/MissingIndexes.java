// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Namespace;
import io.tapdb.document.search.SearchTrace;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts and reports the searches that name an index which does not exist. As in MongoDB, they find
 * nothing and do not fail, so a mistyped name is easy to overlook. Thread-safe.
 */
public final class MissingIndexes {
  /** In each period, so many names are reported, each of them once. */
  private static final int MAX_REPORTED = 32;

  private static final long PERIOD_SECONDS = 3600;
  private static final int MAX_NAMED = 10;

  private record Name(Namespace collection, String index) {}

  private final Shared shared;
  private final Set<Name> reported = new HashSet<>();
  private long periodStart;

  MissingIndexes(Shared shared) {
    this.shared = shared;
  }

  /** Says what there is instead of an index; the collection is null if it does not exist. */
  public static String reason(CollectionEntry collection) {
    if (collection == null) {
      return "the collection does not exist";
    }
    List<String> names =
        collection.searchIndexes().stream().map(index -> "'" + index.name() + "'").toList();
    if (names.isEmpty()) {
      return "the collection has no search indexes";
    }
    return "the collection has no search index of that name, only "
        + String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)))
        + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
  }

  /** Notes such a search; the collection is null if it does not exist. */
  public void searched(Namespace namespace, CollectionEntry collection, String index) {
    shared.counts().queriesWithoutIndex.increment();
    Name name = new Name(namespace, SearchTrace.shortened(index));
    if (isNews(name, shared.store().published().timestamp() >>> Integer.SIZE)) {
      shared
          .events()
          .happened(SearchEvents.Kind.MISSING, namespace, name.index(), reason(collection));
    }
  }

  private synchronized boolean isNews(Name name, long oplogSeconds) {
    if (oplogSeconds - periodStart >= PERIOD_SECONDS) {
      periodStart = oplogSeconds;
      reported.clear();
    }
    return reported.size() < MAX_REPORTED && reported.add(name);
  }
}
