// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.sort.Spill;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.plan.CountRows;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.SortMemory;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.planner.PlanCache;
import io.tapdb.engine.planner.PlanTrial;
import io.tapdb.engine.planner.Planner;
import io.tapdb.engine.planner.QueryPlan;
import io.tapdb.engine.planner.SpecialAccess;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.engine.store.Tables;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Runs queries: parses and plans them, and returns cursors, single documents, or explanations. */
public final class Queries {
  /** The planners of the operators that have their own kinds of indexes. */
  private static final List<SpecialAccess> SPECIAL = List.of();

  private final PlanCache cache = new PlanCache();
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
    return new ParseContext(operation, clock.millis(), random);
  }

  /**
   * Begins a query.
   *
   * @param moments opens the newest snapshot, for later batches
   * @param first the snapshot for the first batch; closed with the cursor
   */
  public QueryCursor find(
      FindRequest request, Supplier<ReadView> moments, ReadView first, Operation operation) {
    try {
      ParsedQuery query = ParsedQuery.of(request, parsing(operation));
      CollectionEntry collection = first.find(request.namespace());
      if (collection == null) {
        first.close();
        return new EmptyCursor();
      }
      QueryPlan plan = planToRun(query, collection, first);
      Reader reader = new Reader(moments, first, collection, false);
      reader.operation(operation);
      return new FindCursor(query, reader, plan, plan.root().open(reader));
    } catch (RuntimeException failed) {
      first.close();
      throw failed;
    }
  }

  /** The plan for a query that is executed, not only explained: its indexes count as used. */
  QueryPlan planToRun(ParsedQuery query, CollectionEntry collection, ReadView moment) {
    QueryPlan plan = plan(query, collection, moment);
    uses.add(collection, plan.root());
    return plan;
  }

  /**
   * The usage of each index of a collection, as shown by {@code $indexStats}.
   *
   * @param host the name of this node
   */
  public List<Doc> indexUses(CollectionEntry collection, String host) {
    List<Doc> shown = new ArrayList<>();
    for (IndexEntry index : collection.indexes()) {
      DocWriter row =
          new DocWriter(256)
              .put("name", index.name())
              .put("key", index.keyPattern())
              .put("host", host)
              .open("accesses")
              .put("ops", uses.of(collection, index))
              .putDate("since", since)
              .close()
              .put("spec", index.spec());
      shown.add(index.building() ? row.put("building", true).build() : row.build());
    }
    return shown;
  }

  /**
   * The plan cache of a collection, as shown by {@code $planCacheStats}.
   *
   * @param host the name of this node
   */
  public List<Doc> planCacheStats(CollectionEntry collection, String host) {
    List<Doc> shown = new ArrayList<>();
    cache
        .all(collection)
        .forEach(
            (shape, index) ->
                shown.add(
                    new DocWriter(256)
                        .put("queryHash", ParsedQuery.hash(shape))
                        .put("planCacheKey", ParsedQuery.hash(collection.version() + shape))
                        .put("isActive", true)
                        .open("cachedPlan")
                        .put("stage", "IXSCAN")
                        .put("indexName", index)
                        .close()
                        .put("indexFilterSet", false)
                        .put("host", host)
                        .build()));
    return shown;
  }

  /**
   * Clears the plan cache of a collection.
   *
   * @param like only for queries of the same shape, or null for all
   */
  public void clearPlanCache(CollectionEntry collection, FindRequest like, Operation operation) {
    cache.forget(collection, like == null ? null : parse(like, operation).shape());
  }

  QueryPlan plan(ParsedQuery query, CollectionEntry collection, ReadView moment) {
    SortMemory memory = memory(query.request());
    Planner planner = new Planner(collection, query.spec(), memory, SPECIAL);
    List<Planner.Candidate> candidates = planner.candidates(query.request().options());
    if (candidates.size() == 1) {
      return new QueryPlan(candidates.getFirst().root(), List.of(), false);
    }
    String shape = query.shape();
    String known = cache.get(collection, shape);
    for (Planner.Candidate candidate : candidates) {
      if (candidate.name().equals(known)) {
        return chosen(candidates, candidates.indexOf(candidate), true);
      }
    }
    int best =
        PlanTrial.best(candidates, query.spec().wanted(), () -> borrowed(moment, collection));
    cache.put(collection, shape, candidates.get(best).name());
    return chosen(candidates, best, false);
  }

  private SortMemory memory(FindRequest request) {
    return new SortMemory(
        request.options().sortBytes(), request.options().allowDiskUse() ? spills.get() : null);
  }

  private static QueryPlan chosen(List<Planner.Candidate> candidates, int best, boolean cached) {
    List<PlanNode> rejected =
        candidates.stream()
            .filter(candidate -> candidate != candidates.get(best))
            .map(Planner.Candidate::root)
            .toList();
    return new QueryPlan(candidates.get(best).root(), rejected, cached);
  }

  /** A reader that does not close the snapshot, which belongs to its caller. */
  static Reader borrowed(ReadView moment, CollectionEntry collection) {
    return new Reader(null, moment, collection, true) {
      @Override
      public void close() {}
    };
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
  public Found findOne(ParsedQuery query, ReadView moment, Operation operation) {
    CollectionEntry collection = moment.find(query.request().namespace());
    if (collection == null) {
      moment.catalog().refuseView(query.request().namespace());
      return null;
    }
    Reader reader = borrowed(moment, collection);
    reader.operation(operation);
    QueryPlan plan = planToRun(query, collection, moment);
    try (Stage stage = plan.root().open(reader)) {
      Row row = new Row();
      boolean found = stage.next(row);
      reportProgress(operation, plan, stage);
      if (!found) {
        return null;
      }
      long recordId = row.recordId == 0 ? recordId(row.document, collection, reader) : row.recordId;
      return new Found(recordId, row.document);
    }
  }

  /**
   * All matching records, for a write of many documents.
   *
   * @param moments opens the newest snapshot
   */
  public RecordIds select(ParsedQuery query, Supplier<ReadView> moments, Operation operation) {
    ReadView first = moments.get();
    CollectionEntry collection = first.find(query.request().namespace());
    if (collection == null) {
      first.close();
      first.catalog().refuseView(query.request().namespace());
      return RecordIds.none();
    }
    Reader reader = new Reader(moments, first, collection, false);
    reader.operation(operation);
    try {
      long last = first.snapshot().lastRecordId(collection.recordTable());
      return RecordIds.of(planToRun(query, collection, first).root(), query.filter(), reader, last);
    } catch (RuntimeException failed) {
      reader.close();
      throw failed;
    }
  }

  /** The number of matching documents, after skip and limit. */
  public long count(FindRequest request, Supplier<ReadView> moments, Operation operation) {
    ReadView first = moments.get();
    CollectionEntry collection = first.find(request.namespace());
    if (collection == null) {
      first.close();
      // an invalid request fails whether the collection exists or not
      parse(request, operation);
      return 0;
    }
    boolean newest = request.options().at().isNewest();
    if (newest && request.filter().isEmpty() && request.hint().isMissing()) {
      long all = first.snapshot().totals(collection.recordTable()).records();
      first.close();
      return window(request, all);
    }
    try (Reader reader = new Reader(moments, first, collection, false)) {
      reader.operation(operation);
      ParsedQuery query = parse(request, operation).countingOnly();
      QueryPlan plan = planToRun(query, collection, first);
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
      FindRequest request, String path, Supplier<ReadView> moments, Operation operation) {
    DistinctValues values = new DistinctValues();
    ReadView first = moments.get();
    CollectionEntry collection = first.find(request.namespace());
    if (collection == null) {
      first.close();
      parse(request, operation);
      return values.toArray();
    }
    FieldPath at = FieldPath.of(path);
    try (Reader reader = new Reader(moments, first, collection, false)) {
      reader.operation(operation);
      ParsedQuery query = parse(request, operation);
      QueryPlan plan = planToRun(query, collection, first);
      try (Stage stage = plan.root().open(reader)) {
        Row row = new Row();
        while (stage.next(row)) {
          PathValues.each(row.document, at, values::add);
        }
        reportProgress(operation, plan, stage);
      }
    }
    return values.toArray();
  }

  /**
   * Explains a query.
   *
   * @param moment closed when done
   */
  public Doc explain(
      FindRequest request,
      boolean counting,
      Verbosity verbosity,
      ReadView moment,
      Operation operation) {
    try (moment) {
      ParsedQuery parsed = parse(request, operation);
      ParsedQuery query = counting ? parsed.countingOnly() : parsed;
      CollectionEntry collection = moment.find(request.namespace());
      QueryPlan plan = collection == null ? QueryPlan.NOTHING : plan(query, collection, moment);
      PlanNode shown = counting ? new CountRows(plan.root()) : query.shown(plan.root());
      Explanation explanation = new Explanation(query, plan, shown);
      if (verbosity == Verbosity.EXECUTION_STATS) {
        Reader reader = borrowed(moment, collection);
        reader.operation(operation);
        explanation.run(reader, clock);
      }
      return explanation.toDoc();
    }
  }

  /** A sort returns documents only; their ids lead back to the records. */
  private static long recordId(Doc document, CollectionEntry collection, Reader reader) {
    byte[] key = io.tapdb.document.bson.KeyWriter.keyOf(document.get("_id"));
    return Tables.recordId(reader.get(collection.idIndex().table(), key), 0);
  }
}
