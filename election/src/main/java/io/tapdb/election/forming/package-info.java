// SPDX-License-Identifier: Apache-2.0
/**
 * How a node with a list of members finds or founds its set. {@link
 * io.tapdb.election.forming.Formation} turns a {@link io.tapdb.election.forming.Survey} of the
 * listed hosts into the next {@link io.tapdb.election.forming.Move}, and never founds a second set.
 */
package io.tapdb.election.forming;
