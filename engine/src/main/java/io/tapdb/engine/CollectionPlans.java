// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.request.FindRequest;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * What this node keeps in memory about the plans of one collection: its cache, its index filters,
 * and what they have used.
 */
public final class CollectionPlans {
  private final Queries queries;
  private final Catalog catalog;
  private final CollectionEntry collection;
  private final Predicate<UUID> exists;

  CollectionPlans(
      Queries queries, Catalog catalog, CollectionEntry collection, Predicate<UUID> exists) {
    this.queries = queries;
    this.catalog = catalog;
    this.collection = collection;
    this.exists = exists;
  }

  /** The rows of {@code $planCacheStats} on the node of that name. */
  public List<Doc> cached(String host) {
    return queries.plans().planCacheStats(collection, host);
  }

  /** The rows of {@code $indexStats} on the node of that name. */
  public List<Doc> indexUses(String host) {
    return queries.plans().indexUses(collection, host);
  }

  /** The part {@code queryExecStats} of {@code $collStats}. */
  public Doc scans() {
    return queries.plans().uses().scans(collection);
  }

  /** Forgets the plans for the shape of a query, or with null all. */
  public void clearCache(FindRequest like, Operation operation) {
    queries.plans().clearPlanCache(collection, parse(like, operation));
  }

  public List<Doc> filters() {
    return queries.plans().indexFilters().of(collection.uuid());
  }

  /** Restricts the queries of a shape to an array of names and key patterns. */
  public void setFilter(FindRequest like, Value indexes, Operation operation) {
    ParsedQuery query = parse(like, operation);
    queries.plans().indexFilters().set(collection.uuid(), query, indexes, exists);
    queries.plans().clearPlanCache(collection, query);
  }

  /** Removes the filter for the shape of a query, or with null all. */
  public void clearFilters(FindRequest like, Operation operation) {
    ParsedQuery query = parse(like, operation);
    queries.plans().indexFilters().clear(collection.uuid(), query);
    queries.plans().clearPlanCache(collection, query);
  }

  private ParsedQuery parse(FindRequest like, Operation operation) {
    return like == null ? null : queries.parse(like.inheriting(catalog), operation);
  }
}
