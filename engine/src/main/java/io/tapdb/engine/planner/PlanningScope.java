// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.filter.Filter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import java.util.List;

/**
 * A filter for which ways of access are sought: that of a query, or one branch of it.
 *
 * @param spec the query, with the filter of the branch
 * @param predicates the conditions of that filter
 * @param indexes those that may be used: they are finished, not hidden, and hinted if there is a
 *     hint; the filter implies that of a partial one
 * @param memoryBytes the memory limit of one step of the plan
 */
public record PlanningScope(
    CollectionEntry collection,
    QuerySpec spec,
    Predicates predicates,
    List<IndexEntry> indexes,
    long memoryBytes) {
  /** All conjuncts of the filter. */
  public List<Filter> conditions() {
    return predicates.conditions();
  }
}
