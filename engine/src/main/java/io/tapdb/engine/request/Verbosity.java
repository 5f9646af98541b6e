// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

/** How much {@code explain} reports. */
public enum Verbosity {
  /** The chosen plan and the rejected ones. */
  QUERY_PLANNER,
  /** Runs the plan as well and counts what it did. */
  EXECUTION_STATS,
  /** Also counts what each plan did in its trial. */
  ALL_PLANS_EXECUTION;

  /** Whether the plan is run. */
  public boolean runs() {
    return this != QUERY_PLANNER;
  }
}
