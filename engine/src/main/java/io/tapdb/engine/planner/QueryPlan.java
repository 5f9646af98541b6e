// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.NoRows;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Stage;
import java.util.List;

/**
 * The winning plan of a query, and what {@code explain} shows of the others.
 *
 * @param root the steps
 * @param rejected the roots of other plans
 * @param trials all plans as their trial left them; empty if there was none
 * @param cached whether the plan cache has this choice
 * @param filtered whether an index filter has restricted the choice
 */
public record QueryPlan(
    PlanNode root, List<PlanNode> rejected, List<Stage> trials, boolean cached, boolean filtered) {
  /** The plan for a query on a collection that does not exist. */
  public static final QueryPlan NOTHING =
      new QueryPlan(new NoRows("EOF"), List.of(), List.of(), false);

  QueryPlan(PlanNode root, List<PlanNode> rejected, List<Stage> trials, boolean cached) {
    this(root, rejected, trials, cached, false);
  }

  public QueryPlan withFiltered(boolean other) {
    return new QueryPlan(root, rejected, trials, cached, other);
  }

  /** A plan without rivals. */
  public static QueryPlan of(Candidate only) {
    return new QueryPlan(only.root(), List.of(), List.of(), false);
  }

  /** A plan to run, whose rivals nobody is shown. */
  static QueryPlan of(PlanNode root, boolean cached) {
    return new QueryPlan(root, List.of(), List.of(), cached);
  }

  /** The plan summary. */
  @Override
  public String toString() {
    return root.summary();
  }
}
