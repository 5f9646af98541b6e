// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Truth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Takes an {@code $expr} apart into filters that an index can serve: {@link FieldComparison}s,
 * joined by {@code $and} and {@code $or}. What is left stays an expression, behind the parts that
 * stood before it, since they may guard it against values on which it fails.
 */
final class ExpressionParts {
  private static final Map<String, String> MIRRORED =
      Map.of(
          "$eq", "$eq", "$ne", "$ne", "$lt", "$gt", "$lte", "$gte", "$gt", "$lt", "$gte", "$lte");

  private final ParseContext context;
  private final WorkMeter meter;

  /** The expression as a filter without parts. */
  private final Function<Value, Filter> whole;

  ExpressionParts(ParseContext context, Function<Value, Filter> whole) {
    this.context = context;
    this.meter = context.operation().meter();
    this.whole = whole;
  }

  /** A filter that matches where a valid expression is true; null if it has no parts. */
  Filter of(Value expression) {
    meter.pass(0);
    if (!expression.isDocument()) {
      return isVariable(expression) ? folded(expression) : Always.of(Truth.of(expression));
    }
    String operator = expression.doc().firstName();
    Value argument = operator == null ? Value.MISSING : expression.doc().get(operator);
    List<Value> operands = argument.isArray() ? argument.doc().values() : List.of(argument);
    return switch (operator == null ? "" : operator) {
      case "$and" -> all(operands);
      case "$or" -> any(operands, expression);
      case "$not" -> none(of(operands.getFirst()));
      case "$in" -> in(operands.get(0), operands.get(1), expression);
      case "$eq", "$ne", "$lt", "$lte", "$gt", "$gte" ->
          comparison(operator, operands.get(0), operands.get(1), expression);
      case "$cond" -> chosen(argument);
      case "$switch" -> chosen(argument.doc().get("branches").doc(), argument.doc().get("default"));
      default -> folded(expression);
    };
  }

  /** The branch of a {@code $cond} that a constant condition chooses; null for any other. */
  private Filter chosen(Value argument) {
    boolean listed = argument.isArray();
    Filter condition = folded(argument.doc().get(listed ? "0" : "if"));
    if (condition == Always.TRUE) {
      return partsOrWhole(argument.doc().get(listed ? "1" : "then"));
    }
    return condition == null ? null : partsOrWhole(argument.doc().get(listed ? "2" : "else"));
  }

  /** The same for a {@code $switch}. */
  private Filter chosen(Doc branches, Value otherwise) {
    for (Doc branch : branches.documents()) {
      Filter condition = folded(branch.get("case"));
      if (condition != Always.FALSE) {
        return condition == null ? null : partsOrWhole(branch.get("then"));
      }
    }
    return otherwise.isMissing() ? null : partsOrWhole(otherwise);
  }

  private Filter partsOrWhole(Value expression) {
    Filter parts = of(expression);
    return parts == null ? whole.apply(expression) : parts;
  }

  /** Whether an operand that is no document has to be evaluated. */
  private static boolean isVariable(Value operand) {
    return operand.isArray() || (operand.isString() && operand.string().startsWith("$"));
  }

  private Filter all(List<Value> operands) {
    List<Filter> parts = new ArrayList<>();
    operands.forEach(operand -> parts.add(of(operand)));
    if (!parts.isEmpty() && parts.stream().allMatch(Objects::isNull)) {
      return null;
    }
    List<Filter> flat = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      Filter part = parts.get(i) == null ? whole.apply(operands.get(i)) : parts.get(i);
      flat.addAll(part instanceof And ? part.children() : List.of(part));
    }
    return NormalForm.combined(merged(flat, true), true, meter);
  }

  /** Plans test the branches in any order, so one that may fail leaves the test to the whole. */
  private Filter any(List<Value> operands, Value expression) {
    List<Filter> branches = new ArrayList<>();
    boolean complete = true;
    for (Value operand : operands) {
      Filter branch = of(operand);
      Filter safe = branch == null ? null : safePart(branch);
      if (safe == null) {
        return null;
      }
      complete &= safe == branch;
      branches.addAll(safe instanceof Or ? safe.children() : List.of(safe));
    }
    Filter or = NormalForm.combined(merged(branches, false), false, meter);
    return complete ? or : LogicalFilter.and(List.of(whole.apply(expression), or), meter);
  }

  /** The conjuncts that cannot fail; null if there are none. */
  private Filter safePart(Filter filter) {
    if (Filters.cannotFail(filter)) {
      return filter;
    }
    List<Filter> safe = filter.children().stream().filter(Filters::cannotFail).toList();
    return filter instanceof And && !safe.isEmpty() ? LogicalFilter.and(safe, meter) : null;
  }

  private Filter none(Filter inner) {
    return inner == null || !Filters.cannotFail(inner) ? null : NormalForm.negated(inner, meter);
  }

  /** The same parts, with all comparisons of one field in the place of the first. */
  private List<Filter> merged(List<Filter> parts, boolean all) {
    Map<Object, List<Filter>> groups = new LinkedHashMap<>();
    for (Filter part : parts) {
      meter.step();
      Object key = part instanceof FieldComparison each ? each.path().text() : groups.size();
      groups.computeIfAbsent(key, any -> new ArrayList<>(1)).add(part);
    }
    List<Filter> merged = new ArrayList<>();
    for (List<Filter> group : groups.values()) {
      merged.add(
          group.size() == 1
              ? group.getFirst()
              : FieldComparison.of(group.stream().map(FieldComparison.class::cast).toList(), all));
    }
    return merged;
  }

  private Filter comparison(String operator, Value left, Value right, Value expression) {
    FieldComparison.Field field = field(left);
    boolean mirrored = field == null;
    field = mirrored ? field(right) : field;
    Value constant = field == null ? null : comparable(mirrored ? left : right);
    if (constant == null) {
      return field == null ? folded(expression) : null;
    }
    Intervals values = passing(mirrored ? MIRRORED.get(operator) : operator, constant);
    return new FieldComparison(field, values, expression);
  }

  /** A test of only constants and variables is the same for all documents; null for another. */
  private Filter folded(Value expression) {
    Value constant = ExpressionParser.parse(expression, context).constant();
    return constant == null ? null : Always.of(Truth.of(constant));
  }

  private static Intervals passing(String operator, Value value) {
    boolean inclusive = operator.endsWith("e");
    return switch (operator) {
      case "$eq" -> Intervals.exactly(Interval.point(value));
      case "$ne" -> Intervals.exactly(Interval.point(value)).complement();
      case "$gt", "$gte" -> Intervals.exactly(new Interval(value, inclusive, Value.MAX_KEY, true));
      default -> Intervals.exactly(new Interval(Value.MIN_KEY, true, value, inclusive));
    };
  }

  private Filter in(Value element, Value array, Value expression) {
    FieldComparison.Field field = field(element);
    if (field == null) {
      return contained(element, array, expression);
    }
    Value list = comparable(array);
    if (list == null || !list.isArray()) {
      return null;
    }
    List<Value> sorted =
        ListedValues.of(new ArrayList<>(list.doc().values()), meter.counting(BsonOrder.COMPARATOR));
    return new FieldComparison(field, Intervals.points(sorted), expression);
  }

  /** A constant in an array of the document is a key of that field; the reverse does not hold. */
  private Filter contained(Value element, Value array, Value expression) {
    FieldComparison.Field field = field(withoutEmptyDefault(array));
    if (field == null) {
      return folded(expression);
    }
    Value wanted = ExpressionParser.parse(element, context).constant();
    if (wanted == null || wanted.isNullish() || wanted.isArray()) {
      return null;
    }
    context.cost().addBounds(wanted);
    Equality equality = new Equality(wanted, new FilterParser(context));
    Filter implied = new PathFilter(field.path(), equality, false, meter);
    return LogicalFilter.and(List.of(whole.apply(expression), implied), meter);
  }

  /** The first operand of {@code {$ifNull: [operand, []]}}, or the expression itself. */
  private static Value withoutEmptyDefault(Value array) {
    Value operands = array.isDocument() ? array.doc().get("$ifNull") : Value.MISSING;
    if (!operands.isArray() || operands.doc().size() != 2) {
      return array;
    }
    Value otherwise = operands.doc().get("1");
    return otherwise.isArray() && otherwise.doc().isEmpty() ? operands.doc().get("0") : array;
  }

  /** The field that an operand names, or that constants choose; null if it is anything else. */
  private FieldComparison.Field field(Value operand) {
    boolean chooses =
        operand.isDocument() && (operand.doc().has("$cond") || operand.doc().has("$switch"));
    if (!chooses && !(operand.isString() && isVariable(operand))) {
      return null;
    }
    Expression value = ExpressionParser.parse(operand, context);
    if (chooses && value.topField() == null) {
      return null;
    }
    Dependencies read = new Dependencies();
    value.addDependencies(read);
    return read.paths().size() == 1
        ? new FieldComparison.Field(FieldPath.of(read.paths().iterator().next()), value, context)
        : null;
  }

  /** The form in which a constant operand is compared; null if it is none. */
  private Value comparable(Value operand) {
    Value constant = ExpressionParser.parse(operand, context).constant();
    if (constant == null) {
      return null;
    }
    context.cost().addBounds(constant);
    return constant.isMissing() ? Value.UNDEFINED : context.collation().comparable(constant);
  }
}
