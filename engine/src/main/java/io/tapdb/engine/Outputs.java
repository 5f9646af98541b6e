// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Namespace;
import io.tapdb.document.aggregate.Merge;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.output.MergeRun;
import io.tapdb.engine.output.OutRun;
import io.tapdb.engine.output.OutputRun;
import io.tapdb.engine.output.UnfinishedOutputs;
import io.tapdb.engine.query.Aggregations;
import io.tapdb.engine.query.OutputRows;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.OutputMonitor;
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
    AggregateRequest request = reads.resolve(asked);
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
    OutputRun.Environment environment =
        new OutputRun.Environment(
            replicated.lane(), call.operation().workers(workers), call.operation(), monitor);
    WriteContext context = contexts.apply(call);
    Namespace target = output.stage().target(request.namespace().database());
    replicated.catalogs().newest().refuseView(target);
    if (output.stage() instanceof Merge merge) {
      return new MergeRun(environment, merge, request, output.rows(), context, listener);
    }

    return new OutRun(environment, target, output.rows(), context, unfinished, listener);
  }

  /** Drops the unfinished results of requests that have ended; to be called from time to time. */
  public void dropLeftovers() {
    unfinished.dropLeftovers(replicated.catalogs().newest());
  }
}
