// SPDX-License-Identifier: Apache-2.0
/**
 * Change streams in a simulated set: {@link io.tapdb.sim.watch.Watcher} reads them on any member,
 * and {@link io.tapdb.sim.watch.StreamIsHistory} compares what it was shown with the committed log.
 */
package io.tapdb.sim.watch;
