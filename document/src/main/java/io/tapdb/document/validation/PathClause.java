// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.validation;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One operator on the values at a path.
 *
 * @param text the path with this operator; that of a pattern also has the operators next to it
 */
record PathClause(Filter filter, FieldPath path, String operator, Doc text) implements Clause.Leaf {
  private static final List<String> NUMBERS = List.of("decimal", "double", "int", "long");

  /** The operators that test an array as a whole, and not its elements. */
  private static final Set<String> OF_ARRAYS = Set.of("$all", "$size", "$elemMatch");

  /** What is said when an operator does not match, and when it matches but must not. */
  private record Reasons(String failed, String succeeded) {
    Reasons swapped() {
      return new Reasons(succeeded, failed);
    }
  }

  private static final Reasons COMPARISON =
      new Reasons("comparison failed", "comparison succeeded");
  private static final Reasons IN =
      new Reasons("no matching value found in array", "matching value found in array");
  private static final Reasons EXISTS = new Reasons("path does not exist", "path does exist");

  @Override
  public void explain(Doc document, boolean negated, Report report) {
    DocWriter out = report.out().put("operatorName", operator);
    out.put("specifiedAs", report.budget().fit(Value.of(text)));
    List<Value> values = Filters.valuesAt(document, path, !OF_ARRAYS.contains(operator));
    if (operator.equals("$exists")) {
      // an empty document lacks every path
      boolean lacks = filter.matches(document) == filter.matches(Doc.EMPTY);
      out.put("reason", lacks ? EXISTS.failed() : EXISTS.succeeded());
      return;
    }
    if (operator.equals("$all") && text.get(path.text()).doc().get(operator).doc().isEmpty()) {
      out.put("reason", "expression always evaluates to false");
      return;
    }
    if (values.isEmpty() && Filters.valuesAt(document, path, false).isEmpty()) {
      out.put("reason", "field was missing");
      return;
    }
    List<String> expected = expectedTypes();
    List<String> found =
        values.stream().map(value -> BsonTypes.name(value.type())).distinct().sorted().toList();
    if (!negated && !expected.isEmpty() && found.stream().noneMatch(expected::contains)) {
      out.put("reason", "type did not match");
      names("consideredType", found, report);
      names("expectedType", expected, report);
    } else {
      out.put("reason", negated ? reasons().succeeded() : reasons().failed());
    }
    oneOrMany("consideredValue", values, report);
    if (operator.equals("$type")) {
      names("consideredType", found, report);
    }
  }

  /** The types that the operator applies to; empty for all. */
  private List<String> expectedTypes() {
    return switch (operator) {
      case "$size", "$elemMatch" -> List.of("array");
      case "$regex" -> List.of("regex", "string", "symbol");
      case "$mod" -> NUMBERS;
      default ->
          operator.startsWith("$bits")
              ? Stream.concat(Stream.of("binData"), NUMBERS.stream()).toList()
              : List.of();
    };
  }

  private Reasons reasons() {
    return switch (operator) {
      case "$ne" -> COMPARISON.swapped();
      case "$in" -> IN;
      case "$nin" -> IN.swapped();
      case "$type" -> did("type did%s match");
      case "$regex" -> did("regular expression did%s match");
      case "$mod" -> did("$mod did%s evaluate to expected remainder");
      case "$size" -> did("array length was%s equal to given size");
      case "$all" -> did("array did%s contain all specified values");
      case "$elemMatch" -> did("array did%s satisfy the child predicate");
      case "$geoWithin" -> geometry("were contained within", "was contained within");
      case "$geoIntersects" -> geometry("intersected", "intersected");
      default ->
          operator.startsWith("$bits")
              ? new Reasons(
                  "bitwise operator failed to match", "bitwise operator matched successfully")
              : COMPARISON;
    };
  }

  private static Reasons did(String sentence) {
    return new Reasons(sentence.replace("%s", " not"), sentence.replace("%s", ""));
  }

  private static Reasons geometry(String none, String one) {
    return new Reasons(
        "none of the considered geometries " + none + " the expression's geometry",
        "at least one of considered geometries " + one + " the expression's geometry");
  }

  private static void names(String field, List<String> names, Report report) {
    if (!names.isEmpty()) {
      oneOrMany(field, names.stream().map(Value::of).toList(), report);
    }
  }

  /** Writes one value under that name, or several under its plural. */
  private static void oneOrMany(String field, List<Value> values, Report report) {
    if (values.size() == 1) {
      report.out().put(field, report.budget().fit(values.getFirst()));
      return;
    }
    report.out().openArray(field + "s");
    values.forEach(value -> report.budget().add(report.out(), value));
    report.out().close();
  }
}
