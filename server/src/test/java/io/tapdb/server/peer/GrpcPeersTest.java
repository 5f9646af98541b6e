// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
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
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Members that are connected over gRPC on this machine. */
class GrpcPeersTest extends PeersContract {
  private static final int CONNECTIONS = 100;

  private final List<GrpcMember> members = new ArrayList<>();

  @Override
  Member start() {
    GrpcMember member = new GrpcMember();
    members.add(member);
    member.restart();
    return member;
  }

  @AfterEach
  void killAll() {
    members.forEach(GrpcMember::kill);
  }

  @Override
  void awaitWatched(Member watcher, Member watched) throws InterruptedException {
    ReplicationService service = ((GrpcMember) watched).service;
    await(() -> service.watchers() == 1, "a watch");
    // the reply to the watch is sent before that of a later call
    Outcome outcome = new Outcome();
    watcher.peers().call(watched.address(), new DocWriter().put("x", 1).build(), 9000, outcome);
    outcome.get();
  }

  @Test
  void aDroppedConnectionIsOpenedAgain() throws InterruptedException {
    GrpcMember one = (GrpcMember) start();
    GrpcMember two = (GrpcMember) start();
    one.peers().retain(Set.of(two.address()));
    awaitWatched(one, two);
    long before = two.listener.acceptedConnections();
    one.network.reconnect(two.address());
    await(() -> two.listener.acceptedConnections() > before, "a new connection");
    awaitWatched(one, two);
  }

  @Test
  void aOneWayPartitionStillDeliversRequests() throws InterruptedException {
    GrpcMember one = (GrpcMember) start();
    GrpcMember two = (GrpcMember) start();
    one.network.cutOff(Set.of(two.address()), true);
    assertThat(call(one, two, 300)).isInstanceOf(String.class);
    assertThat(call(two, one, 10_000)).isInstanceOf(Doc.class);
    one.network.cutOff(Set.of(), false);
    assertThat(call(one, two, 10_000)).isInstanceOf(Doc.class);
  }

  @Test
  void clientsThatTakeAllConnectionsDoNotKeepMembersOut() throws Exception {
    GrpcMember one = (GrpcMember) start();
    GrpcMember two = (GrpcMember) start();
    List<Socket> clients = new ArrayList<>();
    try {
      for (int i = 0; i < CONNECTIONS; i++) {
        clients.add(new Socket(InetAddress.getLoopbackAddress(), one.port));
      }
      await(() -> one.listener.openConnections() == CONNECTIONS, "all clients");
      assertThat(call(two, one, 10_000)).isInstanceOf(Doc.class);
    } finally {
      for (Socket each : clients) {
        each.close();
      }
    }
  }

  private static Object call(Member from, Member to, long millis) throws InterruptedException {
    Outcome outcome = new Outcome();
    from.peers().call(to.address(), new DocWriter().put("x", 1).build(), millis, outcome);
    return outcome.get();
  }

  /** A port with only a dispatcher that echoes. */
  private static final class GrpcMember implements Member {
    private final Incoming incoming = new Incoming();
    private int port;
    private boolean alive;
    private PortListener listener;
    private GrpcFrontEnd grpc;
    private PeerNetwork network;
    private ReplicationService service;

    @Override
    public void restart() {
      alive = true;
      listener = new PortListener(new PortListener.Settings(1, CONNECTIONS, 5, 10_000));
      network =
          new PeerNetwork(
              () -> port,
              fault -> {
                throw new AssertionError(fault);
              },
              MemberSecurity.NONE,
              event -> {});
      AtomicLong ids = new AtomicLong();
      grpc =
          new GrpcFrontEnd(listener, this::answer, Limits.ofHeap(256L << 20), ids, Runnable::run);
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

    private RunningOperation answer(
        Connection connection, String database, byte[] bytes, ReplySink sink) {
      Doc command = new Doc(bytes);
      RunningOperation operation =
          new RunningOperation(1, connection, database, command, new StandingClock());
      if (!command.firstName().equals("silence")) {
        sink.reply(
            new DocWriter()
                .copyAll(command)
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
    public Incoming incoming() {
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
