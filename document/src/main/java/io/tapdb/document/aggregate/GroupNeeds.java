// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.SortPattern;
import java.util.List;
import java.util.Set;

/** What a {@code $group} needs of its input, judged by the text of its key and accumulators. */
final class GroupNeeds {
  private static final Set<String> ORDERLESS =
      Set.of(
          "$sum", "$avg", "$count", "$min", "$max", "$minN", "$maxN", "$stdDevPop", "$stdDevSamp");

  /** The row that decides an accumulator: an end of its own order, or else of the input. */
  private record End(OnePerValue.Pick pick, Doc sortBy) {
    boolean isSame(End other) {
      return pick == other.pick && Value.of(sortBy).sameBytes(Value.of(other.sortBy));
    }
  }

  private GroupNeeds() {}

  /** Whether the results are equal for every order of the rows, but for rounding. */
  static boolean ignoresOrder(Group group) {
    return accumulators(group).stream().allMatch(each -> ORDERLESS.contains(each.firstName()));
  }

  /**
   * Which one row of each group gives the same result as all; null unless the key is one field and
   * the same row decides all accumulators.
   *
   * @param inputOrder null if the rows are not sorted
   */
  static OnePerValue onePerValue(Group group, SortPattern inputOrder) {
    // also in an object of one field, a missing value counts as null
    List<Value> key = SeriesGroup.partsOf(group.specification().doc().get("_id"));
    FieldPath path = key.size() == 1 ? FieldRenames.pathOf(key.getFirst()) : null;
    if (path == null) {
      return null;
    }
    End common = null;
    for (Doc accumulator : accumulators(group)) {
      End end = endOf(accumulator, path);
      if (end == null || (common != null && !common.isSame(end))) {
        return null;
      }
      common = end;
    }
    Doc given = inputOrder == null ? Doc.EMPTY : inputOrder.describe().without(path.text());
    if (common == null
        || common.sortBy().isEmpty()
        || common.isSame(new End(common.pick(), given))) {
      return new OnePerValue(path, common == null ? OnePerValue.Pick.FIRST : common.pick());
    }
    return new OnePerValue(
        path, common.pick(), SortPattern.parse(common.sortBy(), group.collation()));
  }

  private static List<Doc> accumulators(Group group) {
    return group.specification().doc().without("_id").documents();
  }

  private static End endOf(Doc accumulator, FieldPath key) {
    String operator = accumulator.firstName();
    OnePerValue.Pick pick =
        switch (operator) {
          case "$first", "$firstN", "$top", "$topN" -> OnePerValue.Pick.FIRST;
          case "$last", "$lastN", "$bottom", "$bottomN" -> OnePerValue.Pick.LAST;
          default -> null;
        };
    Value argument = accumulator.get(operator);
    if (pick == null
        || (operator.endsWith("N") && !BsonOrder.equal(argument.doc().get("n"), Value.of(1)))) {
      return null;
    }
    boolean sorts = operator.startsWith("$top") || operator.startsWith("$bottom");
    return new End(
        pick, sorts ? argument.doc().get("sortBy").doc().without(key.text()) : Doc.EMPTY);
  }
}
