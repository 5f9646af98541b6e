// SPDX-License-Identifier: Apache-2.0
/**
 * The invariants of a set, one class for each {@link io.tapdb.sim.invariant.Invariant}. {@link
 * io.tapdb.sim.invariant.LogMatching} follows all oplogs from outside and knows what is committed;
 * most invariants only query it.
 */
package io.tapdb.sim.invariant;
