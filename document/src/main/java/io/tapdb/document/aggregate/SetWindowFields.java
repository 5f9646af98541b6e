// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Fields;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.document.window.WindowFunction;
import io.tapdb.document.window.WindowFunctions;
import io.tapdb.document.window.WindowScan;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code $setWindowFields}: adds the values of window functions to each row. The rows are ordered
 * by a separate {@link Sort} before this stage, so that an index can provide the order.
 *
 * <p>It keeps no path: a filter that ran before it would change the windows.
 */
final class SetWindowFields implements Stage {
  /** The field in which a computed partition key is sorted. */
  static final String KEY_FIELD = "__internal_setWindowFields_partition_key";

  private final Doc description;
  private final Expression partitionBy;
  private final SortPattern sortBy;

  /** The order of the input: by partition, and within each. */
  private final Doc inputOrder;

  private final Collation collation;
  private final List<FieldPath> paths = new ArrayList<>();
  private final List<WindowFunction> functions = new ArrayList<>();

  private SetWindowFields(String keyPath, Value order, Value output, ParseContext context) {
    Value key = keyPath == null ? Value.MISSING : Value.of("$" + keyPath);
    this.description =
        new DocWriter().put("partitionBy", key).put("sortBy", order).put("output", output).build();
    this.partitionBy = ExpressionParser.parse(key, context);
    this.collation = context.collation();
    this.sortBy = order.isMissing() ? null : SortPattern.parseOrEmpty(order.doc(), collation);
    this.inputOrder = inputOrder(keyPath, order);
    Dependencies written = new Dependencies();
    FieldCursor field = output.doc().fields();
    while (field.next()) {
      paths.add(QueryPaths.parse(field.name()));
      if (written.overlaps(field.name())) {
        throw new TapdbException(
            QueryErrorCode.WINDOW_OUTPUT_CONFLICT,
            "the path '" + field.name() + "' conflicts with another one in 'output'");
      }
      written.add(field.name());
      functions.add(
          WindowFunctions.parse(
              field.value(),
              sortBy,
              context,
              (name, argument) -> WindowAccumulator.parse(name, argument, context)));
    }
  }

  static List<Stage> parse(Value specification, PipelineContext context) {
    Fields fields =
        StageSpecification.fields(
            "$setWindowFields", specification, "partitionBy", "sortBy", "output");
    return stages(
        fields.get("partitionBy"),
        fields.get("sortBy", BsonTypes.DOCUMENT),
        fields.required("output", BsonTypes.DOCUMENT),
        context);
  }

  /** This stage with those that sort its input; the key and the order may be missing. */
  static List<Stage> stages(Value key, Value order, Value output, PipelineContext context) {
    Value constant = ExpressionParser.parse(key, context.expressions()).constant();
    if (constant != null) {
      WindowScan.checkKey(constant);
      return sorted(null, order, output, context);
    }
    if (key.isString() && !key.string().startsWith("$$")) {
      return sorted(key.string().substring(1), order, output, context);
    }

    List<Stage> stages = new ArrayList<>();
    stages.add(ProjectionStage.addFields(computing(key), context));
    stages.addAll(sorted(KEY_FIELD, order, output, context));
    stages.add(ProjectionStage.unset(Value.of(KEY_FIELD), context));
    return stages;
  }

  private static Value computing(Value key) {
    // inside of an operator, an object is a value and not a list of fields to set
    DocWriter fields = new DocWriter().open(KEY_FIELD).openArray("$ifNull");
    return Value.of(fields.add(key).add(Value.NULL).close().close().build());
  }

  /** The partition key if that is what a stage adds to its rows; otherwise a missing value. */
  static Value keyComputedBy(ProjectionStage stage) {
    if (!stage.name().equals("$addFields")) {
      return Value.MISSING;
    }
    Value operands = FieldPath.of(KEY_FIELD + ".$ifNull").valueIn(stage.specification().doc());
    Value key = operands.isArray() ? operands.doc().get("0") : Value.NULL;
    return computing(key).sameBytes(stage.specification()) ? key : Value.MISSING;
  }

  private static List<Stage> sorted(
      String keyPath, Value order, Value output, PipelineContext context) {
    SetWindowFields stage = new SetWindowFields(keyPath, order, output, context.expressions());
    return stage.inputOrder.isEmpty()
        ? List.of(stage)
        : List.of(new Sort(SortPattern.parse(stage.inputOrder, stage.collation), 0), stage);
  }

  private static Doc inputOrder(String keyPath, Value order) {
    DocWriter writer = new DocWriter();
    if (keyPath != null) {
      writer.put(keyPath, 1);
    }
    if (!order.isMissing()) {
      writer.copyAllBut(order.doc(), keyPath);
    }
    return writer.build();
  }

  @Override
  public boolean leavesOrder(SortPattern wanted, WorkMeter meter) {
    List<SortPattern.Part> given = SortPattern.parseOrEmpty(inputOrder, collation).parts();
    boolean leaves = !wanted.readsMetadata() && wanted.parts().size() <= given.size();
    for (int i = 0; leaves && i < wanted.parts().size(); i++) {
      FieldPath path = wanted.parts().get(i).path();
      meter.count(paths.size());
      leaves =
          path.text().equals(given.get(i).path().text())
              && wanted.parts().get(i).descending() == given.get(i).descending()
              && paths.stream().noneMatch(set -> set.first().equals(path.first()));
    }
    return leaves;
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    WindowScan scan =
        new WindowScan(
            input,
            partitionBy,
            collation,
            functions,
            new WindowScan.Resources(context.memoryBytes(), context.spill(), context.operation()));
    return new Rows() {
      @Override
      public Doc next() {
        return scan.next((row, i, value) -> FieldEdit.setThroughArrays(row, paths.get(i), value));
      }

      @Override
      public void close() {
        try (input) {
          scan.close();
        }
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    partitionBy.addDependencies(needed);
    if (sortBy != null) {
      new Sort(sortBy, 0).addDependencies(needed);
    }
    functions.forEach(function -> function.addDependencies(needed));
    // the result of setting a nested field depends on the arrays above it
    paths.stream().filter(path -> !path.isLast()).forEach(path -> needed.add(path.first()));
    return false;
  }

  @Override
  public List<String> replacedFields() {
    return paths.stream().filter(FieldPath::isLast).map(FieldPath::first).toList();
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$_internalSetWindowFields", description).build();
  }
}
