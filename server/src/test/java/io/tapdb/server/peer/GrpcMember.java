// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.server.grpc.GrpcFrontEnd;
import io.tapdb.server.port.PortListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A port with only a dispatcher that echoes. */
final class GrpcMember implements PeersContract.Member {
  static final int CONNECTIONS = 100;

  /** The command that is answered by so many bytes of {@link #words}. */
  static final String WORDS = "words";

  private final Packing packing;
  private final PeersContract.Incoming incoming = new PeersContract.Incoming();
  int port;
  private boolean alive;
  PortListener listener;
  private GrpcFrontEnd grpc;
  PeerNetwork network;
  ReplicationService service;

  GrpcMember(Packing packing) {
    this.packing = packing;
  }

  @Override
  public void restart() {
    alive = true;
    listener = new PortListener(new PortListener.Settings(1, CONNECTIONS, 5, 10_000));
    network =
        new PeerNetwork(
            new Sender.Naming(() -> port, packing),
            fault -> {
              throw new AssertionError(fault);
            },
            InetAddress::getAllByName,
            MemberSecurity.NONE,
            event -> {});
    AtomicLong ids = new AtomicLong();
    grpc = new GrpcFrontEnd(listener, this::answer, Limits.ofHeap(256L << 20), ids, Runnable::run);
    service = network.service(this::answer, incoming::opened, ids);
    grpc.serveMembers(service);
    try {
      port =
          listener.listen(
              List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)),
              grpc.start(),
              (connection, first) -> {
                var unused = connection.close();
              });
    } catch (IOException taken) {
      throw new UncheckedIOException(taken);
    }
  }

  /** A text of about so many bytes, which compresses well. */
  static Doc words(int bytes) {
    return new DocWriter().put("text", "words ".repeat(bytes / 6)).build();
  }

  private RunningOperation answer(
      Connection connection, String database, byte[] bytes, ReplySink sink) {
    Doc command = new Doc(bytes);
    RunningOperation operation =
        new RunningOperation(1, connection, database, command, new StandingClock());
    if (!command.firstName().equals("silence")) {
      sink.reply(
          new DocWriter()
              .copyAll(command.has(WORDS) ? words(command.get(WORDS).int32()) : command)
              .put("by", address().toString())
              .put("ok", 1.0)
              .build());
    }
    return operation;
  }

  @Override
  public HostPort address() {
    return new HostPort("127.0.0.1", port);
  }

  @Override
  public Peers peers() {
    return network.peers();
  }

  @Override
  public PeersContract.Incoming incoming() {
    return incoming;
  }

  @Override
  public void stop() {
    alive = false;
    listener.stopListening();
    service.goodbye();
    grpc.close();
    network.close();
    listener.close();
  }

  @Override
  public void kill() {
    if (!alive) {
      return;
    }
    alive = false;
    // this bypasses gRPC and closes the sockets, as the operating system does for a killed
    // process
    listener.close();
    network.threads().loop().shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  @Override
  public void cutOff(Set<HostPort> members) {
    network.cutOff(members, false);
  }

  private static final class StandingClock implements NodeClock {
    @Override
    public long millis() {
      return 0;
    }

    @Override
    public long nanos() {
      return 0;
    }
  }
}
