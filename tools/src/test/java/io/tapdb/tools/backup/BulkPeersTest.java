// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.source.BackupRequests;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.server.peer.CallsOnly;
import io.tapdb.server.peer.RemoteLogin;
import io.tapdb.testkit.NarrowLine;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BulkPeersTest {
  private static final long TIMEOUT = 60_000;
  private static final Doc BY_USUAL = Json.parse("{usual: true}");

  /** Of a backup that is not open; only a node that has run it for a fit user says so. */
  private static final Doc READ =
      Json.parse("{_backup: 1, read: 1, part: 'base', file: 'f', offset: 0, bytes: 1}");

  private final Peers usual =
      new CallsOnly() {
        @Override
        public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
          listener.replied(BY_USUAL);
        }
      };

  @Test
  void callsThatCarryDataRunAsTheUser(@TempDir Path directory) throws IOException {
    try (RunningServer node =
            RunningServer.start(directory, Map.of(), Map.of(SecuritySetting.AUTH, "enabled"));
        BulkPeers right = peers(new RemoteLogin("bak", "pencil", "admin"));
        BulkPeers wrong = peers(new RemoteLogin("bak", "pen", "admin"));
        BulkPeers nobody = peers(null)) {
      try (RawClient first = node.client()) {
        first.run("admin", Json.parse("{createUser: 'bak', pwd: 'pencil', roles: ['backup']}"));
      }

      for (int i = 0; i < 2; i++) {
        assertThat(code(call(right, node.port(), READ, TIMEOUT).join()))
            .isEqualTo(ErrorCode.CURSOR_NOT_FOUND);
      }
      assertThat(call(right, node.port(), Json.parse("{_backup: 1, open: 1}"), TIMEOUT).join())
          .isSameAs(BY_USUAL);
      assertThat(call(wrong, node.port(), READ, TIMEOUT).join()).isSameAs(BY_USUAL);
      assertThat(code(call(nobody, node.port(), READ, TIMEOUT).join()))
          .isEqualTo(ErrorCode.UNAUTHORIZED);
    }
  }

  @Test
  void theUsualPeersTakeOverWhereOnlyHttpGetsThrough() throws IOException {
    try (ServerSocket proxy = listen();
        BulkPeers peers = peers(null)) {
      CompletableFuture<Doc> first = call(peers, proxy.getLocalPort(), READ, TIMEOUT);
      try (Socket connection = proxy.accept()) {
        connection.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
        assertThat(first.join()).isSameAs(BY_USUAL);
      }

      assertThat(call(peers, proxy.getLocalPort(), READ, TIMEOUT).getNow(null)).isSameAs(BY_USUAL);
    }
  }

  @Test
  void theUsualPeersRepeatACallWhoseReplyWasDropped() throws IOException {
    Doc dropped = Json.parse("{ok: 0, code: " + ErrorCode.RESOURCE_EXHAUSTED.code() + "}");
    ByteBuffer reply = ByteBuffer.allocate(21 + dropped.length()).order(ByteOrder.LITTLE_ENDIAN);
    reply.putInt(reply.capacity()).putInt(7).putInt(1).putInt(2013).putInt(0).put((byte) 0);
    try (ServerSocket node = listen();
        BulkPeers peers = peers(null)) {
      CompletableFuture<Doc> first = call(peers, node.getLocalPort(), READ, TIMEOUT);
      try (Socket connection = node.accept()) {
        connection.getOutputStream().write(reply.put(dropped.toByteArray()).array());
        assertThat(first.join()).isSameAs(BY_USUAL);
        assertThat(call(peers, node.getLocalPort(), READ, TIMEOUT)).isNotDone();
      }
    }
  }

  @Test
  void theTimeoutIsNotSpentTwice() throws IOException {
    try (ServerSocket silent = listen();
        BulkPeers peers = peers(null)) {
      assertThat(failure(call(peers, silent.getLocalPort(), READ, 50))).endsWith("in time");
    }
  }

  @Test
  void theTimeoutAlsoEndsARequestThatIsNotRead() throws IOException {
    Doc large = new DocWriter().copyAll(READ).put("x", Value.binary(0, new byte[12 << 20])).build();
    try (ServerSocket frozen = listen();
        BulkPeers peers = peers(null)) {
      assertThat(failure(call(peers, frozen.getLocalPort(), large, 200))).endsWith("in time");
    }
  }

  /** Answers one request, of any length, with that document. */
  private static void answer(ServerSocket node, Doc body) throws IOException {
    ByteBuffer reply = ByteBuffer.allocate(21 + body.length()).order(ByteOrder.LITTLE_ENDIAN);
    reply.putInt(reply.capacity()).putInt(7).putInt(1).putInt(2013).putInt(0).put((byte) 0);
    try (Socket connection = node.accept()) {
      DataInputStream in = new DataInputStream(connection.getInputStream());
      in.skipNBytes(Integer.reverseBytes(in.readInt()) - Integer.BYTES);
      connection.getOutputStream().write(reply.put(body.toByteArray()).array());
    }
  }

  private static Doc padded(int bytes) {
    return new DocWriter().copyAll(READ).put("x", Value.binary(0, new byte[bytes])).build();
  }

  @Test
  @Tag("full")
  void aReplyThatMovesOutlastsTheTimeout() throws IOException {
    Doc large = padded(1_000_000);
    try (ServerSocket node = listen();
        NarrowLine line = new NarrowLine(node.getLocalPort(), 250_000, 2_000_000);
        BulkPeers peers = peers(null)) {
      CompletableFuture<Doc> reply = call(peers, line.port(), READ, 2000);
      answer(node, large);
      assertThat(reply.join().length()).isEqualTo(large.length());
    }
  }

  @Test
  @Tag("full")
  void soDoesARequest() throws IOException {
    try (ServerSocket node = listen();
        NarrowLine line = new NarrowLine(node.getLocalPort(), 10_000_000, 0);
        BulkPeers peers = peers(null)) {
      CompletableFuture<Doc> reply = call(peers, line.port(), padded(60_000_000), 5000);
      answer(node, READ);
      assertThat(reply.join().length()).isEqualTo(READ.length());
    }
  }

  @Test
  void aReplyThatStopsHalfwayIsGivenUp() throws IOException {
    try (ServerSocket node = listen();
        BulkPeers peers = peers(null)) {
      CompletableFuture<Doc> reply = call(peers, node.getLocalPort(), READ, 1000);
      try (Socket connection = node.accept()) {
        connection.getOutputStream().write(new byte[10]);
        assertThat(failure(reply)).endsWith("in time");
      }
    }
  }

  @Test
  void closingEndsACallThatWaits() throws IOException {
    try (ServerSocket silent = listen()) {
      BulkPeers peers = peers(null);
      CompletableFuture<Doc> waiting = call(peers, silent.getLocalPort(), READ, Integer.MAX_VALUE);
      try (Socket connection = silent.accept()) {
        assertThat(connection.getInputStream().read()).isNotNegative();
        peers.close();
        assertThat(failure(waiting)).startsWith("no answer from 127.0.0.1");
      }
    }
  }

  private BulkPeers peers(RemoteLogin login) {
    return new BulkPeers(usual, login, BackupRequests::isRead);
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static ErrorCode code(Doc reply) {
    return ErrorCode.of(reply.get("code").int32());
  }

  private static String failure(CompletableFuture<Doc> call) {
    return call.handle((reply, failed) -> failed == null ? "a reply" : failed.getMessage()).join();
  }

  private static CompletableFuture<Doc> call(Peers peers, int port, Doc command, long millis) {
    CompletableFuture<Doc> outcome = new CompletableFuture<>();
    peers.call(
        new HostPort("127.0.0.1", port),
        command,
        millis,
        new Peers.ReplyListener() {
          @Override
          public void replied(Doc reply) {
            outcome.complete(reply);
          }

          @Override
          public void failed(String reason) {
            outcome.completeExceptionally(new IOException(reason));
          }
        });
    return outcome;
  }
}
