// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.aggregate.PathValues;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.sort.Spill;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.join.JoinTables;
import io.tapdb.engine.plan.CountRows;
import io.tapdb.engine.plan.NoRows;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.SortMemory;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.planner.AllowedIndexes;
import io.tapdb.engine.planner.Candidate;
import io.tapdb.engine.planner.PlanCache;
import io.tapdb.engine.planner.PlanSelection;
import io.tapdb.engine.planner.Planner;
import io.tapdb.engine.planner.QueryPlan;
import io.tapdb.engine.planner.SpecialAccess;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.engine.search.GeoAccess;
import io.tapdb.engine.search.TextAccess;
import io.tapdb.engine.store.Tables;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Runs queries: parses and plans them, and returns cursors, single documents, or explanations. */
public final class Queries {
  /** The planners of the operators that have their own kinds of indexes. */
  private static final List<SpecialAccess> SPECIAL = List.of(new TextAccess(), new GeoAccess());

  private final PlanCache cache = new PlanCache();
  private final IndexFilters filters = new IndexFilters();
  private final IndexUses uses = new IndexUses();
  private final long since;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final Supplier<Spill> spills;

  /**
   * Creates the runner.
   *
   * @param random randomness for {@code $rand} and {@code $sample}; thread-safe
   * @param spills creates disk space for one sort
   */
  public Queries(InstantSource clock, RandomGenerator random, Supplier<Spill> spills) {
    this.clock = clock;
    this.random = random;
    this.spills = spills;
    this.since = clock.millis();
  }

  /** A document found for a write. */
  public record Found(long recordId, Doc document) {}

  /** The time and randomness for filters and expressions of a request. */
  public ParseContext parsing(Operation operation) {
    return new ParseContext(operation, operation.now(clock.millis()), random);
  }

  /**
   * Begins a query.
   *
   * @param views opens the newest snapshot, for later batches
   * @param first the snapshot for the first batch; closed with the cursor
   */
  public QueryCursor find(
      FindRequest request, Supplier<ReadView> views, ReadView first, Operation operation) {
    CurrentOperation passed = new CurrentOperation(operation);
    try {
      ParsedQuery query = ParsedQuery.of(request, parsing(passed));
      CollectionEntry collection = first.find(request.namespace());
      if (collection == null) {
        first.close();
        return new EmptyCursor();
      }
      Reader reader = new Reader(views, first, collection, false);
      reader.operation(passed);
      QueryPlan plan = planToRun(query, reader);
      return new FindCursor(query, reader, plan, plan.root().open(reader), passed);
    } catch (RuntimeException | StackOverflowError failed) {
      passed.queryMemory().close();
      first.close();
      throw failed;
    }
  }

  /** The plan for a query that is executed, not only explained: its indexes count as used. */
  QueryPlan planToRun(ParsedQuery query, Reader reader) {
    return planToRun(query, reader, null);
  }

  /**
   * The same for a query that is repeated with other values.
   *
   * @param joins may have a better plan; null if the query is no part of a join
   */
  QueryPlan planToRun(ParsedQuery query, Reader reader, JoinTables joins) {
    QueryPlan plan = choose(query, reader, joins);
    uses.add(reader.collection(), plan.root(), query.request().options().tailable());
    return plan;
  }

  private QueryPlan choose(ParsedQuery query, Reader reader, JoinTables joins) {
    Planner planner = planner(query, reader);
    List<Candidate> candidates = planner.candidates();
    Candidate first = candidates.getFirst();
    Candidate hashed = joins == null ? null : joins.plan(planner, first.isScan(), reader);
    return hashed == null && candidates.size() > 1
        ? selection(query, reader, candidates).toRun(reader)
        : QueryPlan.of(hashed == null ? first : hashed);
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
  }

  public IndexFilters indexFilters() {
    return filters;
  }

  /**
   * The plan for a query with its rivals; the reader may be of a collection that does not exist.
   */
  QueryPlan planToExplain(ParsedQuery query, Reader reader) {
    if (reader.collection() == null) {
      return QueryPlan.NOTHING;
    }
    List<Candidate> candidates = planner(query, reader).candidates();
    QueryPlan plan =
        candidates.size() == 1
            ? QueryPlan.of(candidates.getFirst())
            : selection(query, reader, candidates).toExplain(reader);
    return plan.withFiltered(filters.isFiltered(query, reader.collection()));
  }

  private Planner planner(ParsedQuery query, Reader reader) {
    AllowedIndexes allowed = filters.allowed(query, reader.collection());
    Planner planner = planner(query, reader, allowed);
    return allowed == null || allowed.ofFilter() || planner.hasAllowedPlan()
        ? planner
        : planner(query, reader, null);
  }

  private Planner planner(ParsedQuery query, Reader reader, AllowedIndexes allowed) {
    FindRequest request = query.request();
    return new Planner(reader, query.spec(), memory(request), request.options(), SPECIAL, allowed);
  }

  private PlanSelection selection(ParsedQuery query, Reader reader, List<Candidate> candidates) {
    return new PlanSelection(
        cache,
        reader.collection(),
        query.shape(),
        candidates,
        query.spec().wanted(),
        filters.isFiltered(query, reader.collection()));
  }

  private SortMemory memory(FindRequest request) {
    return new SortMemory(
        request.options().sortBytes(), request.options().allowDiskUse() ? spills.get() : null);
  }

  /** Parses a request, to be executed any number of times. */
  public ParsedQuery parse(FindRequest request, Operation operation) {
    return ParsedQuery.of(request, parsing(operation));
  }

  /**
   * The first document for a write, in that snapshot.
   *
   * @param query limited to one document
   * @return null if there is none
   */
  public Found findOne(ParsedQuery query, ReadView view, Operation operation) {
    CollectionEntry collection = view.find(query.request().namespace());
    if (collection == null) {
      view.catalog().refuseView(query.request().namespace());
      return null;
    }
    try (Reader reader = Reader.borrowed(view, collection)) {
      reader.operation(operation);
      QueryPlan plan = choose(query, reader, null);
      Found found = first(plan, reader);
      // not before: an attempt that needs the disk begins again on a worker
      uses.add(collection, plan.root(), false);
      return found;
    }
  }

  private static Found first(QueryPlan plan, Reader reader) {
    try (Stage stage = plan.root().open(reader)) {
      Row row = new Row();
      boolean found = stage.next(row);
      reportProgress(reader.operation(), plan, stage);
      if (!found) {
        return null;
      }
      long recordId =
          row.recordId == 0 ? recordId(row.document, reader.collection(), reader) : row.recordId;
      return new Found(recordId, row.document);
    }
  }

  /**
   * All matching records, for a write of many documents.
   *
   * @param views opens the newest snapshot
   */
  public RecordIds select(ParsedQuery query, Supplier<ReadView> views, Operation operation) {
    ReadView first = views.get();
    CollectionEntry collection = findOrClose(first, query.request().namespace());
    if (collection == null) {
      first.catalog().refuseView(query.request().namespace());
      return RecordIds.none();
    }
    Reader reader = new Reader(views, first, collection, false);
    reader.operation(operation);
    try {
      long last = first.snapshot().lastRecordId(collection.recordTable());
      return RecordIds.of(planToRun(query, reader).root(), query.filter(), reader, last);
    } catch (RuntimeException | StackOverflowError failed) {
      reader.close();
      throw failed;
    }
  }

  /** The collection; if there is none, or it cannot be read, the view is closed. */
  private static CollectionEntry findOrClose(ReadView view, Namespace namespace) {
    CollectionEntry found = null;
    try {
      found = view.find(namespace);
      return found;
    } finally {
      if (found == null) {
        view.close();
      }
    }
  }

  /** The number of matching documents, after skip and limit. */
  public long count(FindRequest request, Supplier<ReadView> views, Operation operation) {
    ReadView first = views.get();
    CollectionEntry collection = findOrClose(first, request.namespace());
    if (collection == null) {
      // an invalid request fails whether the collection exists or not
      parse(request, operation);
      return 0;
    }
    if (isCountedAlready(request)) {
      long all = first.snapshot().totals(collection.recordTable()).records();
      first.close();
      return window(request, all);
    }
    try (Reader reader = new Reader(views, first, collection, false)) {
      reader.operation(operation);
      ParsedQuery query = parse(request, operation).countingOnly();
      QueryPlan plan = planToRun(query, reader);
      try (Stage stage = plan.root().open(reader)) {
        Row row = new Row();
        long count = 0;
        while (stage.next(row)) {
          count++;
        }
        reportProgress(operation, plan, stage);
        return count;
      }
    }
  }

  private static boolean isCountedAlready(FindRequest request) {
    return request.options().at().isNewest()
        && request.filter().isEmpty()
        && request.hint().isMissing();
  }

  private static void reportProgress(Operation operation, QueryPlan plan, Stage stage) {
    operation.plan(plan);
    operation.examined(stage.keysExamined(), stage.docsExamined());
  }

  private static long window(FindRequest request, long all) {
    long left = Math.max(0, all - request.skip());
    return request.limit() > 0 ? Math.min(left, request.limit()) : left;
  }

  /** The distinct values at a path of the matching documents, as an array value. */
  public Value distinct(
      FindRequest request, String path, Supplier<ReadView> views, Operation operation) {

    ReadView first = views.get();
    CollectionEntry collection = findOrClose(first, request.namespace());
    if (collection == null) {
      parse(request, operation);
      return Value.array(Doc.EMPTY);
    }
    FieldPath at = FieldPath.of(path);
    try (Reader reader = new Reader(views, first, collection, false);
        DistinctValues values =
            new DistinctValues(request.options().effectiveCollation(), operation)) {
      reader.operation(operation);
      ParsedQuery query = parse(request, operation).distinctOnly(at);
      QueryPlan plan = planToRun(query, reader);
      try (Stage stage = plan.root().open(reader)) {
        Row row = new Row();
        while (stage.next(row)) {
          PathValues.each(row.document, at, values::add);
        }
        reportProgress(operation, plan, stage);
      }
      return values.toArray();
    }
  }

  /**
   * Explains a query.
   *
   * @param view closed when done
   */
  public Doc explain(
      FindRequest request,
      boolean counting,
      Verbosity verbosity,
      ReadView view,
      Operation operation) {
    try (view) {
      ParsedQuery parsed = parse(request, operation);
      ParsedQuery query = counting ? parsed.countingOnly() : parsed;
      Reader reader = borrowed(request, view, operation);
      QueryPlan plan = planToExplain(query, reader);
      PlanNode shown = counting ? new CountRows(plan.root()) : query.shown(plan.root());
      if (counting && reader.collection() != null && isCountedAlready(request)) {
        shown = new NoRows("RECORD_STORE_FAST_COUNT");
      }
      return new Explanation(query, plan, shown, verbosity).of(reader, clock);
    }
  }

  /** For explaining a write: how many of the documents that it finds pass a test. */
  public long countFound(
      ParsedQuery query, Predicate<Doc> test, ReadView view, Operation operation) {
    Reader reader = borrowed(query.request(), view, operation);
    try (Stage stage = planToExplain(query, reader).root().open(reader)) {
      Row row = new Row();
      long count = 0;
      while (stage.next(row)) {
        count += test.test(row.document) ? 1 : 0;
      }
      return count;
    }
  }

  /** Explains {@link #distinct}, and closes the snapshot. */
  public Doc explainDistinct(
      FindRequest request, String path, Verbosity verbosity, ReadView view, Operation operation) {
    try (view) {
      ParsedQuery query = parse(request, operation).distinctOnly(FieldPath.of(path));
      Reader reader = borrowed(request, view, operation);
      QueryPlan plan = planToExplain(query, reader);
      return new Explanation(query, plan, plan.root(), verbosity).of(reader, clock);
    }
  }

  /** A reader of the collection of a request, which does not close the snapshot. */
  static Reader borrowed(FindRequest request, ReadView view, Operation operation) {
    Reader reader = Reader.borrowed(view, view.find(request.namespace()));
    reader.operation(operation);
    return reader;
  }

  /** A sort returns documents only; their ids lead back to the records. */
  private static long recordId(Doc document, CollectionEntry collection, Reader reader) {
    byte[] key =
        collection.collation().metered(reader.operation().meter()).keyOf(document.get("_id"));
    return Tables.recordId(reader.get(collection.idIndex().table(), key), 0);
  }
}
