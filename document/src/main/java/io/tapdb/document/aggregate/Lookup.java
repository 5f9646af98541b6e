// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ParseCost;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.PathFilter;
import java.util.List;
import java.util.Map;

/**
 * {@code $lookup}: joins each row with the matching rows of another collection, as an array in the
 * row. Rows match by equal fields, by a pipeline that can use values of the row, or both.
 */
final class Lookup implements Stage {
  private static final int MAX_RESULT_BYTES = ValueLimits.MAX_BYTES;

  /** A value of the local field in the filter for it, besides the copies of its bytes. */
  private static final int LOCAL_VALUE_BYTES = 128;

  private final LookupArguments arguments;
  private final PipelineContext context;

  /** The parsed pipeline; null when it uses variables and is parsed for each row. */
  private final Pipeline fixed;

  /** The memory of the pipeline if it is parsed for each row. */
  private final long parsedBytes;

  private Lookup(LookupArguments arguments, PipelineContext context) {
    this.arguments = arguments;
    this.context = context;
    this.fixed = arguments.variables().isEmpty() ? pipeline(Map.of(), context.expressions()) : null;
    this.parsedBytes = fixed == null ? ParseCost.of(arguments.pipeline()) : 0;
    if (fixed == null) {
      // report an invalid pipeline at once, not with the first row
      pipeline(arguments.placeholders(), context.expressions().apart());
    }
  }

  static Stage parse(Value specification, PipelineContext context) {
    PipelineContext inside = context.deeper(QueryErrorCode.LOOKUP_STAGE);
    return new Lookup(LookupArguments.parse(specification, inside), inside);
  }

  private Pipeline pipeline(Map<String, Value> values, ParseContext around) {
    ParseContext expressions = values.isEmpty() ? around : around.with(values);
    return Pipeline.parse(arguments.pipeline(), context.with(expressions))
        .withoutWriting(
            QueryErrorCode.LOOKUP_STAGE, " is not allowed within a $lookup's sub-pipeline");
  }

  @Override
  public Rows apply(Rows input, StageContext stageContext) {
    return new TransformedRows(input, stageContext.operation()) {
      private final Variables variables = new Variables(stageContext.operation());
      private final Run run = start(Always.TRUE, stageContext);
      private final boolean constant = isConstant();
      private Value kept;

      @Override
      public Doc next() {
        Doc row = pull();
        if (row == null) {
          return null;
        }
        return FieldEdit.set(row, arguments.as(), kept == null ? read(row) : kept);
      }

      private Value read(Doc row) {
        // only reading shows which views are joined, at any depth
        long randomReads = stageContext.collections().randomReads();
        Value joined = joined(run.matches(row), variables, stageContext);
        boolean repeats = constant && randomReads == stageContext.collections().randomReads();
        boolean keeps = repeats && joined.length() <= stageContext.memoryBytes();
        kept = keeps && memory().tryResize(joined.length()) ? joined : null;
        if (kept != null) {
          run.close();
        }
        return joined;
      }

      @Override
      public void close() {
        run.close();
        super.close();
      }
    };
  }

  /** Whether its own stages join every row with the same documents. */
  private boolean isConstant() {
    return fixed != null && !arguments.hasFields() && !Pipeline.mayBeRandom(arguments.pipeline());
  }

  /** Whether the stage unwinds the array that this one fills. */
  boolean fills(Unwind unwind) {
    return unwind.path().text().equals(arguments.as().text());
  }

  /** Begins to join rows with the documents that also match a filter. */
  Run start(Filter wanted, StageContext stageContext) {
    return new Run(wanted, stageContext);
  }

  /** The joins of one run of the pipeline. */
  final class Run implements AutoCloseable {
    private final List<Stage> appended;
    private final StageContext stageContext;
    private final Variables variables;
    private final RepeatedRows repeated;

    private Run(Filter wanted, StageContext stageContext) {
      this.appended = wanted == Always.TRUE ? List.of() : List.of(new Match(wanted));
      this.stageContext = stageContext;
      this.variables = new Variables(stageContext.operation());
      this.repeated =
          new RepeatedRows(arguments.from(), arguments.variables().keySet(), stageContext);
    }

    /** The documents that a row is joined with. */
    Rows matches(Doc row) {
      QueryMemory.Part memory = stageContext.operation().queryMemory().part("$lookup");
      try {
        Pipeline pipeline = pipelineFor(row, variables, memory);
        if (!appended.isEmpty()) {
          pipeline = pipeline.followedBy(appended, variables.meter());
        }
        return new Matches(
            arguments.hasFields()
                ? stageContext.collections().read(arguments.from(), pipeline)
                : repeated.read(pipeline),
            memory);
      } catch (RuntimeException failed) {
        memory.close();
        throw failed;
      }
    }

    @Override
    public void close() {
      repeated.close();
    }
  }

  /** Rows, and the memory of the pipeline that was made for them. */
  private record Matches(Rows rows, QueryMemory.Part memory) implements Rows {
    @Override
    public Doc next() {
      return rows.next();
    }

    @Override
    public void close() {
      memory.close();
      rows.close();
    }
  }

  private Pipeline pipelineFor(Doc row, Variables variables, QueryMemory.Part memory) {
    Pipeline pipeline = fixed;
    if (pipeline == null) {
      memory.add(parsedBytes);
      Map<String, Value> values = arguments.placeholders();
      for (Map.Entry<String, Expression> variable : arguments.variables().entrySet()) {
        Value value = variable.getValue().evaluate(row, variables);
        memory.add(value.length());
        values.put(variable.getKey(), value);
      }
      ParseContext expressions = context.expressions().apart();
      pipeline = pipeline(values, expressions);
      memory.add(expressions.cost().bytes());
    }
    if (arguments.hasFields()) {
      PathValues.each(
          row,
          arguments.localField(),
          value -> memory.add(LOCAL_VALUE_BYTES + 3L * value.length()));
      pipeline = arguments.equality(row, pipeline, context);
    }
    return pipeline;
  }

  private Value joined(Rows matches, Variables variables, StageContext stageContext) {
    DocWriter array = DocWriter.array();
    try (Rows rows = matches;
        MemoryClaim claim = new MemoryClaim(stageContext.operation())) {
      for (Doc found = rows.next(); found != null; found = rows.next()) {
        variables.countStep();
        if ((long) array.size() + found.length() > MAX_RESULT_BYTES) {
          throw new TapdbException(
              QueryErrorCode.LOOKUP_TOO_LARGE,
              "Total size of documents in "
                  + arguments.from()
                  + " matching pipeline's $lookup stage exceeds "
                  + MAX_RESULT_BYTES
                  + " bytes");
        }
        claim.resizeForBuffer((long) array.size() + found.length());
        array.add(ValueLimits.checkNesting(Value.of(found)));
      }
      return array.buildArray();
    }
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    arguments.variables().values().forEach(value -> value.addDependencies(needed));
    if (arguments.hasFields()) {
      needed.add(arguments.localField().first());
    }
    return false;
  }

  @Override
  public boolean keeps(String path) {
    // setting a.b replaces an array in a, and so changes a.c too
    return !FieldPath.of(path).first().equals(arguments.as().first());
  }

  @Override
  public FieldPath impliedAt(PathFilter condition) {
    return Conditions.impliedBeside(condition, arguments.as());
  }

  @Override
  public List<String> replacedFields() {
    return arguments.as().isLast() ? List.of(arguments.as().first()) : List.of();
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$lookup", arguments.specification()).build();
  }
}
