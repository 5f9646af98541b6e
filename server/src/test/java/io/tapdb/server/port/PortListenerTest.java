// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ConnectivityState;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.server.RawClient;
import io.tapdb.server.grpc.GrpcFrontEnd;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PortListenerTest {
  private static final byte[] PREFACE =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] EMPTY_SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};
  private static final byte SETTINGS_FRAME = 4;

  private final BlockingQueue<Integer> strangers = new LinkedBlockingQueue<>();
  private PortListener listener;
  private GrpcFrontEnd grpc;
  private int port;
  private int reserve;

  private void listen(int connections, long firstBytesMillis) throws IOException {
    listener =
        new PortListener(new PortListener.Settings(2, connections, reserve, firstBytesMillis));
    grpc =
        new GrpcFrontEnd(
            listener,
            PortListenerTest::answer,
            Limits.ofHeap(256L << 20),
            new AtomicLong(),
            Runnable::run);
    port =
        listener.listen(
            List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
            grpc.start(),
            (connection, first) -> {
              strangers.add(first);
              var unused = connection.close();
            });
  }

  private static RunningOperation answer(
      Connection connection, String database, byte[] bytes, io.tapdb.replica.port.ReplySink sink) {
    RunningOperation operation =
        new RunningOperation(1, connection, database, Doc.EMPTY, new StandingClock());
    operation.ended();
    sink.reply(new DocWriter().put("ok", 1.0).put("peer", connection.remote()).build());
    return operation;
  }

  private static final class StandingClock implements io.tapdb.replica.port.NodeClock {
    @Override
    public long millis() {
      return 0;
    }

    @Override
    public long nanos() {
      return 0;
    }
  }

  @AfterEach
  void stop() {
    grpc.close();
    listener.close();
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(20_000);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private static boolean isClosedByServer(Socket socket) throws IOException {
    try {
      InputStream in = socket.getInputStream();
      return in.read() < 0;
    } catch (SocketException reset) {
      return true;
    }
  }

  @Test
  void aPortThatIsOpenedForOneSocketServesNoOther() throws IOException, InterruptedException {
    listen(5, 10_000);
    BlockingQueue<Channel> served = new LinkedBlockingQueue<>();
    try (PortListener another = new PortListener(new PortListener.Settings(1, 5, 0, 10_000));
        Socket stranger = new Socket();
        Socket own =
            new Socket() {
              @Override
              public void connect(SocketAddress port, int millis) throws IOException {
                stranger.connect(port);
                super.connect(port, millis);
              }
            }) {
      another.connect(own, (connection, first) -> served.add(connection));
      own.getOutputStream().write(new byte[] {0x10, 0x01, 0, 0});
      assertThat(served.take().remoteAddress()).isEqualTo(own.getLocalSocketAddress());
      assertThat(stranger.getInputStream().read()).isNegative();
      assertThat(another.acceptedConnections()).isOne();
    }
  }

  @Test
  void http2GoesToGrpcHoweverItsFirstBytesArrive() throws Exception {
    listen(100, 10_000);
    for (int cut = 1; cut < 8; cut++) {
      try (Socket socket = connect()) {
        for (int i = 0; i < PREFACE.length; i++) {
          socket.getOutputStream().write(PREFACE[i]);
          if (i % cut == 0) {
            socket.getOutputStream().flush();
          }
        }
        socket.getOutputStream().write(EMPTY_SETTINGS);
        byte[] header = socket.getInputStream().readNBytes(9);
        assertThat(header[3]).isEqualTo(SETTINGS_FRAME);
      }
    }
    try (RawClient client = new RawClient(port)) {
      Doc reply = client.ok("{ping: 1}");
      assertThat(reply.get("peer").string()).as("the peer's own address").startsWith("127.0.0.1:");
    }
    assertThat(strangers).isEmpty();
  }

  @Test
  void aConnectionThatSaysNothingIsClosedAfterAWhileAndOneThatSpokeIsNot() throws Exception {
    listen(100, 300);
    try (Socket silent = connect();
        Socket slow = connect();
        RawClient client = new RawClient(port)) {
      client.ok("{ping: 1}");
      slow.getOutputStream().write(PREFACE, 0, 3);
      assertThat(isClosedByServer(silent)).isTrue();
      assertThat(isClosedByServer(slow)).isTrue();
      client.ok("{ping: 1}");
      Eventually.until(() -> listener.openConnections() == 1);
      assertThat(listener.acceptedConnections()).as("the client has not come again").isEqualTo(3);
    }
    Eventually.until(() -> listener.openConnections() == 0);
  }

  @Test
  void anythingElseIsHandedOnWithItsFirstBytes() throws Exception {
    listen(100, 10_000);
    byte[] wire = {0x10, 0x01, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, (byte) 0xdd, 7, 0, 0};
    try (Socket socket = connect()) {
      for (byte each : wire) {
        socket.getOutputStream().write(each);
      }
      assertThat(isClosedByServer(socket)).isTrue();
    } catch (SocketException closedWhileWriting) {
      // only four of the bytes are needed
    }
    assertThat(strangers.poll(20, TimeUnit.SECONDS)).isEqualTo(0x10010000);
    try (Socket socket = connect()) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      assertThat(isClosedByServer(socket)).isTrue();
    }
    assertThat(strangers.poll(20, TimeUnit.SECONDS)).isEqualTo(0x47455420);
    Eventually.until(() -> listener.openConnections() == 0);
  }

  @Test
  void aFloodOfConnectionsIsBounded() throws Exception {
    listen(5, 10_000);
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < 20; i++) {
        sockets.add(connect());
      }
      Eventually.until(() -> listener.openConnections() + listener.rejectedConnections() == 20);
      assertThat(listener.openConnections()).isEqualTo(5);
      assertThat(listener.rejectedConnections()).isEqualTo(15);
    } finally {
      for (Socket each : sockets) {
        each.close();
      }
    }
    Eventually.until(() -> listener.openConnections() == 0);
    try (RawClient client = new RawClient(port)) {
      client.ok("{ping: 1}");
    }
  }

  @Test
  void beyondTheLimitAClientHearsWhyAndComesInOnceThereIsRoom() throws Exception {
    reserve = 2;
    listen(2, 10_000);
    Socket first = connect();
    try (Socket second = connect();
        RawClient client = new RawClient(port)) {
      Eventually.until(() -> listener.openConnections() == 2);
      assertThatThrownBy(() -> client.ok("{ping: 1}"))
          .hasMessageContaining("UNAVAILABLE")
          .hasMessageContaining("too many connections");
      // until the client has seen the end of that connection, it would send its next call on it
      Eventually.until(() -> client.channel().getState(false) != ConnectivityState.READY);
      Eventually.until(() -> listener.openConnections() == 2);
      try (Socket wire = connect()) {
        wire.getOutputStream().write(new byte[] {0x10, 0x01, 0, 0});
        assertThat(isClosedByServer(wire)).isTrue();
      }
      assertThat(strangers).as("nobody has to look at it").isEmpty();
      assertThat(listener.rejectedConnections()).isEqualTo(2);
      first.close();
      Eventually.until(() -> listener.openConnections() == 1);
      client.ok("{ping: 1}");
      assertThat(second.isConnected()).isTrue();
    }
  }

  @Test
  void unidentifiedConnectionsCannotOccupyTheReserve() throws Exception {
    reserve = 1;
    listen(1, 300);
    try (RawClient client = new RawClient(port)) {
      client.ok("{ping: 1}");
      try (Socket silent = connect()) {
        silent.getOutputStream().write(PREFACE);
        silent.getOutputStream().write(EMPTY_SETTINGS);
        silent.getInputStream().transferTo(OutputStream.nullOutputStream());
      }
      client.ok("{ping: 1}");
    }
  }

  @Test
  void deadConnectionsAreFoundInMinutes() throws Exception {
    listen(5, 10_000);
    BlockingQueue<Channel> accepted = new LinkedBlockingQueue<>();
    try (PortListener another = new PortListener(new PortListener.Settings(1, 5, 0, 10_000))) {
      int number =
          another.listen(
              List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
              new HandoverChannel(),
              (connection, first) -> accepted.add(connection));
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), number)) {
        socket.getOutputStream().write(new byte[] {0x10, 0x01, 0, 0});
        Channel connection = accepted.take();
        assertThat(connection.config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
        assertThat(
                connection
                    .config()
                    .getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)))
            .isBetween(1, 300);
        assertThat(
                connection
                    .config()
                    .getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL)))
            .isEqualTo(1);
      }
    }
  }

  @Test
  void connectionsThatGoAtOnceLeaveNothingBehind() throws Exception {
    listen(1000, 10_000);
    for (int i = 0; i < 200; i++) {
      try (Socket socket = connect()) {
        socket.getOutputStream().write(PREFACE, 0, i % (PREFACE.length + 1));
        if (i % 3 == 0) {
          socket.setSoLinger(true, 0);
        }
      }
    }
    Eventually.until(
        () -> listener.acceptedConnections() == 200 && listener.openConnections() == 0);
    assertThat(strangers).isEmpty();
  }
}
