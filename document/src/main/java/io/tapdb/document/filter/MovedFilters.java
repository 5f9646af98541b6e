// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Takes filters apart and rewrites them, so that they can run at another place in a pipeline. */
public final class MovedFilters {
  /** A longer expression is not rewritten, since each stage that it passes parses it again. */
  private static final int MAX_EXPRESSION_BYTES = 256 << 10;

  private static final int WORK_PER_PARSED_BYTE = 16;
  private static final Set<String> NEVER_FAILING =
      Set.of("$and", "$or", "$not", "$eq", "$ne", "$gt", "$gte", "$lt", "$lte", "$ifNull");

  private MovedFilters() {}

  /** The filters that must all match. */
  public static List<Filter> conjuncts(Filter filter) {
    return filter instanceof And ? filter.children() : List.of(filter);
  }

  /**
   * The conditions that cannot fail among those that a filter joins: the operands of {@code $expr:
   * {$and: […]}} or what they imply, or the negation of each branch of a {@code $nor}. Other
   * filters have none.
   */
  public static List<Filter> operands(Filter filter, WorkMeter meter) {
    List<Filter> parts = new ArrayList<>();
    if (filter instanceof ExpressionFilter whole
        && isAnd(whole.text())
        && isRewritten(whole, meter)) {
      split(whole.text(), whole, parts);
    } else if (filter instanceof Nor nor && nor.children().size() <= ManyEqualities.FEW) {
      // a longer one tests its equalities all at once
      for (Filter branch : nor.children()) {
        if (nor.children().size() > 1 && neverFails(branch)) {
          parts.add(new Nor(List.of(branch), nor.meter));
        }
      }
    }
    return parts;
  }

  private static boolean isRewritten(ExpressionFilter filter, WorkMeter meter) {
    int bytes = filter.text().length();
    meter.count((long) WORK_PER_PARSED_BYTE * Math.min(bytes, MAX_EXPRESSION_BYTES));
    return bytes <= MAX_EXPRESSION_BYTES;
  }

  private static boolean isAnd(Value text) {
    return text.isDocument() && text.doc().get("$and").isArray();
  }

  private static void split(Value text, ExpressionFilter whole, List<Filter> parts) {
    if (isAnd(text)) {
      text.doc().get("$and").doc().values().forEach(each -> split(each, whole, parts));
      return;
    }
    Value implied = neverFails(text, whole) ? text : safePart(text, whole);
    if (implied != null) {
      parts.add(whole.with(implied));
    }
  }

  /** An expression that cannot fail, and is true wherever this one is; null if there is none. */
  private static Value safePart(Value text, ExpressionFilter of) {
    if (!isAnd(text) && !(text.isDocument() && text.doc().get("$or").isArray())) {
      return neverFails(text, of) ? text : null;
    }
    String operator = text.doc().firstName();
    List<Value> operands = text.doc().get(operator).doc().values();
    List<Value> safe =
        operands.stream().map(each -> safePart(each, of)).filter(Objects::nonNull).toList();
    if (safe.size() < operands.size() && (safe.isEmpty() || !isAnd(text))) {
      return null;
    }
    DocWriter implied = new DocWriter().openArray(operator);
    safe.forEach(implied::add);
    return Value.of(implied.close().build());
  }

  /**
   * Whether a filter only compares fields and constants. Then it may be shown documents that it
   * would not have met, and an expression decides alike for values that compare as equal.
   */
  public static boolean neverFails(Filter filter) {
    if (filter instanceof ExpressionFilter expression) {
      return neverFails(expression.text(), expression);
    }
    return filter instanceof PathFilter
        || (filter instanceof LogicalFilter
            && filter.children().stream().allMatch(MovedFilters::neverFails));
  }

  private static boolean neverFails(Value text, ExpressionFilter of) {
    String operator = text.isDocument() ? text.doc().firstName() : null;
    if (operator == null || isLiteral(operator)) {
      return !text.isArray() || text.doc().values().stream().allMatch(each -> neverFails(each, of));
    }
    Value operands = text.doc().get(operator);
    boolean harmless =
        NEVER_FAILING.contains(operator)
            || (operator.equals("$in") && of.isConstantArray(operands.doc().get("1")));
    return harmless && neverFails(operands, of);
  }

  private static boolean isLiteral(String operator) {
    return "$literal".equals(operator) || "$const".equals(operator);
  }

  /**
   * The same conditions on other paths.
   *
   * @param paths gives the new path, or null if there is none
   * @return null unless all paths have a new one
   */
  public static Filter renamed(Filter filter, UnaryOperator<FieldPath> paths, WorkMeter meter) {
    meter.pass(0);
    if (filter instanceof PathFilter leaf) {
      FieldPath path = paths.apply(leaf.path());
      return path == null ? null : leaf.at(path);
    }
    if (filter instanceof ExpressionFilter expression) {
      Value text = namesItsPaths(expression, meter) ? renamed(expression.text(), paths) : null;
      return text == null ? null : expression.with(text);
    }
    if (!(filter instanceof LogicalFilter logical)) {
      return null;
    }
    List<Filter> children = new ArrayList<>();
    for (Filter child : filter.children()) {
      children.add(renamed(child, paths, meter));
      if (children.getLast() == null) {
        return null;
      }
    }
    return switch (logical) {
      case And and -> new And(children, and.meter);
      case Or or -> new Or(children, or.meter);
      case Nor nor -> new Nor(children, nor.meter);
    };
  }

  /** Whether an expression reads the document only by strings such as {@code "$a.b"}. */
  private static boolean namesItsPaths(ExpressionFilter filter, WorkMeter meter) {
    return isRewritten(filter, meter)
        && !Filters.dependencies(filter).isWhole()
        && Stream.of("$$ROOT", "$$CURRENT", "CURRENT", "$getField")
            .noneMatch(name -> ExpressionText.mentions(filter.text(), name));
  }

  private static Value renamed(Value text, UnaryOperator<FieldPath> paths) {
    if (text.isString() && text.string().startsWith("$") && !text.string().startsWith("$$")) {
      FieldPath path = paths.apply(FieldPath.of(text.string().substring(1)));
      // a part such as $id may not come first
      return path == null || path.first().startsWith("$") ? null : Value.of("$" + path.text());
    }
    if (!text.isArray() && (!text.isDocument() || isLiteral(text.doc().firstName()))) {
      return text;
    }
    DocWriter writer = text.isArray() ? DocWriter.array() : new DocWriter();
    FieldCursor field = text.doc().fields();
    while (field.next()) {
      Value value = renamed(field.value(), paths);
      if (value == null) {
        return null;
      }
      writer.put(field.name(), value);
    }
    return text.isArray() ? writer.buildArray() : Value.of(writer.build());
  }

  /**
   * A filter that matches at least what this one does.
   *
   * @param leaves gives a path at which a condition matches at least as often, or null
   * @return null if there is none
   */
  public static Filter weakened(Filter filter, Function<PathFilter, FieldPath> leaves) {
    if (filter instanceof PathFilter leaf) {
      FieldPath path = leaves.apply(leaf);
      if (path != null) {
        return leaf.at(path);
      }
      if (!(leaf.elementFilter() instanceof And all)
          || all.children().size() > ManyEqualities.FEW) {
        return null;
      }
      // an element that meets all conditions meets each
      List<Filter> each = all.children().stream().<Filter>map(leaf::withElements).toList();
      return weakened(new And(each, all.meter), leaves);
    }
    if (!(filter instanceof LogicalFilter logical) || filter instanceof Nor) {
      return null;
    }
    List<Filter> known =
        filter.children().stream()
            .map(child -> weakened(child, leaves))
            .filter(Objects::nonNull)
            .toList();
    if (known.isEmpty() || (filter instanceof Or && known.size() < filter.children().size())) {
      return null;
    }
    return filter instanceof Or ? LogicalFilter.or(known, logical.meter) : Filters.and(known);
  }
}
