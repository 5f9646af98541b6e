// SPDX-License-Identifier: Apache-2.0
/**
 * Chooses the plan of a query. The {@link io.tapdb.engine.planner.Planner} finds the candidates for
 * the {@link io.tapdb.engine.planner.Predicates} of its filter ({@code IndexChoice} says what one
 * index can do). {@link io.tapdb.engine.planner.PlanTrial} compares them by the {@code CostModel},
 * {@link io.tapdb.engine.planner.PlanCache} remembers the winner, and {@code ReplanningStage}
 * replaces it as the {@code ReplanPolicy} says.
 */
package io.tapdb.engine.planner;
