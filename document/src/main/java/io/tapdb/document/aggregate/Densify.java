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
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.sort.SortPattern;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code $densify}: adds rows for the steps of a range that no row has. A separate {@link Sort}
 * before it orders the rows by partition and field, or for the full range by the field alone.
 *
 * @param partitionBy the fields that new rows copy from their partition
 * @param partitionOrder the part of the order that precedes the field, or null
 */
record Densify(
    Value specification,
    FieldPath field,
    DensifyRange range,
    List<PartitionField> partitionBy,
    SortPattern partitionOrder,
    Collation collation)
    implements Stage {
  /** A path, and the expression that reads it. */
  record PartitionField(FieldPath path, Expression value) {}

  static List<Stage> parse(Value specification, PipelineContext context) {
    Fields fields =
        StageSpecification.fields("$densify", specification, "field", "partitionByFields", "range");
    FieldPath field = QueryPaths.parse(fields.required("field", BsonTypes.STRING).string());
    DensifyRange range = DensifyRange.parse(fields.required("range", BsonTypes.DOCUMENT));
    List<PartitionField> partitionBy = new ArrayList<>();
    DocWriter writer = new DocWriter();
    for (FieldPath path : StageSpecification.paths(fields, "partitionByFields")) {
      if (path.overlaps(field)) {
        throw new TapdbException(
            path.size() < field.size()
                ? QueryErrorCode.DENSIFY_FIELD_IN_PARTITION
                : QueryErrorCode.DENSIFY_PARTITION_IN_FIELD,
            "$densify cannot partition by '"
                + path
                + "', which overlaps its field '"
                + field
                + "'");
      }
      partitionBy.add(
          new PartitionField(
              path, ExpressionParser.parse(Value.of("$" + path.text()), context.expressions())));
      writer.put(path.text(), 1);
    }
    if (partitionBy.isEmpty() && !range.full() && range.lower() == null) {
      throw new TapdbException(
          QueryErrorCode.DENSIFY_WITHOUT_PARTITION,
          "$densify with the bounds 'partition' requires 'partitionByFields'");
    }
    Collation collation = context.expressions().collation();
    Doc leading = range.full() ? Doc.EMPTY : writer.build();
    return List.of(
        new Sort(
            SortPattern.parse(
                new DocWriter().copyAll(leading).put(field.text(), 1).build(), collation),
            0),
        new Densify(
            specification,
            field,
            range,
            partitionBy,
            leading.isEmpty() ? null : SortPattern.parse(leading, collation),
            collation));
  }

  /** The partition fields of a row. */
  Doc partitionOf(Doc row, Variables variables) {
    Doc partition = Doc.EMPTY;
    for (PartitionField part : partitionBy) {
      variables.countStep();
      partition = FieldEdit.set(partition, part.path(), part.value().evaluate(row, variables));
    }
    return partition;
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new DensifyRows(this, input, context);
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    needed.add(field.text());
    partitionBy.forEach(part -> needed.add(part.path().first()));
    return false;
  }

  @Override
  public boolean leavesOrder(SortPattern wanted, WorkMeter meter) {
    Doc byField = new DocWriter().put(field.text(), 1).build();
    return partitionBy.isEmpty() && Value.of(wanted.describe()).sameBytes(Value.of(byField));
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$_internalDensify", specification).build();
  }
}
