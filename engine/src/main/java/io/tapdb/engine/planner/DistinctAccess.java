// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.aggregate.OnePerValue;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.plan.CoveredProjection;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.PlanNode;
import java.util.List;
import java.util.Objects;

/**
 * Plans a query of which one document for each value of a field is enough, by jumping from value to
 * value in an index. The consumer still removes duplicates, so a row too many does no harm.
 */
final class DistinctAccess {
  private DistinctAccess() {}

  /** The way through the first of these uses that no other can beat by much, or null. */
  static Access direct(List<IndexAccess> uses, OnePerValue wanted) {
    long bounded = uses.stream().filter(use -> use.choice().isBounded()).count();
    Access fetching = null;
    for (IndexAccess use : uses) {
      Access access =
          isDirect(use, wanted) && bounded <= (use.choice().isBounded() ? 1 : 0)
              ? through(use, wanted)
              : null;
      if (access != null && access.rows() instanceof CoveredProjection) {
        return access;
      }
      fetching = fetching == null ? access : fetching;
    }
    return fetching;
  }

  /** The ways that jump, however often; another plan may be cheaper. */
  static List<Access> all(List<IndexAccess> uses, OnePerValue wanted) {
    return uses.stream().map(use -> through(use, wanted)).filter(Objects::nonNull).toList();
  }

  /** Otherwise it seeks in each value of an earlier field, or cannot jump over strings. */
  private static boolean isDirect(IndexAccess use, OnePerValue wanted) {
    IndexChoice choice = use.choice();
    return (choice.isBounded() || !choice.hasConditions())
        && choice.tellsStringsApart()
        && IndexField.holding(wanted.path(), choice.index().fields()) <= choice.listed();
  }

  private static Access through(IndexAccess use, OnePerValue wanted) {
    IndexChoice choice = use.choice();
    boolean elements = wanted.pick() == OnePerValue.Pick.EACH_ELEMENT;
    int field = IndexField.holding(wanted.path(), choice.index().fields());
    boolean last = wanted.pick() == OnePerValue.Pick.LAST;
    // read backward, a value that comes twice would end with the wrong document
    boolean once = last && wanted.order() == null;
    if (field < 0 || (once && (field > choice.constants() || !choice.tellsStringsApart()))) {
      return null;
    }
    // a document that a sparse index lacks has no value
    if (!elements && !choice.hasAllMatches()) {
      return null;
    }
    if (choice.index().isMultikey(field) && !(elements && choice.hasAllElements(field))) {
      return null;
    }
    SortPattern sort = use.scope().spec().sort();
    if (wanted.order() != null && sort != null) {
      return null;
    }
    int order =
        wanted.order() == null
            ? choice.orderFor(sort, 0)
            : choice.orderFor(wanted.order(), field + 1);
    if (order == 0
        || (last && sortsByArray(choice, wanted.order() == null ? sort : wanted.order()))
        || !choice.residual(use.scope()).isEmpty()) {
      return null;
    }
    IndexScan scan =
        new IndexScan(
                choice.index(), choice.bounds(), (order < 0) != last, null, choice::meetsProven)
            .distinct(new IndexScan.Distinct(field + 1, elements, choice.tellsStringsApart()));
    PlanNode rows =
        choice.index().isMultikey(field)
            ? CoveredProjection.ofElements(scan, field, use.scope().spec().needed())
            : use.rows(scan, true);
    return new Access(choice.name() + " distinct", rows, true);
  }

  /** The opposite direction then gives another order than the reverse. */
  private static boolean sortsByArray(IndexChoice choice, SortPattern sort) {
    return sort != null
        && sort.parts().stream()
            .anyMatch(part -> choice.index().isMultikey(choice.fieldOf(part.path())));
  }
}
