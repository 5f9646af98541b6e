// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Reads a collection for one row of a join after the other, and keeps the results of the stages
 * that are the same each time: those before the first that uses a variable.
 */
final class RepeatedRows implements AutoCloseable {
  private static final long ROW_BYTES = 64;

  private final String collection;
  private final List<String> variables;
  private final StageContext context;
  private final QueryMemory.Part memory;

  /** The stages whose results are kept; null before the first read. */
  private Value described;

  /** Null until a read has reached the end. */
  private List<Doc> kept;

  private boolean givenUp;

  RepeatedRows(String collection, Set<String> variables, StageContext context) {
    this.collection = collection;
    this.variables = variables.stream().map(name -> "$$" + name).toList();
    this.context = context;
    this.memory = context.operation().queryMemory().part("the repeated part of a $lookup");
    this.givenUp = variables.contains("CURRENT");
  }

  /** The results of a pipeline; those of the read before must be closed. */
  Rows read(Pipeline pipeline) {
    List<Stage> stages = pipeline.stages();
    int same = givenUp || pipeline.hasSource() ? 0 : sameStages(stages);
    if (same == 0) {
      close();
      return context.collections().read(collection, pipeline);
    }
    Rows rows =
        kept == null ? new Keeping(Pipeline.of(stages.subList(0, same))) : new ListRows(kept);
    return Pipeline.of(stages.subList(same, stages.size())).run(rows, context);
  }

  /**
   * The number of leading stages that use no variable; 0 unless they are those of earlier reads.
   */
  private int sameStages(List<Stage> stages) {
    List<Value> same = new ArrayList<>();
    for (Stage stage : stages) {
      Value text = Value.of(stage.describe());
      context.operation().meter().count((long) text.length() * (1 + variables.size()));
      if (Pipeline.mayBeRandom(text)
          || (stage instanceof Search search && search.isMetaRead())
          || variables.stream().anyMatch(name -> ExpressionText.mentions(text, name))) {
        break;
      }
      same.add(text);
    }
    // metadata is made only for the stages that are read together with it
    Pipeline rest = Pipeline.of(stages.subList(same.size(), stages.size()));
    if (same.isEmpty() || !rest.dependencies().metadata().isEmpty()) {
      return 0;
    }
    Value now = Value.arrayOf(same);
    described = described == null ? now : described;
    return described.sameBytes(now) ? same.size() : 0;
  }

  /** Passes rows on, and keeps them if all are read and fit. */
  private final class Keeping implements Rows {
    private final long randomReads = context.collections().randomReads();
    private final Rows rows;
    private List<Doc> seen = new ArrayList<>();
    private long bytes;

    Keeping(Pipeline pipeline) {
      this.rows = context.collections().read(collection, pipeline);
    }

    @Override
    public Doc next() {
      Doc row = rows.next();
      if (seen == null) {
        return row;
      }
      bytes += row == null ? 0 : ROW_BYTES + row.length() + Metadata.bytesOn(row);
      // only reading shows which views are joined, at any depth
      if (randomReads != context.collections().randomReads()
          || bytes > context.memoryBytes()
          || !memory.tryResize(bytes)) {
        seen = null;
        RepeatedRows.this.close();
      } else if (row == null) {
        kept = seen;
        seen = null;
      } else {
        seen.add(Metadata.carry(row, row.detached()));
      }
      return row;
    }

    @Override
    public void close() {
      if (seen != null) {
        seen = null;
        memory.close();
      }
      rows.close();
    }
  }

  /** Forgets the rows, and keeps no others. */
  @Override
  public void close() {
    givenUp = true;
    kept = null;
    memory.close();
  }
}
