// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HttpListenerTest {
  private static final SocketFactory PLAIN = SocketFactory.getDefault();

  private final CompletableFuture<Response> page = new CompletableFuture<>();
  private final HttpListener listener =
      new HttpListener(
          new Site(
              Map.of("/live", any -> Optional.empty(), "/ready", any -> Optional.of("too early")),
              request -> page.join()),
          Optional.empty(),
          event -> {});
  private final List<Socket> stalled = new ArrayList<>();
  private int port;

  @BeforeEach
  void listen() throws IOException {
    port =
        listener.listen(
            List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)), "--httpPort");
  }

  @AfterEach
  void close() throws IOException {
    listener.close();
    page.cancel(false);
    for (Socket each : stalled) {
      each.close();
    }
  }

  @Test
  void probesAreAnsweredWhileClientsStallAndAllThreadsWait() throws IOException {
    for (int i = 0; i < OpenConnections.MAX_CONNECTIONS + 10; i++) {
      stalled.add(new Socket(InetAddress.getLoopbackAddress(), port));
      stalled
          .getLast()
          .getOutputStream()
          .write((i % 2 == 0 ? "GET /met" : "GET / HTTP/1.1\r\nHost: a\r\n\r\n").getBytes(UTF_8));
    }
    assertThat(RawHttp.get(PLAIN, port, "/live").body()).isEqualTo("live\n");
    assertThat(RawHttp.get(PLAIN, port, "/ready").status()).isEqualTo(503);
    assertThat(RawHttp.get(PLAIN, port, "/ready").body()).isEqualTo("not ready\ntoo early\n");
  }

  @Test
  void onlyWellFormedReadsAreAnswered() throws IOException {
    assertThat(RawHttp.send(PLAIN, port, "POST /live HTTP/1.1\r\n\r\n").status()).isEqualTo(405);
    assertThat(RawHttp.send(PLAIN, port, "nonsense\r\n\r\n").status()).isEqualTo(400);
    assertThat(RawHttp.get(PLAIN, port, "/%zz").status()).isEqualTo(400);
    assertThat(RawHttp.send(PLAIN, port, "HEAD /live HTTP/1.0\r\n\r\n").body()).isEmpty();
    assertThat(RawHttp.send(PLAIN, port, "GET /live HTTP/1.1\r\nHost: a\r\n\r\n".repeat(3)).body())
        .isEqualTo("live\n");
  }

  @Test
  void aRequestOfVersion11NeedsOneHost() throws IOException {
    assertThat(RawHttp.send(PLAIN, port, "GET /live HTTP/1.1\r\n\r\n").status()).isEqualTo(400);
    assertThat(RawHttp.get(PLAIN, port, "/live", "Host: a", "Host: b").status()).isEqualTo(400);
    assertThat(RawHttp.send(PLAIN, port, "GET /live HTTP/1.0\r\n\r\n").status()).isEqualTo(200);
  }

  @Test
  void everyAnswerHasADate() throws IOException {
    for (String path : List.of("/live", "/%zz")) {
      assertThat(RawHttp.get(PLAIN, port, path).head())
          .containsPattern("\nDate: \\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT");
    }
  }

  @Test
  void aClientThatHasClosedItsHalfIsAnswered() throws IOException {
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      client.setSoTimeout(60_000);
      client.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
      client.shutdownOutput();
      // meanwhile the event loop sees the end of the input
      assertThat(RawHttp.get(PLAIN, port, "/live").status()).isEqualTo(200);
      page.complete(Response.notFound());
      assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 404");
    }
  }

  @Test
  void aBugCostsItsRequestAndShowsNothing() throws IOException {
    page.completeExceptionally(new IllegalStateException("secret"));
    RawHttp reply = RawHttp.get(PLAIN, port, "/");
    assertThat(reply.status()).isEqualTo(500);
    assertThat(reply.body()).doesNotContain("secret");
  }

  @Test
  void roomIsMadeByClosingWhoeverHasBeenQuietLongest() {
    OpenConnections open = new OpenConnections();
    List<EmbeddedChannel> all =
        Stream.generate(EmbeddedChannel::new).limit(OpenConnections.MAX_CONNECTIONS + 1).toList();
    all.forEach(each -> open.active(each, 0));
    open.active(all.get(5), OpenConnections.MAX_UNSENT_BYTES);
    open.active(all.get(6), 1);
    assertThat(IntStream.range(0, all.size()).filter(i -> !all.get(i).isOpen()))
        .containsExactly(0, 5);
  }
}
