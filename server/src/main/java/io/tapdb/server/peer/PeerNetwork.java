// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamAcceptor;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.port.RepeatedWarnings;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * The network between the members: connections from this node to others, and the service it offers
 * to them.
 */
public final class PeerNetwork implements AutoCloseable {
  private final PeerThreads threads;
  private final Partition partition;
  private final GrpcPeers peers;
  private final Consumer<Throwable> onFault;

  /**
   * A network without connections.
   *
   * @param ownPort the port this node serves on, once it does
   * @param onFault called with exceptions that escape a listener
   * @param compressors the names of those to use, the preferred one first
   */
  public PeerNetwork(
      IntSupplier ownPort,
      Consumer<Throwable> onFault,
      MemberSecurity security,
      List<String> compressors,
      NodeLog log) {
    this(
        new Sender.Naming(ownPort, Packing.of(compressors)),
        onFault,
        InetAddress::getAllByName,
        security,
        log);
  }

  PeerNetwork(
      Sender.Naming naming,
      Consumer<Throwable> onFault,
      Names names,
      MemberSecurity security,
      NodeLog log) {
    this.onFault = onFault;
    threads = new PeerThreads(onFault);
    partition = new Partition(names);
    PeerContext.Guard guard = new PeerContext.Guard(security, new RepeatedWarnings(log));
    peers = new GrpcPeers(threads, names, partition, naming, guard);
  }

  /** Outgoing calls and streams. */
  public Peers peers() {
    return peers;
  }

  /** Connections to other sets, which {@link #cutOff} cuts too; closed by the caller. */
  public LinkNetwork otherSets(LinkNetwork.Ways ways, ReplyGate replyGate) {
    PeerContext context = peers.context();
    return new LinkNetwork(
        () ->
            new RemotePeers.Network(
                new PeerThreads(onFault, replyGate),
                partition,
                context.naming(),
                context.warnings()),
        ways);
  }

  /** The service for incoming ones. */
  public ReplicationService service(
      Dispatcher dispatcher, StreamAcceptor acceptor, AtomicLong connectionIds) {
    return new ReplicationService(peers.context(), dispatcher, acceptor, connectionIds);
  }

  /**
   * Cuts this node off from those members and reconnects all others; for tests.
   *
   * @param outgoingOnly whether connections that they open to this node keep working, as behind a
   *     misconfigured firewall
   */
  public void cutOff(Set<HostPort> members, boolean outgoingOnly) {
    partition.cut(members, outgoingOnly);
  }

  /** Opens all connections to members again, the way that {@link MemberSecurity} says now. */
  public void reconnect() {
    peers.reconnect();
  }

  /** The same for the connection to one member, if there is one. */
  public void reconnect(HostPort member) {
    peers.reconnect(member);
  }

  PeerThreads threads() {
    return threads;
  }

  @Override
  public void close() {
    peers.close();
    threads.close();
  }
}
