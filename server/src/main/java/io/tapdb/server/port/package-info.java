// SPDX-License-Identifier: Apache-2.0
/**
 * The single port of a node. {@link io.tapdb.server.port.PortListener} accepts connections, {@code
 * ProtocolRouter} takes them through TLS and detects their protocol, {@link
 * io.tapdb.server.port.HandoverChannel} passes them to gRPC. {@link io.tapdb.server.port.Caller} is
 * what is known of the other end, and {@code Admission} decides how many may connect. {@link
 * io.tapdb.server.port.ConnectionAccount} bounds the memory of all connections.
 */
package io.tapdb.server.port;
