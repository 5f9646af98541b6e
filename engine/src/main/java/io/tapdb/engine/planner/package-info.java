// SPDX-License-Identifier: Apache-2.0
/**
 * Chooses the plan of a query. The {@link io.tapdb.engine.planner.Planner} finds the candidates
 * ({@code IndexChoice} says what one index can do), {@link io.tapdb.engine.planner.PlanTrial}
 * compares them, and {@link io.tapdb.engine.planner.PlanCache} remembers the winner.
 */
package io.tapdb.engine.planner;
