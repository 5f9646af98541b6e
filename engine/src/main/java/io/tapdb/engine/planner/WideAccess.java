// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.CoveredProjection;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the indexes that may serve a query although nothing bounds their first field: a partial
 * one, one whose keys have all that a count or a group reads, and one with so few values before the
 * bounded fields that a scan can seek in each (a skip scan).
 */
final class WideAccess {
  /** With fewer documents, a scan costs too little to look for ways that may be no better. */
  private static final int MIN_DOCUMENTS = 200;

  private WideAccess() {}

  static boolean isWorthLooking(PlanningScope scope) {
    return scope.context().records() >= MIN_DOCUMENTS;
  }

  /** The ways through those of these unbounded uses that may beat a scan of the collection. */
  static List<Access> among(
      List<IndexAccess> unbounded, PlanningScope scope, LeadingValues leading) {
    List<Access> found = new ArrayList<>(0);
    IndexAccess covering = null;
    for (IndexAccess use : unbounded) {
      IndexEntry index = use.choice().index();
      boolean covers = covers(index, scope.spec());
      if ((!covers && !index.isPartial() && !use.choice().hasConditions())
          || !isWorthLooking(scope)) {
        continue;
      }
      if (index.isPartial()
          || (use.choice().hasConditions() && leading.areFew(use.choice(), scope.context()))) {
        found.add(use.access());
      } else if (covers
          && (covering == null
              || index.fields().size() < covering.choice().index().fields().size())) {
        covering = use;
      }
    }
    if (covering != null) {
      found.add(covering.access());
    }
    return found;
  }

  private static boolean covers(IndexEntry index, QuerySpec spec) {
    if (!spec.consumer().ignoresOrder() || index.isMultikey() || spec.needed().isWhole()) {
      return false;
    }
    Dependencies read = Filters.dependencies(spec.filter());
    read.addAll(spec.needed());
    return CoveredProjection.canCover(index, read);
  }
}
