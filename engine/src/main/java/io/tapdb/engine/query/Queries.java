// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.aggregate.PathValues;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.NormalForm;
import io.tapdb.document.sort.Spill;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.plan.CountRows;
import io.tapdb.engine.plan.NoRows;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.planner.QueryPlan;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.Tables;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Runs queries: has them parsed and planned, and returns cursors, single documents, or
 * explanations.
 */
public final class Queries {
  private static final long LARGE_RECORD_BYTES = 4 << 20;

  private final InstantSource clock;
  private final RandomGenerator random;
  private final QueryPlans plans;

  /**
   * Creates the runner.
   *
   * @param random randomness for {@code $rand} and {@code $sample}; thread-safe
   * @param spills creates disk space for one sort
   */
  public Queries(InstantSource clock, RandomGenerator random, Supplier<Spill> spills) {
    this.clock = clock;
    this.random = random;
    this.plans = new QueryPlans(spills, clock.millis());
  }

  /** A document found for a write. */
  public record Found(long recordId, Doc document) {}

  public QueryPlans plans() {
    return plans;
  }

  /** The time and randomness for filters and expressions of a request. */
  public ParseContext parsing(Operation operation) {
    return new ParseContext(operation, operation.now(clock.millis()), clock, random);
  }

  /**
   * Begins a query.
   *
   * @param views opens the newest snapshot, for later batches
   * @param first the snapshot for the first batch; closed with the cursor
   * @param isAttempt whether that batch is a {@link ScanAttempt}
   */
  public QueryCursor find(
      FindRequest request,
      Supplier<ReadView> views,
      ReadView first,
      boolean isAttempt,
      Operation operation) {
    CurrentOperation passed = new CurrentOperation(operation);
    try {
      ParsedQuery query = ParsedQuery.of(request, parsing(passed));
      CollectionEntry collection = first.find(request.namespace());
      if (collection != null
          && collection.isTimeSeries()
          && first.snapshot().isMemoryOnly()
          && !isAttempt) {
        // measurements have no index on their ids, so a plan would be made in vain
        throw WouldBlock.INSTANCE;
      }
      if (collection == null) {
        first.close();
        return new EmptyCursor();
      }
      requireTimeForLargeRecords(collection, first, operation);
      ScanContext context = new ScanContext(views, first, collection, false);
      context.operation(passed);
      context.useColumns(request.options().columns());
      if (isAttempt) {
        first.snapshot().scanMemory();
      }
      ScanAttempt attempt = isAttempt ? plans.toAttempt(query, context) : null;
      QueryPlan plan = isAttempt ? attempt.plan() : plans.toRun(query, context);
      return new FindCursor(query, context, plan, attempt, passed);
    } catch (RuntimeException | StackOverflowError failed) {
      passed.queryMemory().close();
      first.close();
      throw failed;
    }
  }

  /**
   * Sends a request from an event loop to the long ones if the usual document is large. Among the
   * short ones, a burst of them would hold every thread.
   */
  private static void requireTimeForLargeRecords(
      CollectionEntry collection, ReadView view, Operation operation) {
    if (view.snapshot().isMemoryOnly()) {
      CollectionTotals totals = view.snapshot().totals(collection.recordTable());
      if (totals.bytes() >= Math.max(1, totals.records()) * LARGE_RECORD_BYTES) {
        ShortOperation.requireTime(operation);
      }
    }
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
    requireTimeForLargeRecords(collection, view, operation);
    try (ScanContext context = ScanContext.borrowed(view, collection)) {
      context.operation(operation);
      QueryPlan plan =
          plans.choose(collection.isTimeSeries() ? query.withRecordIds() : query, context);
      Found found = first(query, plan, context);
      // not before: an attempt that needs the disk begins again on a worker
      plans.uses().add(collection, plan.root(), query);
      return found;
    }
  }

  private static Found first(ParsedQuery query, QueryPlan plan, ScanContext context) {
    try (Stage stage = plan.root().open(context)) {
      Row row = new Row();
      boolean found = CostlyQueryReporter.nextOrReport(query, stage, row, context.operation());
      reportProgress(context.operation(), query, plan, stage);
      if (!found) {
        return null;
      }
      long recordId =
          row.recordId == 0 ? recordId(row.document, context.collection(), context) : row.recordId;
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
    ScanContext context = new ScanContext(views, first, collection, false);
    context.operation(operation);
    try {
      long last = first.snapshot().lastRecordId(collection.recordTable());
      ParsedQuery planned = collection.isTimeSeries() ? query.countingOnly() : query;
      QueryPlan plan = plans.toRun(planned, context);
      operation.plan(plan);
      return RecordIds.of(plan.root(), query, context, last);
    } catch (RuntimeException | StackOverflowError failed) {
      context.close();
      throw failed;
    }
  }

  /** The collection; if there is none, or it cannot be read, the view is closed. */
  static CollectionEntry findOrClose(ReadView view, Namespace namespace) {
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
    try (ScanContext context = new ScanContext(views, first, collection, false)) {
      context.operation(operation);
      ParsedQuery query = parse(request, operation).countingOnly();
      if (isCountedAlready(query, operation)) {
        return window(request, context.records());
      }
      return readAll(query, context, CountRows::counter, row -> {});
    }
  }

  /** Plans a query, and returns the number of its rows. */
  private long readAll(
      ParsedQuery query, ScanContext context, Supplier<BatchSink> batches, Consumer<Row> rows) {
    context.useColumns(query.request().options().columns());
    QueryPlan plan = plans.toRun(query, context);
    try (Stage stage = plan.root().open(context)) {
      Row row = new Row();
      try {
        stage.feed(batches);
        while (stage.next(row)) {
          rows.accept(row);
        }
      } finally {
        reportProgress(context.operation(), query, plan, stage);
      }
      return stage.stats().advanced;
    }
  }

  private static boolean isCountedAlready(ParsedQuery query, Operation operation) {
    return query.request().options().at().isNewest()
        && query.request().hint().isMissing()
        && NormalForm.of(query.filter(), operation.meter()) == Always.TRUE;
  }

  private static void reportProgress(
      Operation operation, ParsedQuery query, QueryPlan plan, Stage stage) {
    operation.plan(plan);
    CostlyQueryReporter.report(query, stage, operation);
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
    try (ScanContext context = new ScanContext(views, first, collection, false);
        DistinctValues values =
            new DistinctValues(request.options().effectiveCollation(), operation)) {
      context.operation(operation);
      ParsedQuery query = parse(request, operation).distinctOnly(at);
      readAll(
          query,
          context,
          () -> values.sink(at),
          row -> PathValues.each(row.document, at, values::add));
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
      ScanContext context = borrowed(request, view, operation);
      QueryPlan plan = plans.toExplain(query, context);
      PlanNode shown = counting ? new CountRows(plan.root()) : query.shown(plan.root());
      if (counting && context.collection() != null && isCountedAlready(query, operation)) {
        shown = new NoRows("RECORD_STORE_FAST_COUNT");
      }
      return new Explanation(query, plan, shown, verbosity).of(context, clock);
    }
  }

  /** For explaining a write: how many of the documents that it finds pass a test. */
  public long countFound(
      ParsedQuery query, Predicate<Doc> test, ReadView view, Operation operation) {
    ScanContext context = borrowed(query.request(), view, operation);
    try (Stage stage = plans.toExplain(query, context).root().open(context)) {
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
      ScanContext context = borrowed(request, view, operation);
      QueryPlan plan = plans.toExplain(query, context);
      return new Explanation(query, plan, plan.root(), verbosity).of(context, clock);
    }
  }

  /** A context for the collection of a request, which does not close the snapshot. */
  static ScanContext borrowed(FindRequest request, ReadView view, Operation operation) {
    ScanContext context = ScanContext.borrowed(view, view.find(request.namespace()));
    context.operation(operation);
    context.useColumns(request.options().columns());
    return context;
  }

  /** A sort returns documents only; their ids lead back to the records, where ids are unique. */
  private static long recordId(Doc document, CollectionEntry collection, ScanContext context) {
    if (collection.isTimeSeries()) {
      return Metadata.RECORD_ID.of(document).int64();
    }
    byte[] key =
        collection.collation().metered(context.operation().meter()).keyOf(document.get("_id"));
    return Tables.recordId(context.get(collection.idIndex().table(), key), 0);
  }
}
