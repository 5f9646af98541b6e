// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.engine.plan.PlanNode;

/**
 * One way to find the documents that match a filter.
 *
 * @param name tells it from the other ways for the same query, in the plan cache
 * @param rows returns each matching document once, with its record id
 * @param ordered whether the rows need no sort: the query has none, or they come in its order
 * @param narrow false if it may well read more than a scan of the collection, as for a negation
 */
public record Access(String name, PlanNode rows, boolean ordered, boolean narrow) {
  public Access(String name, PlanNode rows, boolean ordered) {
    this(name, rows, ordered, true);
  }
}
