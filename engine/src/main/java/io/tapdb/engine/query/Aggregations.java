// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.document.aggregate.PipelineContext;
import io.tapdb.document.aggregate.StageContext;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.sort.Spill;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.Verbosity;
import io.tapdb.engine.searchindex.SearchIndexes;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Runs aggregations: the beginning of a pipeline as a planned query, the rest over the documents it
 * finds. Thread-safe.
 */
public final class Aggregations {
  private static final Set<String> UPDATE_STAGES =
      Set.of("$addFields", "$set", "$project", "$unset", "$replaceRoot", "$replaceWith");

  private final Queries queries;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final Supplier<Spill> spills;
  private final SearchIndexes search;

  /**
   * Creates the runner.
   *
   * @param queries plans and runs the beginnings
   * @param random randomness for {@code $sample}; thread-safe
   * @param spills creates disk space for one pipeline
   */
  public Aggregations(
      Queries queries,
      InstantSource clock,
      RandomGenerator random,
      Supplier<Spill> spills,
      SearchIndexes search) {
    this.search = search;
    this.queries = queries;
    this.clock = clock;
    this.random = random;
    this.spills = spills;
  }

  /**
   * Begins an aggregation.
   *
   * @param readViews opens the newest snapshot
   */
  public QueryCursor run(
      AggregateRequest request, Supplier<ReadView> readViews, Operation operation) {
    CurrentOperation passed = new CurrentOperation(operation);
    ParseContext parsing = queries.parsing(passed);
    Pipeline pipeline = parse(request, parsing);
    if (pipeline.output() != null) {
      throw new IllegalStateException("a pipeline that writes was run as one that only reads");
    }
    PipelineSources sources = sources(request, new BatchViews(readViews), passed, parsing);
    try {
      return new PipelineCursor(sources, rows(request, pipeline, sources), false);
    } catch (RuntimeException | StackOverflowError failed) {
      sources.close();
      throw failed;
    }
  }

  /**
   * Begins an aggregation over rows that are not from a collection.
   *
   * @param source opens the rows, given the operation that is current at the time
   * @param readViews opens the newest snapshot, for collections that stages join
   */
  public QueryCursor runOver(
      Function<Operation, Rows> source,
      AggregateRequest request,
      Supplier<ReadView> readViews,
      Operation operation) {
    CurrentOperation passed = new CurrentOperation(operation);
    ParseContext parsing = queries.parsing(passed);
    Pipeline pipeline = parse(request, parsing);
    PipelineSources sources = sources(request, new BatchViews(readViews), passed, parsing);
    Rows rows = pipeline.run(source.apply(passed), sources.context());
    return new PipelineCursor(sources, rows, request.options().tailable());
  }

  /**
   * Begins an aggregation whose last stage writes the results to a collection. The caller writes
   * them; what it writes does not change what is read.
   *
   * @param view the snapshot from which all collections are read; closed with the rows
   */
  public OutputRows output(AggregateRequest request, ReadView view, Operation operation) {
    PipelineSources sources = null;
    try {
      CurrentOperation passed = new CurrentOperation(operation);
      ParseContext parsing = queries.parsing(passed);
      Pipeline pipeline = parse(request, parsing);
      sources = sources(request, PipelineViews.pinned(view), passed, parsing);
      Rows rows = rows(request, pipeline.withoutOutput(), sources);
      return new OutputRows(pipeline.output(), new PinnedRows(rows, sources, view));
    } catch (RuntimeException | StackOverflowError failed) {
      if (sources != null) {
        sources.close();
      }
      view.close();
      throw failed;
    }
  }

  /** The results of a pipeline, closed with everything that it reads. */
  private record PinnedRows(Rows rows, PipelineSources sources, ReadView view) implements Rows {
    @Override
    public Doc next() {
      return rows.next();
    }

    @Override
    public void close() {
      rows.close();
      sources.close();
      view.close();
    }
  }

  private Rows rows(AggregateRequest request, Pipeline parsed, PipelineSources sources) {
    Pipeline pipeline = sources.withFusion(request.namespace(), parsed);
    if (pipeline.hasSource()) {
      return pipeline.run(PipelineSources.NONE, sources.context());
    }
    return sources.run(find(request), pipeline.findPart());
  }

  private Pipeline parse(AggregateRequest request, ParseContext given) {
    ParseContext plain = given.withCollation(request.options().effectiveCollation());
    ParseContext parsing = request.let().isEmpty() ? plain : plain.withLet(request.let());
    Pipeline pipeline = ResolvedView.parse(request.pipeline(), parsing);
    boolean nowhere = request.namespace().collection().equals(AggregateRequest.NO_COLLECTION);
    if (nowhere != pipeline.hasSource()) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          nowhere
              ? "{aggregate: 1} is only valid with a pipeline that begins with "
                  + DocumentsStage.NAME
                  + "; otherwise a collection is required"
              : DocumentsStage.NAME + " is only valid with {aggregate: 1}");
    }
    if (pipeline.output() != null) {
      // refuses a collection that is not for users
      pipeline.output().target(request.namespace().database());
    }
    return pipeline;
  }

  private PipelineSources sources(
      AggregateRequest request,
      PipelineViews views,
      CurrentOperation operation,
      ParseContext parsed) {
    Spill spill = request.options().allowDiskUse() ? spills.get() : null;
    return new PipelineSources(
        queries,
        views,
        find(request),
        operation,
        new PipelineSources.Resources(spill, random, search, parsed.cost().bytes()));
  }

  private static FindRequest find(AggregateRequest request) {
    return FindRequest.of(request.namespace(), Doc.EMPTY, request.options())
        .withHint(request.hint());
  }

  /** Explains a pipeline: as a find, if it is equivalent to one, otherwise stage by stage. */
  public Doc explain(
      AggregateRequest request,
      Verbosity verbosity,
      Supplier<ReadView> readViews,
      Operation operation) {
    CurrentOperation passed = new CurrentOperation(operation);
    ParseContext parsing = queries.parsing(passed);
    Pipeline parsed = parse(request, parsing);
    try (PipelineSources sources = sources(request, new BatchViews(readViews), passed, parsing)) {
      Pipeline pipeline = sources.withFusion(request.namespace(), parsed);
      PipelineExplanation explanation = new PipelineExplanation(queries, sources, clock);

      if (!verbosity.runs() && parsed.fuses()) {
        return explanation.ofPlannedFusion(find(request), parsed.fusion(), pipeline);
      }
      if (pipeline.hasSource()) {
        return explanation.ofSource(pipeline, verbosity.runs());
      }
      try (ReadView view = readViews.get()) {
        return explanation.ofCollection(find(request), pipeline.findPart(), view, verbosity);
      }
    }
  }

  /**
   * Compiles the pipeline of an update into a function.
   *
   * @throws TapdbException when it is malformed or has stages that an update must not have
   */
  public UnaryOperator<Doc> transformation(Value stages, ParseContext parsing) {
    Pipeline pipeline = Pipeline.parse(stages, new PipelineContext(parsing, Map.of()));
    pipeline
        .stages()
        .forEach(
            stage -> {
              String name = stage.describe().firstName();
              if (!UPDATE_STAGES.contains(name)) {
                throw new TapdbException(
                    ErrorCode.INVALID_OPTIONS,
                    name + " is not allowed to be used within an update");
              }
            });
    StageContext context =
        new StageContext(
            parsing.operation(), StageContext.DEFAULT_MEMORY_BYTES, null, random, null);
    return document -> {
      try (Rows rows = pipeline.run(new OneRow(document), context)) {
        return rows.next();
      }
    };
  }

  private static final class OneRow implements Rows {
    private Doc row;

    OneRow(Doc row) {
      this.row = row;
    }

    @Override
    public Doc next() {
      Doc next = row;
      row = null;
      return next;
    }

    @Override
    public void close() {
      row = null;
    }
  }
}
