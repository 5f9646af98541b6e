// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Nor;
import io.tapdb.document.filter.Not;
import io.tapdb.document.filter.Or;
import io.tapdb.document.filter.PathFilter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A filter as a conjunction of what uses the values in the index, and of the rest.
 *
 * @param rest can only be tested on documents
 */
record SplitFilter(FilterScope filterScope, Selection indexed, Filter rest) {
  private static final Set<String> INDEXED_OPERATORS =
      Set.of("$eq", "$in", "$lt", "$lte", "$gt", "$gte", "$exists");

  static SplitFilter of(Filter filter, FilterScope filterScope) throws IOException {
    List<Filter> rest = new ArrayList<>();
    List<Filter> parts = filter instanceof And ? filter.children() : List.of(filter);
    return new SplitFilter(
        filterScope,
        Selection.allOf(translate(parts, filterScope, /* excludes= */ false, rest)),
        Filters.and(rest));
  }

  /** Translates the filters that use the index, and adds the others to the rest. */
  private static List<Selection> translate(
      List<Filter> filters, FilterScope filterScope, boolean excludes, List<Filter> rest)
      throws IOException {
    List<Selection> selections = new ArrayList<>();
    for (Filter filter : filters) {
      Selection selection = translate(filter, filterScope, excludes);
      if (selection == null) {
        rest.add(filter);
      } else {
        selections.add(selection);
      }
    }
    return selections;
  }

  /**
   * Null if no part of the filter uses the index.
   *
   * @param excludes whether it lies in an odd number of negations
   */
  private static Selection translate(Filter filter, FilterScope filterScope, boolean excludes)
      throws IOException {
    if (filter instanceof PathFilter test) {
      return translateTest(test, filterScope, excludes);
    }
    boolean all = filter instanceof And;
    boolean negated = filter instanceof Nor || filter instanceof Not;
    if (!all && !negated && !(filter instanceof Or)) {
      return null;
    }
    List<Filter> rest = new ArrayList<>();
    List<Selection> parts = translate(filter.children(), filterScope, excludes != negated, rest);
    if (parts.isEmpty()) {
      return null;
    }
    if (!rest.isEmpty()) {
      parts.add(filterScope.read(all ? Filters.and(rest) : Filters.or(rest)));
    }
    Selection combined = all ? Selection.allOf(parts) : Selection.anyOf(parts);
    return negated ? Selection.not(combined) : combined;
  }

  private static Selection translateTest(PathFilter test, FilterScope filterScope, boolean excludes)
      throws IOException {
    if (!INDEXED_OPERATORS.contains(test.operator()) || test.usesCollation()) {
      return null;
    }
    Selection passing =
        filterScope.indexed(
            test.isNegated() ? test.opposite() : test, excludes != test.isNegated());
    return passing != null && test.isNegated() ? Selection.not(passing) : passing;
  }

  boolean hasRest() {
    return rest != Always.TRUE;
  }

  boolean restMatches(Neighbor neighbor) throws IOException {
    return !hasRest() || filterScope.matches(rest, neighbor);
  }

  /** The same filter without a rest, for which it reads the collection. */
  SplitFilter resolved() throws IOException {
    return hasRest() ? withRestAs(filterScope.read(rest)) : this;
  }

  /** The same if an index of the collection finds at most so many records; otherwise this one. */
  SplitFilter resolvedIfFew(int most) throws IOException {
    Selection few = hasRest() ? filterScope.readFew(rest, most) : null;
    return few == null ? this : withRestAs(few);
  }

  private SplitFilter withRestAs(Selection matching) {
    return new SplitFilter(filterScope, Selection.allOf(List.of(indexed, matching)), Always.TRUE);
  }
}
