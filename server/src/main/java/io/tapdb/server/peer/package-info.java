// SPDX-License-Identifier: Apache-2.0
/**
 * The other members of the set over gRPC. {@code PeerNetwork} assembles it. Outgoing: {@code
 * GrpcPeers} has a {@code MemberLink} for each member, whose {@code MemberResolver} looks up the
 * address, whose {@code Watch} notices that a process died and whose {@code PortProbe} probes
 * whether a process still listens. Incoming: {@code ReplicationService}. A stream is an {@code
 * OutgoingStream} at the member that opened it and an {@code IncomingStream} at the other, each
 * with an {@code Outbox}. A connection begins with TLS and a login, as {@code MemberSecurity} says:
 * {@code OutgoingLogin} at one end, {@code IncomingLogin} and {@code MembersOnly} at the other.
 * {@code Partition} lets tests cut members off. Links and tools reach other sets by {@code
 * RemotePeers}.
 */
package io.tapdb.server.peer;
