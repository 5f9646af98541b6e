// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.planner.AllowedIndexes;
import io.tapdb.engine.request.FindRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The index filters of this node, by collection and query shape. They are not stored. Thread-safe.
 */
public final class IndexFilters {
  private static final int MAX_BYTES = 4 << 20;

  /** The size of an entry without its shape and its document. */
  private static final int ENTRY_BYTES = 200;

  private record Key(UUID collection, String shape) {}

  /** Each as it is listed, oldest first. Replaced as a whole, so that queries take no lock. */
  private volatile Map<Key, Doc> filters = Map.of();

  /** What restricts a query, or null. Its settings come before an index filter. */
  AllowedIndexes allowed(ParsedQuery query, CollectionEntry collection) {
    Doc set = query.request().options().settings().allowedIndexes(collection.namespace());
    if ((set == null && filters.isEmpty()) || hasOnePlan(query.request())) {
      return null;
    }
    if (set != null) {
      return new AllowedIndexes(set, false);
    }
    Doc filter = filters.get(new Key(collection.uuid(), query.filterShape()));
    return filter == null ? null : new AllowedIndexes(filter.get("indexes").doc(), true);
  }

  boolean isFiltered(ParsedQuery query, CollectionEntry collection) {
    AllowedIndexes allowed = allowed(query, collection);
    return allowed != null && allowed.ofFilter();
  }

  /** A view passes a sort in the natural order on as a hint. */
  private static boolean hasOnePlan(FindRequest request) {
    return request.isById()
        || request.options().tailable()
        || request.options().keys().isBounded()
        || request.sort().has("$natural")
        || (request.hint().isDocument() && request.hint().doc().has("$natural"));
  }

  /**
   * Sets the filter for the shape of a query.
   *
   * @param exists tells the collections whose filters still count
   */
  public synchronized void set(
      UUID collection, ParsedQuery like, Value indexes, Predicate<UUID> exists) {
    Map<Key, Doc> changed = new LinkedHashMap<>(filters);
    changed.keySet().removeIf(key -> !exists.test(key.collection()));
    changed.put(new Key(collection, like.filterShape()), listed(like, indexes));
    if (changed.entrySet().stream().mapToLong(IndexFilters::bytes).sum() > MAX_BYTES) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "the index filters of a node may take " + MAX_BYTES + " bytes; clear some");
    }
    filters = changed;
  }

  private static long bytes(Map.Entry<Key, Doc> filter) {
    return ENTRY_BYTES + 2L * filter.getKey().shape().length() + filter.getValue().length();
  }

  private static Doc listed(ParsedQuery like, Value indexes) {
    FindRequest request = like.request();
    Collation collation = like.collation();
    return new DocWriter()
        .put("query", request.filter())
        .put("sort", request.sort())
        .put("projection", request.projection())
        .put("collation", collation.isSimple() ? Value.MISSING : Value.of(collation.spec()))
        .put("indexes", indexes)
        .build()
        .detached();
  }

  /** Removes the filter for the shape of a query, or with null all of the collection. */
  public synchronized void clear(UUID collection, ParsedQuery like) {
    Map<Key, Doc> changed = new LinkedHashMap<>(filters);
    if (like == null) {
      changed.keySet().removeIf(key -> key.collection().equals(collection));
    } else {
      changed.remove(new Key(collection, like.filterShape()));
    }
    filters = changed;
  }

  public List<Doc> of(UUID collection) {
    return filters.entrySet().stream()
        .filter(each -> each.getKey().collection().equals(collection))
        .map(Map.Entry::getValue)
        .toList();
  }
}
