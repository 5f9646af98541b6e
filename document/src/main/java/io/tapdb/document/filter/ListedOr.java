// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the branches of an {@code $or} that list values for one path as {@code $in}. That takes one
 * binary search for a document and one index scan, and gives the array position that MongoDB gives.
 */
final class ListedOr {
  /**
   * The filter of a partial index is checked for its operators and its depth, on members of other
   * versions too. So up to this many branches, it stays as it is written.
   */
  private static final int MAX_KEPT_FOR_INDEX = 1000;

  private ListedOr() {}

  /** The disjunction of the branches; each list takes the place of its first branch. */
  static Filter of(List<Filter> branches, FilterParser parser) {
    Filter or = LogicalFilter.or(branches, parser.meter());
    if (!(or instanceof Or)
        || (parser.context().ofIndex() && branches.size() <= MAX_KEPT_FOR_INDEX)) {
      return or;
    }
    Map<String, List<PathFilter>> byPath = new HashMap<>();
    for (Filter branch : or.children()) {
      parser.meter().pass(0);
      if (branch instanceof PathFilter leaf && isListable(leaf)) {
        byPath.computeIfAbsent(leaf.path().text(), any -> new ArrayList<>(1)).add(leaf);
      }
    }
    List<Filter> merged = new ArrayList<>();
    for (Filter branch : or.children()) {
      List<PathFilter> same =
          branch instanceof PathFilter leaf && isListable(leaf)
              ? byPath.get(leaf.path().text())
              : List.of();
      if (same.size() < 2) {
        merged.add(branch);
      } else if (same.getFirst() == branch) {
        merged.add(listOf(same, parser));
      }
    }
    return LogicalFilter.or(merged, parser.meter());
  }

  /** In a list, a regular expression is a pattern and a document of operators is refused. */
  private static boolean isListable(PathFilter leaf) {
    Value value = leaf.equality();
    if (value != null) {
      return value.type() != BsonTypes.REGEX && !FilterParser.isOperators(value);
    }
    return !leaf.isNegated()
        && (leaf.test() instanceof RegexMatcher || leaf.test() instanceof InList);
  }

  private static PathFilter listOf(List<PathFilter> leaves, FilterParser parser) {
    DocWriter written = DocWriter.array();
    List<Value> values = new ArrayList<>();
    List<RegexMatcher> patterns = new ArrayList<>();
    for (PathFilter leaf : leaves) {
      parser.meter().pass(leaf.argument().length());
      if (leaf.test() instanceof RegexMatcher pattern) {
        patterns.add(pattern);
      } else if (leaf.test() instanceof InList list) {
        patterns.addAll(list.patterns());
        values.addAll(leaf.argument().doc().values());
      } else {
        values.add(leaf.argument());
      }
    }
    values.removeIf(value -> value.type() == BsonTypes.REGEX);
    values.forEach(written::add);
    patterns.forEach(pattern -> written.add(pattern.asValue()));
    InList list = new InList(written.buildArray(), values, patterns, parser);
    return new PathFilter(leaves.getFirst().path(), list, false, parser.meter());
  }
}
