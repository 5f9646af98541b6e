// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.CollectionReader;
import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.document.aggregate.PushedDownFind;
import io.tapdb.document.aggregate.StageContext;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.SearchFilters;
import io.tapdb.document.sort.Spill;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.join.JoinTables;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.planner.QueryPlan;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.searchindex.SearchIndexes;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The collections that a running pipeline reads: its own and those that its stages join. The
 * leading stages of the pipeline over each collection are pushed down into a query plan or a
 * search, whose rows feed the remaining stages.
 */
final class PipelineSources implements CollectionReader, AutoCloseable {
  /** The rows of a collection that does not exist. */
  static final Rows NONE =
      new Rows() {
        @Override
        public Doc next() {
          return null;
        }

        @Override
        public void close() {}
      };

  private final Queries queries;
  private final PipelineViews views;
  private final JoinedViews joinedViews;
  private final JoinTables joinTables;
  private final FindRequest.Options options;
  private final CurrentOperation operation;
  private final StageContext context;
  private final long parsedBytes;
  private final List<PlanRows> openPlans = new ArrayList<>();
  private final List<SearchRows> openSearches = new ArrayList<>();
  private final SearchIndexes searchIndexes;
  private JoinStatistics statistics;
  private long randomReads;

  /** The plan for the pipeline's own collection; null if it reads none. */
  private QueryPlan ownPlan;

  /**
   * Creates the sources.
   *
   * @param views opens the snapshots
   * @param first the request for the collection of the pipeline
   */
  PipelineSources(
      Queries queries,
      PipelineViews views,
      FindRequest first,
      CurrentOperation operation,
      Resources resources) {
    this.queries = queries;
    this.views = views;
    this.joinedViews =
        new JoinedViews(
            first.namespace().database(),
            views,
            () -> queries.parsing(operation).withCollation(first.options().effectiveCollation()));
    this.options = first.options();
    this.operation = operation;
    this.parsedBytes = resources.parsedBytes();
    this.searchIndexes = resources.search();
    this.joinTables = new JoinTables(options.joinBytes(), operation.queryMemory());
    this.context =
        new StageContext(
            operation, options.sortBytes(), resources.spill(), resources.random(), this);
  }

  /**
   * Disk space, randomness and search indexes for the stages, and the memory of their parsed form.
   */
  record Resources(Spill spill, RandomGenerator random, SearchIndexes search, long parsedBytes) {}

  /** The memory of the whole pipeline. */
  long heldBytes() {
    long bytes = parsedBytes + operation.queryMemory().bytes();
    for (SearchRows search : openSearches) {
      bytes += search.heldBytes();
    }
    return bytes;
  }

  /** The environment of the stages. */
  StageContext context() {
    return context;
  }

  /**
   * Sets the statistics in which plans opened from now on are counted, for {@code explain}.
   *
   * @return the previous statistics, for the caller to restore; null if there were none
   */
  JoinStatistics swapStatistics(JoinStatistics next) {
    JoinStatistics before = statistics;
    statistics = next;
    return before;
  }

  /** Sets the operation for which the next rows are read. */
  void operation(Operation next) {
    operation.pass(next);
    if (ownPlan != null) {
      next.plan(ownPlan);
    }
  }

  /** Tells the operation what the open plans have examined; closed plans have already reported. */
  void reportExamined() {
    openPlans.forEach(rows -> rows.reportTo(operation));
  }

  /** Runs a sub-pipeline over a joined collection or view. */
  @Override
  public Rows read(String collection, Pipeline pipeline) {
    // a read may be too short to notice an interruption itself
    operation.meter().step();
    JoinedViews.Source source = joinedViews.source(collection);
    randomReads += source.random() ? 1 : 0;
    Pipeline whole = withFusion(source.collection(), source.before(pipeline, operation.meter()));
    if (whole.hasSource()) {
      return whole.run(NONE, context);
    }
    PushedDownFind part = whole.findPart();
    FindRequest request = FindRequest.of(source.collection(), Doc.EMPTY, options);
    return run(request, part, /* isOwn= */ false);
  }

  /**
   * Binds the {@code $rankFusion} or {@code $scoreFusion} of a pipeline, if any, to a collection.
   */
  Pipeline withFusion(Namespace namespace, Pipeline pipeline) {
    if (!pipeline.fuses()) {
      return pipeline;
    }
    ReadView view = views.open();
    try {
      CollectionEntry collection = view.find(namespace);
      if (collection != null && collection.isTimeSeries()) {
        throw new TapdbException(
            AnyErrorCode.of(10557301),
            "$rankFusion and $scoreFusion cannot read a time series collection");
      }
    } finally {
      views.close(view);
    }
    return pipeline.fusing(namespace.collection());
  }

  @Override
  public long randomReads() {
    return randomReads;
  }

  /** Runs the pipeline over its own collection, with its leading stages pushed down as a find. */
  Rows run(FindRequest request, PushedDownFind part) {
    return run(request, part, /* isOwn= */ true);
  }

  private Rows run(FindRequest request, PushedDownFind part, boolean isOwn) {
    Beginning beginning =
        part.rest().search() == null
            ? openPlan(request, part, isOwn)
            : search(request, part.rest(), isOwn, /* explained= */ false);
    return beginning.rest().run(beginning.documents(), context);
  }

  /** The documents found by a plan, and the stages that remain. */
  record Beginning(Rows documents, Pipeline rest) {}

  /**
   * Begins a pipeline whose first stage is a search.
   *
   * @param isOwn whether it reads the pipeline's own collection, rather than a joined one
   * @param explained whether it runs for {@code explain}, so that no stage is pushed down
   */
  Beginning search(FindRequest request, Pipeline pipeline, boolean isOwn, boolean explained) {
    refuseTextAndGeoMetadata(pipeline);
    SearchRows rows =
        new SearchRows(
            new SearchRows.Setting(
                queries, searchIndexes, views, request, operation, statistics != null),
            pipeline.search(),
            openSearches::remove);
    openSearches.add(rows);
    Pipeline rest = explained ? pipeline : rows.pushDown(pipeline.afterFirst());
    if (isOwn) {
      operation.plan(rows.summary());
    }
    if (statistics != null && statistics.lacks(request.namespace(), pipeline.search())) {
      statistics.searched(request.namespace(), pipeline.search(), rows.beginTraced(isOwn));
    } else {
      rows.begin();
    }
    return new Beginning(rows, rest);
  }

  /** Throws if the pipeline reads metadata that needs a {@code $text} or proximity filter. */
  private static void refuseTextAndGeoMetadata(Pipeline pipeline) {
    SearchFilters noFilters = SearchFilters.of(Always.TRUE);
    noFilters.checkAvailable(pipeline.dependencies().metadata());
  }

  private Beginning openPlan(FindRequest request, PushedDownFind find, boolean isOwn) {
    ReadView view = views.open();
    try {
      CollectionEntry collection = view.find(request.namespace());
      if (collection == null) {
        views.close(view);
        return new Beginning(NONE, find.rest());
      }

      ScanContext scanContext = views.context(view, collection);
      scanContext.operation(operation);
      scanContext.useColumns(request.options().columns());
      PushedDownFind part = queries.plans().adapted(find, request, scanContext);
      ParsedQuery query = ParsedQuery.of(request, part);
      long scannedBefore = joinTables.scanned();
      QueryPlan sampled = SamplePlan.of(part, request, scanContext, context.random());
      // only a joined collection can be read from a hash table
      JoinTables hashTables = isOwn ? null : joinTables;
      QueryPlan plan =
          sampled == null ? queries.plans().toRun(query, scanContext, hashTables) : sampled;
      if (isOwn) {
        ownPlan = plan;
        operation.plan(plan);
      } else {
        CostlyQueryReporter.reportHashed(query, joinTables.scanned() - scannedBefore, operation);
      }
      if (statistics != null) {
        statistics.planned(plan.root());
        statistics.hashed(joinTables.scanned() - scannedBefore);
      }
      PlanRows rows = new PlanRows(query, scanContext, plan.root().open(scanContext));
      return new Beginning(PlanInput.of(register(rows), rows.stage()), part.rest());
    } catch (RuntimeException | StackOverflowError failed) {
      views.close(view);
      throw failed;
    }
  }

  /** Tracks a running plan until the returned rows are closed. */
  private Rows register(PlanRows rows) {
    openPlans.add(rows);
    JoinStatistics counting = statistics;
    return new Rows() {
      @Override
      public Doc next() {
        return rows.next();
      }

      @Override
      public void close() {
        if (openPlans.remove(rows)) {
          if (counting != null) {
            counting.ran(rows.stage());
          }
          rows.reportTo(operation);
          rows.close();
        }
      }
    };
  }

  /** Releases the snapshots and the request at the end of a batch. */
  void detach() {
    openPlans.forEach(PlanRows::detach);
    openSearches.forEach(SearchRows::detach);
    joinTables.endBatch();
    views.detach();
    operation.detach();
  }

  @Override
  public void close() {
    operation.queryMemory().close();
    openPlans.forEach(PlanRows::close);
    openPlans.clear();
    List.copyOf(openSearches).forEach(SearchRows::close);
    views.detach();
  }
}
