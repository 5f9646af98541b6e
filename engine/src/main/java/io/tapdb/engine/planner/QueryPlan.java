// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.NoRows;
import io.tapdb.engine.plan.PlanNode;
import java.util.List;

/**
 * The winning plan of a query, and the rejected ones.
 *
 * @param root the steps
 * @param rejected the roots of other plans
 * @param cached whether the choice came from the plan cache
 */
public record QueryPlan(PlanNode root, List<PlanNode> rejected, boolean cached) {
  /** The plan for a query on a collection that does not exist. */
  public static final QueryPlan NOTHING = new QueryPlan(new NoRows(), List.of(), false);

  /** The plan summary. */
  @Override
  public String toString() {
    return root.summary();
  }
}
