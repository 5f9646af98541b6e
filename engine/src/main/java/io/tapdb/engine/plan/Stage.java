// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.BatchSource;
import io.tapdb.document.bson.DocWriter;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/**
 * One step of a running plan: it returns one row after another, which it gets from the steps below.
 * Used by one thread at a time.
 */
public abstract class Stage implements AutoCloseable {
  private final PlanNode node;
  private final List<Stage> inputs;
  protected final StageStats stats = new StageStats();
  private InstantSource clock;
  private QueryMemory.Part memory;
  private int conditions = -1;
  private long reportedKeys;
  private long reportedDocuments;
  private long reportedRows;

  public Stage(PlanNode node, List<Stage> inputs) {
    this.node = node;
    this.inputs = inputs;
  }

  /** Fills the row with the next result; false at the end. */
  public final boolean next(Row row) {
    stats.works++;
    boolean found = clock == null ? advance(row) : timed(row);
    if (found) {
      stats.advanced++;
    } else {
      stats.atEnd = true;
    }
    return found;
  }

  private boolean timed(Row row) {
    long start = clock.millis();
    boolean found = advance(row);
    stats.millis += clock.millis() - start;
    return found;
  }

  /** Makes this stage and those below it measure their time, for {@code explain}. */
  public final void measure(InstantSource by) {
    clock = by;
    inputs.forEach(input -> input.measure(by));
  }

  /** The number of rows that a step has returned so far; 0 if it is not part of this one. */
  public final long returnedBy(PlanNode step) {
    if (step == node) {
      return stats.advanced;
    }
    return inputs.stream().mapToLong(input -> input.returnedBy(step)).sum();
  }

  protected abstract boolean advance(Row row);

  /** Lets it hand rows over as batches, which count as returned; see {@link BatchSource#feed}. */
  public void feed(Supplier<BatchSink> sink) {}

  /** Passes a sink on to its input, whose rows it would return as they are. */
  protected final void feedByInput(Supplier<BatchSink> sink) {
    input()
        .feed(
            BatchSink.counting(
                sink,
                taken -> {
                  stats.works += taken;
                  stats.advanced += taken;
                }));
  }

  /** Writes what it has to tell beside its statistics. */
  protected void describeRun(DocWriter into) {}

  /**
   * The record ids of at most so many of the next rows, as far as it can tell without reading
   * documents. It is only a guess, and neither moves the stage nor counts as its work.
   */
  protected List<Long> nextRecords(int rows) {
    return inputs.size() == 1 && node.passesRowsOn() ? input().nextRecords(rows) : List.of();
  }

  protected final Stage input() {
    return inputs.getFirst();
  }

  protected final List<Stage> inputs() {
    return inputs;
  }

  /**
   * Releases everything that belongs to the current snapshot; the next row is read from another
   * one.
   */
  public void detach() {
    inputs.forEach(Stage::detach);
  }

  /** The memory of what this stage keeps from row to row; given back when it is closed. */
  protected final QueryMemory.Part memory(ScanContext context) {
    if (memory == null) {
      memory = context.memory().part(node.stage());
    }
    return memory;
  }

  @Override
  public void close() {
    if (memory != null) {
      memory.close();
    }
    inputs.forEach(Stage::close);
  }

  public StageStats stats() {
    return stats;
  }

  public long keysExamined() {
    long sum = stats.keysExamined;
    for (Stage input : inputs) {
      sum += input.keysExamined();
    }
    return sum;
  }

  public long docsExamined() {
    long sum = stats.docsExamined;
    for (Stage input : inputs) {
      sum += input.docsExamined();
    }
    return sum;
  }

  /** The most conditions that this stage or one below it tests on a row. */
  public final int largestFilter() {
    int most = conditions();
    for (Stage input : inputs) {
      most = Math.max(most, input.largestFilter());
    }
    return most;
  }

  /** The conditions that all filters may have tested, without the first few for each row. */
  public final long conditionsTested(int few) {
    long rows =
        inputs.isEmpty()
            ? Math.max(stats.keysExamined, stats.docsExamined)
            : input().stats.advanced;
    long sum = rows * Math.max(0, conditions() - few);
    for (Stage input : inputs) {
      sum += input.conditionsTested(few);
    }
    return sum;
  }

  private int conditions() {
    if (conditions < 0) {
      conditions = node.conditions();
    }
    return conditions;
  }

  /** Tells an operation what this stage and those below it have examined since the last call. */
  public final void reportTo(Operation operation) {
    long keys = Math.max(reportedKeys, keysExamined());
    long documents = Math.max(reportedDocuments, docsExamined());
    operation.examined(keys - reportedKeys, documents - reportedDocuments);
    reportedKeys = keys;
    reportedDocuments = documents;
    reportedRows = stats.advanced;
  }

  /** The keys and documents that have been {@linkplain #reportTo reported}. */
  public final long reportedWork() {
    return reportedKeys + reportedDocuments;
  }

  /** The rows that it had returned by then. */
  public final long reportedRows() {
    return reportedRows;
  }

  /** Writes the stage with its statistics, as shown in {@code executionStages}. */
  public void describe(DocWriter into) {
    into.put("stage", node.stage());
    stats.write(into, node.stage());
    node.describe(into);
    describeRun(into);
    if (inputs.size() == 1) {
      into.open("inputStage");
      input().describe(into);
      into.close();
    } else if (inputs.size() > 1) {
      into.openArray("inputStages");
      for (Stage input : inputs) {
        into.addOpen();
        input.describe(into);
        into.close();
      }
      into.close();
    }
  }
}
