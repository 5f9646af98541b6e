// SPDX-License-Identifier: Apache-2.0
/**
 * Server discovery, monitoring and selection.
 *
 * <p>Every command passes through the {@link io.tapdb.driver.internal.topology.Dispatcher}. {@code
 * Routes} select its server; a command without a suitable one waits in the {@code PendingCommands},
 * and {@code Retries} decides whether a failed one is sent again.
 *
 * <p>The state of all servers is an immutable {@code TopologyDescription} with a {@code
 * ServerDescription} for each. The {@code Topology} has a {@code ServerMonitor} per server, which
 * sends {@code hello} and gets a {@code ServerHello}; {@code TopologyCore}, a pure function,
 * computes the new description, and {@code ServerSelector}, another one, the servers that match a
 * read preference. {@code ErrorCodes} say what a command's error means for the state of its server
 * and for retries. {@link io.tapdb.driver.internal.topology.ServerLimits} determine how bulk writes
 * are split.
 */
package io.tapdb.driver.internal.topology;
