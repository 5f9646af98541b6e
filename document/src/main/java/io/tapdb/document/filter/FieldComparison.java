// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A comparison of a field with a constant that must hold for an {@code $expr} to be true. This is
 * what lets a {@code $lookup} with variables use the indexes of the joined collection.
 *
 * @param intervals the index keys of the documents that can pass
 * @param withArrays whether this also holds in an index with arrays on the path. An expression
 *     compares an array as a whole, while the index has its elements.
 */
public record FieldComparison(FieldPath path, Intervals intervals, boolean withArrays) {
  private static final Map<String, String> MIRRORED =
      Map.of("$eq", "$eq", "$lt", "$gt", "$lte", "$gte", "$gt", "$lt", "$gte", "$lte");

  /** The comparisons that a filter requires; empty unless it is an {@code $expr}. */
  public static List<FieldComparison> in(Filter filter) {
    return filter instanceof ExpressionFilter expression ? expression.comparisons() : List.of();
  }

  /** Adds the comparisons of a valid expression. */
  static void collect(Value expression, ParseContext context, List<FieldComparison> into) {
    String operator = expression.isDocument() ? expression.doc().firstName() : null;
    if (operator == null || !expression.doc().get(operator).isArray()) {
      return;
    }
    Doc operands = expression.doc().get(operator).doc();
    if (operator.equals("$and")) {
      FieldCursor operand = operands.fields();
      while (operand.next()) {
        collect(operand.value(), context, into);
      }
    } else if (operator.equals("$in") || MIRRORED.containsKey(operator)) {
      FieldCursor operand = operands.fields();
      Value left = operand.next() ? operand.value() : Value.NULL;
      Value right = operand.next() ? operand.value() : Value.NULL;
      if (isField(left)) {
        add(left, operator, right, context, into);
      } else if (isField(right) && MIRRORED.containsKey(operator)) {
        add(right, MIRRORED.get(operator), left, context, into);
      }
    }
  }

  private static boolean isField(Value operand) {
    return operand.isString()
        && operand.string().startsWith("$")
        && !operand.string().startsWith("$$");
  }

  private static void add(
      Value field, String operator, Value other, ParseContext context, List<FieldComparison> into) {
    Value constant = ExpressionParser.parse(other, context).constant();
    if (constant == null || (operator.equals("$in") && !constant.isArray())) {
      return;
    }
    context.cost().addBounds(constant);
    FieldPath path = FieldPath.of(field.string().substring(1));
    Value value = constant.isMissing() ? Value.UNDEFINED : context.collation().comparable(constant);
    into.add(
        switch (operator) {
          case "$eq" -> oneOf(path, List.of(value));
          case "$in" -> oneOf(path, value.doc().values());
          default -> new FieldComparison(path, range(operator, value), false);
        });
  }

  private static FieldComparison oneOf(FieldPath path, List<Value> values) {
    List<Interval> points = new ArrayList<>();
    for (Value value : values) {
      points.add(Interval.point(value));
      if (value.isNullish()) {
        // a missing field compares as undefined, and is indexed as null
        points.add(Interval.point(Value.NULL));
      }
    }
    return new FieldComparison(
        path, Intervals.of(points, false), values.stream().noneMatch(Value::isArray));
  }

  /** Unlike a filter, an expression compares values of different types. */
  private static Intervals range(String operator, Value value) {
    boolean inclusive = operator.endsWith("e");
    if (operator.startsWith("$gt")) {
      return Intervals.atMost(new Interval(value, inclusive, Value.MAX_KEY, true));
    }
    return Intervals.atMost(
        new Interval(Value.MIN_KEY, true, value, inclusive), Interval.point(Value.NULL));
  }
}
