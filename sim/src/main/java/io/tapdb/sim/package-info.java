// SPDX-License-Identifier: Apache-2.0
/**
 * Nodes under virtual time; {@link io.tapdb.sim.Main} runs seeds. Whatever a clock, randomness or
 * thread scheduling decides in production is decided by the seed here.
 *
 * <p>{@link io.tapdb.sim.Simulation} runs a standalone node on a disk that loses unsynced writes:
 * clients write ({@link io.tapdb.sim.model.Workload}), power fails, and {@code io.tapdb.sim.check}
 * has the invariants.
 *
 * <p>{@code io.tapdb.sim.set} runs a replica set on one timeline ({@code io.tapdb.sim.time}):
 * members on their hosts ({@code io.tapdb.sim.member}), a faulty network ({@code
 * io.tapdb.sim.net}), clients ({@code io.tapdb.sim.client}) and the set's invariants ({@code
 * io.tapdb.sim.invariant}). {@link io.tapdb.sim.report.Coverage} counts what was exercised. {@code
 * io.tapdb.sim.link} adds links to a second set, and {@code io.tapdb.sim.backup} backups.
 */
package io.tapdb.sim;
