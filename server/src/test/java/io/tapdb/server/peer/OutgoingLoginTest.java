// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.SslHandler;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.OtherSets;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.Limits;
import io.tapdb.server.grpc.GrpcFrontEnd;
import io.tapdb.server.port.PortListener;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Goal: a member that knows no logins is reached during a transition, and never otherwise. Method:
 * a port that closes connections which begin with a login, as those of earlier versions do.
 */
class OutgoingLoginTest {
  private final List<Throwable> faults = new CopyOnWriteArrayList<>();
  private final List<HostPort> lost = new CopyOnWriteArrayList<>();
  private final AtomicInteger calls = new AtomicInteger();
  private final PortListener port = new PortListener(new PortListener.Settings(1, 10, 5, 10_000));
  private final PeerNetwork theirs =
      new PeerNetwork(() -> 0, faults::add, MemberSecurity.NONE, List.of(), event -> {});
  private GrpcFrontEnd grpc;
  private PeerNetwork ours;
  private HostPort old;

  /** Logs in without TLS. */
  private record Login(boolean isLoginRequired) implements MemberSecurity {
    @Override
    public Optional<SslHandler> tlsTo(HostPort member) {
      return Optional.empty();
    }

    @Override
    public Optional<Proof> proof(SSLSession session) {
      return Optional.of(reply -> new DocWriter().put("saslStart", 1).build());
    }
  }

  @BeforeEach
  void startOldMember() throws IOException {
    Dispatcher dispatcher =
        (from, database, bytes, sink) -> {
          calls.incrementAndGet();
          sink.reply(RemotePeers.error(ErrorCode.COMMAND_NOT_FOUND, "no such command"));
          return null;
        };
    AtomicLong ids = new AtomicLong();
    grpc = new GrpcFrontEnd(port, dispatcher, Limits.ofHeap(256L << 20), ids, Runnable::run);
    grpc.serveMembers(theirs.service(dispatcher, (opening, stream) -> null, ids));
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    old = new HostPort("127.0.0.1", port.listen(List.of(any), grpc.start(), (other, first) -> {}));
  }

  @AfterEach
  void stop() {
    assertThat(lost).isEmpty();
    ours.close();
    grpc.close();
    theirs.close();
    port.close();
    assertThat(faults).isEmpty();
  }

  private void connect(boolean isLoginRequired) {
    ours =
        new PeerNetwork(() -> 0, faults::add, new Login(isLoginRequired), List.of(), event -> {});
    ours.peers().onLost(lost::add);
    ours.peers().retain(Set.of(old));
  }

  /** Why a call fails; empty if it does not. */
  private String call() {
    return call(ours.peers(), reply -> "");
  }

  private String call(Peers peers, Function<Doc, String> shown) {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    Peers.ReplyListener listener =
        new Peers.ReplyListener() {
          @Override
          public void replied(Doc reply) {
            outcome.complete(shown.apply(reply));
          }

          @Override
          public void failed(String reason) {
            outcome.complete(reason);
          }
        };
    peers.call(old, Doc.EMPTY, 60_000, listener);
    return outcome.join();
  }

  @Test
  @Timeout(60)
  void duringATransitionTheNextConnectionGoesWithoutALogin() {
    connect(false);
    Eventually.until("a call that succeeds", () -> call().isEmpty());
    // each of the two connections fails once
    Eventually.until("both connections", () -> port.acceptedConnections() >= 4);
    assertThat(port.acceptedConnections()).isEqualTo(4);
  }

  @Test
  @Timeout(60)
  void afterItNoCallIsSentAndTheMemberDoesNotCountAsDead() {
    connect(true);
    Eventually.until(
        "three connections",
        () -> {
          assertThat(call()).contains("older than 0.5.0");
          return port.acceptedConnections() >= 3;
        });
    assertThat(calls).hasValue(0);
  }

  @Test
  @Timeout(60)
  void aLinkWithACredentialLearnsThatItsOriginIsTooOld() {
    connect(true);
    LinkNetwork.Way way = new LinkNetwork.Way(new RemoteLogin("u", "p", "admin"), RemoteTls.NONE);
    try (LinkNetwork links = ours.otherSets(route -> way, ReplyGate.OPEN)) {
      Peers origin = links.by(OtherSets.Route.DEFAULT);
      String outcome = call(origin, Doc::toString);
      // on a busy machine the first connection can outlast the wait for the second answer
      for (int i = 0; i < 5 && !outcome.contains("too old"); i++) {
        outcome = call(origin, Doc::toString);
      }
      assertThat(outcome).contains("this version of TapDB is too old", "59");
    }
  }
}
