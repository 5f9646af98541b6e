// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.Variables;

/** {@code $bucketAuto}: groups the rows into a given number of buckets of about equal size. */
final class BucketAuto implements Stage {
  private final Value specification;
  private final Collation collation;
  private Expression groupBy;
  private int buckets;
  private Granularity granularity;
  private final GroupFields fields = new GroupFields();

  private BucketAuto(Value specification, Collation collation) {
    this.collation = collation;
    this.specification = specification;
  }

  static Stage parse(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          AnyErrorCode.of(40240),
          "The argument to $bucketAuto must be an object, but found type: "
              + BsonTypes.name(specification.type()));
    }
    BucketAuto stage = new BucketAuto(specification, context.expressions().collation());
    FieldCursor option = specification.doc().fields();
    while (option.next()) {
      stage.option(option.name(), option.value(), context);
    }
    if (stage.groupBy == null || stage.buckets == 0) {
      throw new TapdbException(
          AnyErrorCode.of(40246), "$bucketAuto requires 'groupBy' and 'buckets' to be specified.");
    }
    if (stage.fields.isEmpty()) {
      stage.fields.add(
          "count", Value.of(new DocWriter().put("$sum", 1).build()), context.expressions());
    }
    return stage;
  }

  private void option(String name, Value value, PipelineContext context) {
    switch (name) {
      case "groupBy" -> groupBy = ExpressionParser.parse(value, context.expressions());
      case "buckets" -> buckets = bucketCount(value);
      case "output" -> {
        if (!value.isDocument()) {
          throw new TapdbException(
              AnyErrorCode.of(40244),
              "The $bucketAuto 'output' field must be an object, but found type: "
                  + BsonTypes.name(value.type()));
        }
        FieldCursor field = value.doc().fields();
        while (field.next()) {
          fields.add(field.name(), field.value(), context.expressions());
        }
      }
      case "granularity" -> granularity = Granularity.parse(value);
      default ->
          throw new TapdbException(
              AnyErrorCode.of(40245), "Unrecognized option to $bucketAuto: " + name);
    }
  }

  private static int bucketCount(Value value) {
    if (!value.isNumber()) {
      throw new TapdbException(
          AnyErrorCode.of(40241),
          "The $bucketAuto 'buckets' field must be a numeric value, but found type: "
              + BsonTypes.name(value.type()));
    }
    long count = Numbers.toLong(value);
    if (!Numbers.isIntegral(value) || count != (int) count) {
      throw new TapdbException(
          AnyErrorCode.of(40242),
          "The $bucketAuto 'buckets' field must be representable as a 32-bit integer, but found "
              + value);
    }
    if (count <= 0) {
      throw new TapdbException(
          QueryErrorCode.BUCKET_AUTO_COUNT_NOT_POSITIVE,
          "The $bucketAuto 'buckets' field must be greater than 0, but found: " + count);
    }
    return (int) count;
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new AutoBucketRows(this, input, context);
  }

  Value keyOf(Doc row, Variables variables) {
    Value key = groupBy.evaluate(row, variables);
    if (granularity != null) {
      Granularity.check(key);
    }
    return key.isMissing() ? Value.NULL : key;
  }

  /** The series that boundaries are taken from, or null. */
  Granularity granularity() {
    return granularity;
  }

  int buckets() {
    return buckets;
  }

  GroupFields fields() {
    return fields;
  }

  Collation collation() {
    return collation;
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    groupBy.addDependencies(needed);
    fields.addDependencies(needed);
    return true;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$bucketAuto", specification).build();
  }
}
