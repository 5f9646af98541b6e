// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.planner.PlanningScope;
import java.util.List;

/** The conditions that remain when a plan has answered one of them. */
final class Residual {
  private Residual() {}

  /**
   * Their conjunction, or null if there are none.
   *
   * @param answered null for none
   */
  static Filter of(PlanningScope scope, Filter answered) {
    List<Filter> left = scope.conditions().stream().filter(each -> each != answered).toList();
    return left.isEmpty() ? null : Filters.and(left);
  }
}
