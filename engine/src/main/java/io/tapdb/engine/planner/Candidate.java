// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.PlanNode;

/**
 * A whole plan that could answer a query.
 *
 * @param name its name in the plan cache
 * @param root all steps
 * @param rows the part below any sort, which can be tried for a short time
 * @param ordered whether it returns rows without waiting for a sort
 */
public record Candidate(String name, PlanNode root, PlanNode rows, boolean ordered) {
  /** Whether it reads the whole collection. */
  public boolean isScan() {
    return name.equals(Planner.NATURAL);
  }
}
