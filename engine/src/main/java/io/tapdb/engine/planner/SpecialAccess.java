// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.filter.Filter;
import java.util.List;

/**
 * Plans for operators that have their own kinds of indexes. It is asked about the whole filter and
 * about each branch of an {@code $or}, so it must be quick to see that a filter has none of them.
 */
public interface SpecialAccess {
  /**
   * The ways to answer an operator that works only through its index; no others are considered.
   *
   * @return empty if the filter has no such operator
   * @throws TapdbException when there is no index for it
   */
  default List<Access> required(PlanningScope scope) {
    return List.of();
  }

  /** Whether a filter has such an operator at any depth. */
  default boolean isRequiredBy(Filter filter) {
    return false;
  }

  /** Ways that compete with those through ordinary indexes. */
  default List<Access> optional(PlanningScope scope) {
    return List.of();
  }
}
