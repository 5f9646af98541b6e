// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Rows;
import io.tapdb.document.aggregate.Fusion;
import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.document.aggregate.PushedDownFind;
import io.tapdb.document.aggregate.Stage;
import io.tapdb.document.aggregate.StageContext;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.BatchSource;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.planner.QueryPlan;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.Verbosity;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Explains a pipeline: the plan for its beginning and every stage after it. */
final class PipelineExplanation {
  private final Queries queries;
  private final PipelineSources sources;
  private final StageContext context;
  private final InstantSource clock;

  PipelineExplanation(Queries queries, PipelineSources sources, InstantSource clock) {
    this.queries = queries;
    this.sources = sources;
    this.context = sources.context();
    this.clock = clock;
  }

  /** Explains a pipeline that generates its first rows itself. */
  Doc ofSource(Pipeline pipeline, boolean run) {
    return stages(null, run(PipelineSources.NONE, pipeline.stages(), run), run);
  }

  /**
   * Explains a pipeline that begins with a fusion without running it. Only its searches begin.
   *
   * @param fused the pipeline with that fusion as its source
   */
  Doc ofPlannedFusion(FindRequest request, Fusion fusion, Pipeline fused) {
    List<CountedRows> planned = run(PipelineSources.NONE, fused.stages(), false);
    sources.swapStatistics(planned.getFirst().joins);
    for (Pipeline input : fusion.searches()) {
      sources.search(request, input, /* isOwn= */ false, /* explained= */ true).documents().close();
    }
    return stages(null, planned, false);
  }

  private Doc ofSearch(FindRequest request, Pipeline pipeline, boolean run) {
    JoinStatistics searched = new JoinStatistics();
    sources.swapStatistics(searched);
    long start = clock.millis();
    Rows hits =
        sources.search(request, pipeline, /* isOwn= */ true, /* explained= */ true).documents();
    // a search for vectors does all its work before its first row
    long millis = clock.millis() - start;
    sources.swapStatistics(null);
    List<CountedRows> ran = run(hits, pipeline.stages(), run);
    ran.getFirst().joins = searched;
    ran.forEach(stage -> stage.millis += millis);
    return stages(null, ran, run);
  }

  /** Explains a pipeline that begins with a collection. */
  Doc ofCollection(FindRequest request, PushedDownFind find, ReadView view, Verbosity verbosity) {
    if (find.rest().search() != null) {
      return ofSearch(request, find.rest(), verbosity.runs());
    }
    ScanContext scanContext = Queries.borrowed(request, view, context.operation());
    PushedDownFind part = queries.plans().adapted(find, request, scanContext);
    ParsedQuery query = ParsedQuery.of(request, part);
    QueryPlan sampled = SamplePlan.of(part, request, scanContext, context.random());
    QueryPlan plan = sampled == null ? queries.plans().toExplain(query, scanContext) : sampled;
    Explanation beginning = new Explanation(query, plan, plan.root(), verbosity);
    List<Stage> rest = part.rest().stages();
    List<CountedRows> ran = new ArrayList<>();
    if (verbosity.runs()) {
      PlanRows found = new PlanRows(query, scanContext, plan.root().open(scanContext));
      found.stage().measure(clock);
      CountedRows documents = new CountedRows(null, found);
      long start = clock.millis();
      ran.add(documents);
      ran.addAll(run(PlanInput.of(documents, found.stage()), rest, true));
      documents.count = found.stage().stats().advanced;
      beginning.ran(found.stage(), clock.millis() - start);
    } else {
      ran.add(new CountedRows(null, PipelineSources.NONE));
      ran.addAll(run(PipelineSources.NONE, rest, false));
    }
    Doc cursor = beginning.toDoc(scanContext.collection(), rest.isEmpty());
    return rest.isEmpty() ? cursor : stages(cursor, ran, verbosity.runs());
  }

  /** Counts the rows of a stage, or of the plan, and the time taken by it and those before it. */
  private final class CountedRows implements Rows, BatchSource {
    private final Stage stage;
    private final Rows rows;
    private JoinStatistics joins = new JoinStatistics();
    private long count;
    private long millis;

    CountedRows(Stage stage, Rows rows) {
      this.stage = stage;
      this.rows = rows;
    }

    @Override
    public void feed(Supplier<BatchSink> sink) {
      if (rows instanceof BatchSource source) {
        source.feed(BatchSink.counting(sink, taken -> count += taken));
      }
    }

    @Override
    public Doc next() {
      long start = clock.millis();
      JoinStatistics outer = sources.swapStatistics(joins);
      Doc next = rows.next();
      sources.swapStatistics(outer);
      millis += clock.millis() - start;
      if (next != null) {
        count++;
      }
      return next;
    }

    @Override
    public void close() {
      rows.close();
    }
  }

  private List<CountedRows> run(Rows input, List<Stage> stages, boolean run) {
    List<CountedRows> counted = new ArrayList<>();
    Rows rows = input;
    for (Stage stage : stages) {
      CountedRows next =
          new CountedRows(stage, run ? stage.apply(rows, context) : PipelineSources.NONE);
      counted.add(next);
      rows = next;
    }
    try (Rows all = rows) {
      Doc row = all.next();
      while (row != null) {
        row = all.next();
      }
    }
    return counted;
  }

  private static Doc stages(Doc beginning, List<CountedRows> rest, boolean ran) {
    DocWriter writer = new DocWriter().put("explainVersion", "1").openArray("stages");
    for (CountedRows stage : rest) {
      if (stage.stage == null) {
        writer.addOpen().put("$cursor", beginning);
      } else {
        writer.addOpen().copyAll(stage.stage.describe());
      }
      stage.joins.writeSearches(writer);
      if (ran) {
        stage.joins.write(writer);
        writer
            .putCount("nReturned", stage.count)
            .putCount("executionTimeMillisEstimate", stage.millis);
      }
      writer.close();
    }
    return writer.close().build();
  }
}
