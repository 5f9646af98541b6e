// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.MovedFilters;
import io.tapdb.document.filter.Nor;
import io.tapdb.document.filter.Or;
import io.tapdb.document.filter.PathFilter;
import java.util.Set;

/** Kinds of conditions on a path that can be tested at an earlier place in a pipeline. */
final class Conditions {
  private static final Set<String> COMPARISONS = Set.of("$eq", "$gt", "$gte", "$lt", "$lte");
  private static final Set<String> OF_SCALARS =
      Set.of(
          "$regex",
          "$options",
          "$mod",
          "$bitsAllSet",
          "$bitsAnySet",
          "$bitsAllClear",
          "$bitsAnyClear");
  private static final Set<String> OF_ARRAYS = Set.of("$size", "$all", "$elemMatch");

  private Conditions() {}

  /** Whether it matches only if the path has a value, wherever in arrays that may be. */
  static boolean needsValue(PathFilter condition) {
    return !condition.isNegated() && !hasNumber(condition.path()) && !condition.matches(Doc.EMPTY);
  }

  /**
   * The path of a condition, if a row that meets it after a stage has set another path has met it
   * before; else null. The stage may have replaced an array or a scalar on its way, but then it has
   * left no value beside its own.
   */
  static FieldPath impliedBeside(PathFilter condition, FieldPath set) {
    return needsValue(condition) && !condition.path().overlaps(set) ? condition.path() : null;
  }

  static boolean hasNumber(FieldPath path) {
    return path.parts().stream().anyMatch(part -> FieldPath.arrayIndex(part) >= 0);
  }

  /**
   * Whether it looks for scalars, so that a document which matches would do so with more fields and
   * elements too.
   */
  static boolean findsScalars(PathFilter condition) {
    return needsValue(condition) && findsScalars(condition.operator(), condition.argument());
  }

  private static boolean findsScalars(String operator, Value argument) {
    return switch (operator) {
      case "$in", "$all" ->
          argument.isArray() && argument.doc().values().stream().allMatch(Conditions::isScalar);
      case "$elemMatch" -> allFindScalars(argument.doc());
      default ->
          OF_SCALARS.contains(operator) || (COMPARISONS.contains(operator) && isScalar(argument));
    };
  }

  private static boolean allFindScalars(Doc conditions) {
    FieldCursor field = conditions.fields();
    while (field.next()) {
      Value value = field.value();
      boolean finds =
          field.name().startsWith("$")
              ? findsScalars(field.name(), value)
              : !hasNumber(FieldPath.of(field.name()))
                  && (Filters.isOperators(value) ? allFindScalars(value.doc()) : isScalar(value));
      if (!finds) {
        return false;
      }
    }
    return true;
  }

  private static boolean isScalar(Value value) {
    return !value.isDocument()
        && !value.isArray()
        && !value.isNullish()
        && value.type() != BsonTypes.MIN_KEY
        && value.type() != BsonTypes.MAX_KEY;
  }

  /** Whether a filter decides alike for all rows that a group by its fields puts together. */
  static boolean keepsGroupsWhole(Filter filter, Collation collation) {
    if (filter instanceof And || filter instanceof Or || filter instanceof Nor) {
      return filter.children().stream().allMatch(child -> keepsGroupsWhole(child, collation));
    }
    Set<String> paths = Filters.dependencies(filter).paths();
    if (paths.size() != 1
        || !(filter instanceof PathFilter leaf
            ? ignoresForm(leaf, collation)
            : MovedFilters.neverFails(filter))) {
      return false;
    }
    Doc withNull = new DocWriter().putNull(FieldPath.of(paths.iterator().next()).first()).build();
    return filter.matches(withNull) == filter.matches(Doc.EMPTY);
  }

  /** Types tell equal numbers apart, and patterns the strings that a collation finds equal. */
  private static boolean ignoresForm(PathFilter leaf, Collation collation) {
    String operator = leaf.operator();
    Value argument = leaf.argument();
    boolean simple = collation.isSimple();
    if (COMPARISONS.contains(operator) || operator.equals("$in")) {
      return simple
          || !operator.equals("$in")
          || argument.doc().values().stream().noneMatch(each -> each.type() == BsonTypes.REGEX);
    }
    return simple
        && (OF_SCALARS.contains(operator) || OF_ARRAYS.contains(operator))
        && !ExpressionText.mentions(argument, "$type");
  }
}
