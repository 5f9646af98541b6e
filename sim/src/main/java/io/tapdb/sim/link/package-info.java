// SPDX-License-Identifier: Apache-2.0
/**
 * Links between two simulated sets; {@link io.tapdb.sim.link.LinkRun} has the clients and the
 * invariants, of which {@link io.tapdb.sim.link.CopyIsHistory} says most.
 */
package io.tapdb.sim.link;
