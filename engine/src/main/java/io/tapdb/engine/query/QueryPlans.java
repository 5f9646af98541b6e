// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.WouldBlock;
import io.tapdb.document.aggregate.PushedDownFind;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.sort.Spill;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.join.JoinTables;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.SortMemory;
import io.tapdb.engine.planner.AllowedIndexes;
import io.tapdb.engine.planner.Candidate;
import io.tapdb.engine.planner.LeadingValues;
import io.tapdb.engine.planner.PlanCache;
import io.tapdb.engine.planner.PlanSelection;
import io.tapdb.engine.planner.Planner;
import io.tapdb.engine.planner.QueryPlan;
import io.tapdb.engine.planner.SpecialAccess;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.search.GeoAccess;
import io.tapdb.engine.search.TextAccess;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Chooses the plans of queries, and keeps what outlasts one: the plan cache, the index filters and
 * the uses of indexes.
 */
public final class QueryPlans {
  /** The planners of the operators that have their own kinds of indexes. */
  private static final List<SpecialAccess> SPECIAL = List.of(new TextAccess(), new GeoAccess());

  /** A scan of more documents is no rival for a plan that ends within an attempt. */
  private static final int SCANNED_IN_VAIN = 10_000;

  private final PlanCache cache = new PlanCache();
  private final Planner.Shared shared = new Planner.Shared(SPECIAL, new LeadingValues());
  private final IndexFilters filters = new IndexFilters();
  private final IndexUses uses = new IndexUses();
  private final long since;
  private final Supplier<Spill> spills;

  QueryPlans(Supplier<Spill> spills, long since) {
    this.spills = spills;
    this.since = since;
  }

  /** The plan for a query that is executed, not only explained: its indexes count as used. */
  QueryPlan toRun(ParsedQuery query, ScanContext context) {
    return toRun(query, context, null);
  }

  /**
   * The same for a query that is repeated with other values.
   *
   * @param joins may have a better plan; null if the query is no part of a join
   */
  QueryPlan toRun(ParsedQuery query, ScanContext context, JoinTables joins) {
    QueryPlan plan = choose(query, context, joins, next -> count(next.root(), query, context));
    count(plan.root(), query, context);
    return plan;
  }

  private void count(PlanNode plan, ParsedQuery query, ScanContext context) {
    context.operation().countOnce(() -> uses.add(context.collection(), plan, query));
  }

  /** The plan for a query whose caller counts the indexes once it has run. */
  QueryPlan choose(ParsedQuery query, ScanContext context) {
    return choose(query, context, null, next -> {});
  }

  private QueryPlan choose(
      ParsedQuery query, ScanContext context, JoinTables joins, Consumer<Candidate> takesOver) {
    Planner planner = planner(query, context);
    List<Candidate> candidates = planner.candidates(joins != null);
    Candidate first = candidates.getFirst();
    // a hash table is made of documents
    Candidate hashed =
        joins == null || first.isCovered() ? null : joins.plan(planner, first.isScan(), context);
    if (hashed != null || !PlanSelection.isNeeded(candidates)) {
      return QueryPlan.of(hashed == null ? first : hashed);
    }
    return selection(query, context, candidates).toRun(context, takesOver);
  }

  /** The beginning of a pipeline as it suits the context's collection, which need not exist. */
  PushedDownFind adapted(PushedDownFind find, FindRequest request, ScanContext context) {
    CollectionEntry collection = context.collection();
    if (collection == null) {
      return find;
    }
    return collection.isTimeSeries()
        ? SeriesInput.adapt(find, collection, request, context.operation())
        : find.withIndexOrder(
            sorted ->
                planner(ParsedQuery.of(request, sorted), context).candidates(true).stream()
                    .anyMatch(candidate -> candidate.sort() == null),
            context.operation().meter());
  }

  /** The plan for a first batch from memory. Rivals would need a trial, or the plan cache. */
  ScanAttempt toAttempt(ParsedQuery query, ScanContext context) {
    List<Candidate> candidates = planner(query, context).candidates(false);
    boolean scansMuch =
        candidates.size() == 2
            && candidates.getLast().isScan()
            && context.records() > SCANNED_IN_VAIN;
    if (candidates.size() > 1 && !scansMuch) {
      throw WouldBlock.INSTANCE;
    }
    QueryPlan plan = QueryPlan.of(candidates.getFirst());
    // without a filter, a scan reads no more than it returns or skips
    boolean mayScan = query.request().filter().isEmpty() && !query.request().options().tailable();
    return new ScanAttempt(plan, mayScan, () -> uses.add(context.collection(), plan.root(), query));
  }

  /**
   * The plan for a query with its rivals; the context may be for a collection that does not exist.
   */
  QueryPlan toExplain(ParsedQuery query, ScanContext context) {
    if (context.collection() == null) {
      return QueryPlan.NOTHING;
    }
    List<Candidate> candidates = planner(query, context).candidates(false);
    QueryPlan plan =
        PlanSelection.isNeeded(candidates)
            ? selection(query, context, candidates).toExplain(context)
            : QueryPlan.of(candidates.getFirst());
    return plan.withFiltered(filters.isFiltered(query, context.collection()));
  }

  /** The planner of a query, with the restrictions of administrators. */
  public Planner planner(ParsedQuery query, ScanContext context) {
    AllowedIndexes allowed = filters.allowed(query, context.collection());
    Planner planner = planner(query, context, allowed);
    return allowed == null || allowed.ofFilter() || planner.hasAllowedPlan()
        ? planner
        : planner(query, context, null);
  }

  private Planner planner(ParsedQuery query, ScanContext context, AllowedIndexes allowed) {
    FindRequest request = query.request();
    return new Planner(context, query.spec(), memory(request), request.options(), shared, allowed);
  }

  private PlanSelection selection(
      ParsedQuery query, ScanContext context, List<Candidate> candidates) {
    return new PlanSelection(
        cache,
        context.collection(),
        query.shape(),
        candidates,
        query.spec(),
        filters.isFiltered(query, context.collection()));
  }

  private SortMemory memory(FindRequest request) {
    return new SortMemory(
        request.options().sortBytes(), request.options().allowDiskUse() ? spills.get() : null);
  }

  /** The time since which the uses of indexes have been counted. */
  public long since() {
    return since;
  }

  public IndexUses uses() {
    return uses;
  }

  /**
   * The usage of each index of a collection, as shown by {@code $indexStats}.
   *
   * @param host the name of this node
   */
  public List<Doc> indexUses(CollectionEntry collection, String host) {
    return uses.describe(collection, host, since);
  }

  /**
   * The plan cache of a collection, as shown by {@code $planCacheStats}.
   *
   * @param host the name of this node
   */
  public List<Doc> planCacheStats(CollectionEntry collection, String host) {
    return cache.all(collection).entrySet().stream()
        .map(each -> Explanation.ofCached(each.getKey(), each.getValue(), collection, host))
        .toList();
  }

  /**
   * Clears the plan cache of a collection.
   *
   * @param like only for queries of the same shape, or null for all
   */
  public void clearPlanCache(CollectionEntry collection, ParsedQuery like) {
    cache.forget(collection, like == null ? "" : like.visibleShape());
    shared.leadingValues().forget(collection);
  }

  public IndexFilters indexFilters() {
    return filters;
  }
}
