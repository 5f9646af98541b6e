// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the links whose target is in this set. {@link io.tapdb.replica.link.run.Links} keeps one
 * {@link io.tapdb.replica.link.run.Link} running for each {@link
 * io.tapdb.replica.link.run.LinkDefinition}; a link asks the origin's feed for round after round
 * and has the engine apply them as tasks.
 *
 * <p>A running link holds nothing that has to survive it. Whenever anything is in doubt it begins
 * again from its row, which is written with the data.
 */
package io.tapdb.replica.link.run;
