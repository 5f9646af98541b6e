// SPDX-License-Identifier: Apache-2.0
/**
 * The commands with which administrators steer the planner: {@link
 * io.tapdb.replica.command.plan.PlanCacheCommands} for one node, and {@link
 * io.tapdb.replica.command.plan.QuerySettingsCommands} for the whole set.
 */
package io.tapdb.replica.command.plan;
