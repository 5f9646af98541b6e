// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.aggregate.Merge;
import io.tapdb.document.aggregate.Out;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.define.ConvertToCapped;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.output.CappedCopyRun;
import io.tapdb.engine.output.MergeRun;
import io.tapdb.engine.output.OutRun;
import io.tapdb.engine.output.OutputRun;
import io.tapdb.engine.output.UnfinishedOutputs;
import io.tapdb.engine.query.Aggregations;
import io.tapdb.engine.query.OutputRows;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.OutputMonitor;
import io.tapdb.engine.request.ValidationRequest;
import io.tapdb.engine.write.WriteListener;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Aggregations that write their results to a replicated collection. Thread-safe. */
public final class Outputs {
  private final Function<Namespace, DataSet> sets;
  private final DataSet replicated;
  private final Reads reads;
  private final Aggregations aggregations;
  private final Function<Writes.Call, WriteContext> contexts;
  private final Executor workers;
  private final UnfinishedOutputs unfinished;

  Outputs(
      Function<Namespace, DataSet> sets,
      DataSet replicated,
      Reads reads,
      Aggregations aggregations,
      Function<Writes.Call, WriteContext> contexts,
      Executor workers) {
    this.sets = sets;
    this.replicated = replicated;
    this.reads = reads;
    this.aggregations = aggregations;
    this.contexts = contexts;
    this.workers = workers;
    this.unfinished = new UnfinishedOutputs(replicated.lane());
  }

  /**
   * Fails unless results can be written now.
   *
   * @throws io.tapdb.document.TapdbException when this node is not the primary
   */
  public void checkWritable() {
    replicated.lane().checkLeads();
  }

  /**
   * Runs a pipeline that ends with {@code $out} or {@code $merge}. Must be called on a worker.
   *
   * @param listener called on a worker when everything has been written, or nothing more will be
   * @throws io.tapdb.document.TapdbException when the request is not valid
   */
  public void run(
      AggregateRequest asked,
      Writes.Call call,
      OutputMonitor monitor,
      WriteListener<Boolean> listener) {
    AggregateRequest request = reads.resolve(asked, call.operation());
    DataSet source = sets.apply(request.namespace());
    OutputRows output =
        aggregations.output(request, source.readView(request.options().at()), call.operation());
    OutputRun<?> run;
    try {
      run = of(request, output, call, monitor, listener);
    } catch (RuntimeException refused) {
      output.rows().close();
      throw refused;
    }
    run.start();
  }

  private OutputRun<?> of(
      AggregateRequest request,
      OutputRows output,
      Writes.Call call,
      OutputMonitor monitor,
      WriteListener<Boolean> listener) {
    OutputRun.Environment environment = environment(call.operation(), monitor);
    WriteContext context = contexts.apply(call);
    Namespace target = output.stage().target(request.namespace().database());
    if (output.stage() instanceof Merge merge) {
      replicated.catalogs().newest().refuseView(target);
      return new MergeRun(environment, merge, request, output.rows(), context, listener);
    }

    Value series = ((Out) output.stage()).timeSeries();
    return new OutRun(environment, target, series, output.rows(), context, unfinished, listener);
  }

  private OutputRun.Environment environment(Operation operation, OutputMonitor monitor) {
    return new OutputRun.Environment(
        replicated.lane(), operation.workers(workers), operation, monitor);
  }

  /**
   * Copies the newest documents of a collection into a new capped one. Must be called on a worker.
   *
   * @param all a pipeline without stages on the source
   * @param size the maximum size in bytes, validated here
   */
  public void copyAsCapped(
      AggregateRequest all,
      Namespace target,
      Value size,
      Operation operation,
      OutputMonitor monitor,
      WriteListener<Boolean> listener) {
    Doc limit = ConvertToCapped.limit(size);
    WriteContext context =
        contexts.apply(new Writes.Call(operation, false, null, null, new ValidationRequest(true)));
    CappedCopyRun.Source source = open(all, limit, operation);
    new CappedCopyRun(
            environment(operation, monitor), target, source, context, unfinished, listener)
        .start();
  }

  private CappedCopyRun.Source open(AggregateRequest all, Doc limit, Operation operation) {
    ReadView view = replicated.readView(all.options().at());
    Rows rows = aggregations.output(all, view, operation).rows();
    try {
      CollectionEntry source = ConvertToCapped.source(all.namespace(), view);
      return new CappedCopyRun.Source(
          rows,
          view.snapshot().totals(source.recordTable()),
          ConvertToCapped.ofCopy(source, limit));
    } catch (RuntimeException refused) {
      rows.close();
      throw refused;
    }
  }

  /** Drops the unfinished results of requests that have ended; to be called from time to time. */
  public void dropLeftovers() {
    unfinished.dropLeftovers(replicated.catalogs().newest());
  }
}
