// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.sort.SortPattern;
import java.util.ArrayList;
import java.util.List;

/** {@code $bucket}: shorthand for a group by range and a sort. */
final class Buckets {
  /** Such a key is repeated in each branch; any other is computed once. */
  private static final int SHORT_PATH_BYTES = 64;

  /** The memory of a branch, as text and parsed. */
  private static final int BRANCH_BYTES = 2000;

  /** A boundary is written three times, into a buffer that grows. */
  private static final int COPIES = 3 * MemoryClaim.BUFFER_FACTOR;

  private final PipelineContext context;
  private final Collation collation;
  private Value groupBy;
  private Value otherwise;
  private Value output;
  private final List<Value> boundaries = new ArrayList<>();

  private Buckets(PipelineContext context) {
    this.context = context;
    this.collation = context.expressions().collation();
  }

  static List<Stage> parse(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          AnyErrorCode.of(40201),
          "Argument to $bucket stage must be an object, but found type: "
              + BsonTypes.name(specification.type()));
    }
    Buckets buckets = new Buckets(context);
    FieldCursor option = specification.doc().fields();
    while (option.next()) {
      buckets.option(option.name(), option.value());
    }
    return buckets.stages();
  }

  private void option(String name, Value value) {
    switch (name) {
      case "groupBy" -> {
        String first = value.isDocument() ? value.doc().firstName() : null;
        boolean path = value.isString() && value.string().startsWith("$");
        if (!path && (first == null || !first.startsWith("$"))) {
          throw new TapdbException(
              QueryErrorCode.BUCKET_GROUP_BY,
              "The $bucket 'groupBy' field must be defined as a $-prefixed path or an expression,"
                  + " but found: "
                  + value);
        }
        groupBy = value;
      }
      case "boundaries" -> boundaries(value);
      case "default" -> otherwise = constant(value, QueryErrorCode.BUCKET_DEFAULT_NOT_CONSTANT);
      case "output" -> {
        if (!value.isDocument()) {
          throw new TapdbException(
              AnyErrorCode.of(40196),
              "The $bucket 'output' field must be an object, but found type: "
                  + BsonTypes.name(value.type()));
        }
        output = value;
      }
      default ->
          throw new TapdbException(
              AnyErrorCode.of(40197), "Unrecognized option to $bucket: " + name);
    }
  }

  private Value constant(Value value, AnyErrorCode notConstant) {
    Value constant = ExpressionParser.parse(value, context.expressions()).constant();
    if (constant == null) {
      throw new TapdbException(
          notConstant, "a boundary or default of $bucket must be constant, but found: " + value);
    }
    return constant;
  }

  private void boundaries(Value value) {
    if (!value.isArray()) {
      throw new TapdbException(
          AnyErrorCode.of(40200),
          "The $bucket 'boundaries' field must be an array, but found type: "
              + BsonTypes.name(value.type()));
    }
    FieldCursor element = value.doc().fields();
    while (element.next()) {
      Value boundary = constant(element.value(), QueryErrorCode.BUCKET_BOUNDARY_NOT_CONSTANT);
      if (!boundaries.isEmpty()) {
        checkAscending(boundaries.getLast(), boundary);
      }
      boundaries.add(boundary);
    }
    if (boundaries.size() < 2) {
      throw new TapdbException(
          QueryErrorCode.BUCKET_TOO_FEW_BOUNDARIES,
          "The $bucket 'boundaries' field must have at least 2 values, but found "
              + boundaries.size()
              + " value(s).");
    }
  }

  private void checkAscending(Value lower, Value upper) {
    if (BsonTypes.rank(lower.type()) != BsonTypes.rank(upper.type())) {
      throw new TapdbException(
          QueryErrorCode.BUCKET_BOUNDARY_TYPES,
          "All values in the the 'boundaries' option to $bucket must have the same type. Found"
              + " conflicting types "
              + BsonTypes.name(lower.type())
              + " and "
              + BsonTypes.name(upper.type()));
    }
    if (collation.compare(lower, upper) >= 0) {
      throw new TapdbException(
          QueryErrorCode.BUCKET_BOUNDARY_ORDER,
          "The 'boundaries' option to $bucket must be sorted, but elements "
              + lower
              + " and "
              + upper
              + " are not");
    }
  }

  private List<Stage> stages() {
    if (groupBy == null || boundaries.isEmpty()) {
      throw new TapdbException(
          AnyErrorCode.of(40198), "$bucket requires 'groupBy' and 'boundaries' to be specified.");
    }
    if (otherwise != null) {
      checkDefault();
    }
    DocWriter group = new DocWriter().open("_id");
    if (groupBy.isString() && groupBy.length() <= SHORT_PATH_BYTES) {
      writeSwitch(group, groupBy);
    } else {
      group.open("$let").open("vars").put("key", groupBy).close().open("in");
      writeSwitch(group, Value.of("$$key"));
      group.close().close();
    }
    group.close();
    if (output == null) {
      group.open("count").put("$sum", 1).close();
    } else {
      group.copyAll(output.doc());
    }
    return List.of(
        Group.parse(Value.of(group.build()), context),
        new Sort(SortPattern.parse(new DocWriter().put("_id", 1).build(), collation), 0));
  }

  private void writeSwitch(DocWriter group, Value key) {
    group.open("$switch").openArray("branches");
    for (int i = 0; i + 1 < boundaries.size(); i++) {
      context.expressions().cost().add(BRANCH_BYTES + COPIES * (long) boundaries.get(i).length());
      group.addOpen().open("case").openArray("$and");
      bound(group, "$gte", key, boundaries.get(i));
      bound(group, "$lt", key, boundaries.get(i + 1));
      group.close().close().open("then").put("$const", boundaries.get(i)).close().close();
    }
    group.close();
    if (otherwise != null) {
      group.open("default").put("$const", otherwise).close();
    }
    group.close();
  }

  private static void bound(DocWriter group, String operator, Value key, Value boundary) {
    group.addOpen().openArray(operator).add(key);
    group.addOpen().put("$const", boundary).close().close().close();
  }

  private void checkDefault() {
    boolean inside =
        BsonTypes.rank(otherwise.type()) == BsonTypes.rank(boundaries.getFirst().type())
            && collation.compare(otherwise, boundaries.getFirst()) >= 0
            && collation.compare(otherwise, boundaries.getLast()) < 0;
    if (inside) {
      throw new TapdbException(
          QueryErrorCode.BUCKET_DEFAULT_INSIDE,
          "The $bucket 'default' field must be less than the lowest boundary or greater than or"
              + " equal to the highest boundary.");
    }
  }
}
