// SPDX-License-Identifier: Apache-2.0
/**
 * Nodes that form their set from a list of members, under faults: {@link
 * io.tapdb.sim.forming.FormingSimulation}.
 */
package io.tapdb.sim.forming;
