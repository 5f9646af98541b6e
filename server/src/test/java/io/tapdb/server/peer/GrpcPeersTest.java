// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.Member;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Members that are connected over gRPC on this machine. */
class GrpcPeersTest extends PeersContract {
  private final List<GrpcMember> members = new ArrayList<>();

  @Override
  Member start() {
    GrpcMember member = new GrpcMember(Packing.NONE);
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
      for (int i = 0; i < GrpcMember.CONNECTIONS; i++) {
        clients.add(new Socket(InetAddress.getLoopbackAddress(), one.port));
      }
      await(() -> one.listener.openConnections() == GrpcMember.CONNECTIONS, "all clients");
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
}
