// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.aggregate.OnePerValue;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.CoveredProjection;
import io.tapdb.engine.plan.IndexScan;
import java.util.List;

/**
 * Plans a query of which one document for each value of a field is enough, by jumping from value to
 * value in an index. The consumer still removes duplicates, so a row too many does no harm.
 */
final class DistinctAccess {
  private DistinctAccess() {}

  /** The way through the first suitable of these uses of indexes, or null. */
  static Access among(List<IndexAccess> uses, OnePerValue wanted) {
    Access fetching = null;
    for (IndexAccess use : uses) {
      Access access = through(use, wanted);
      if (access != null && access.rows() instanceof CoveredProjection) {
        return access;
      }
      fetching = fetching == null ? access : fetching;
    }
    return fetching;
  }

  private static Access through(IndexAccess use, OnePerValue wanted) {
    IndexChoice choice = use.choice();
    int field = choice.fieldOf(wanted.path());
    boolean last = wanted.pick() == OnePerValue.Pick.LAST;
    // read backward, a value that comes twice would end with the wrong document
    boolean once = last && wanted.order() == null;
    if (field < 0 || field > (once ? choice.constants() : choice.listed())) {
      return null;
    }
    boolean elements = wanted.pick() == OnePerValue.Pick.EACH_ELEMENT;
    if (choice.index().isMultikey(field) && !(elements && hasAllElements(choice, field))) {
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
    if (order == 0 || choice.residual(use.scope()) != null) {
      return null;
    }
    IndexScan scan =
        new IndexScan(choice.index(), choice.bounds(), (order < 0) != last)
            .distinct(new IndexScan.Distinct(field + 1, !elements));
    return new Access(choice.name(), use.rows(scan), true);
  }

  /** Whether the bounds leave out no element of the arrays of a matching document. */
  private static boolean hasAllElements(IndexChoice choice, int field) {
    IndexEntry index = choice.index();
    for (int i = 0; i < index.fields().size(); i++) {
      if (index.isMultikey(i) && choice.bounds().fields().get(i) != null) {
        return false;
      }
    }
    return FieldBounds.firstNumber(index.fields().get(field).path()) < 0;
  }
}
