// SPDX-License-Identifier: Apache-2.0
/**
 * Chaos tests for a set of real processes: {@link io.tapdb.acceptance.chaos.Schedule} derives
 * faults ({@code io.tapdb.acceptance.chaos.fault}) from a seed, and {@link
 * io.tapdb.acceptance.chaos.FaultInjector} injects them while clients work ({@code
 * io.tapdb.acceptance.chaos.work}) and record the replies. {@link
 * io.tapdb.acceptance.chaos.ChaosRun} finally heals the set and checks the records; {@link
 * io.tapdb.acceptance.chaos.LinkedChaosRun} does the same for two sets with links between them.
 */
package io.tapdb.acceptance.chaos;
