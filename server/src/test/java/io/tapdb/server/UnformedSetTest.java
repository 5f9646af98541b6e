// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.tapdb.election.config.MemberList;
import io.tapdb.replica.port.Connection;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.http.HttpListener;
import io.tapdb.server.http.RawHttp;
import io.tapdb.server.http.Request;
import io.tapdb.server.http.Site;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What two nodes with different keys, which can never form their set, tell their operator. */
@Tag("full")
final class UnformedSetTest {
  @TempDir Path directory;

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private RunningServer start(String name, int port, MemberList members) throws IOException {
    Path key = Files.writeString(directory.resolve(name + ".key"), "theKeyOf" + name);
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    return RunningServer.start(
        new ServerOptions(
            "rs0",
            directory.resolve(name),
            port,
            ServerOptions.DEFAULT_BIND_ADDRESS,
            256,
            0,
            64,
            ServerOptions.ROCKSDB,
            directory.resolve(name + ".log"),
            Map.of(),
            new SecurityOptions(Map.of(SecuritySetting.KEY_FILE, key.toString())),
            members));
  }

  private static String whyNotReady(Site site, String remote, String host) {
    Request request =
        new Request(
            "/ready",
            Map.of(),
            new DefaultHttpHeaders().set("Host", host),
            new Connection(Connection.UNNUMBERED, remote));
    return site.probes().get("/ready").failure(request).orElseThrow();
  }

  @Test
  void theProbeAndTheLoginSayThatTheSetHasNotFormed() throws IOException {
    int one = freePort();
    int other = freePort();
    MemberList members = MemberList.parse("127.0.0.1:" + one + ",127.0.0.1:" + other);
    try (RunningServer first = start("first", one, members);
        RunningServer second = start("second", other, members)) {
      Site site = new NodeSites(first.node(), List.of()).whole();
      Eventually.passes(
          () ->
              assertThat(whyNotReady(site, "127.0.0.1:5", "localhost"))
                  .contains("has not formed", "no answer from 127.0.0.1:" + second.port(), "key"));
      for (String shown :
          List.of(
              whyNotReady(site, "192.0.2.1:5", "localhost"),
              whyNotReady(site, "127.0.0.1:5", "other.example"))) {
        assertThat(shown).contains("has not formed").doesNotContain("127.0.0.1", "key");
      }

      try (HttpListener listener = new HttpListener(site, Optional.empty(), first.node().log())) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        int port = listener.listen(List.of(address), "--httpPort");
        String login = Base64.getEncoder().encodeToString("boss:pencil".getBytes(UTF_8));
        assertThat(
                RawHttp.get(
                        SocketFactory.getDefault(),
                        port,
                        "/api/login",
                        "Authorization: Basic " + login)
                    .body())
            .contains("Authentication failed. This node has no users yet", "has not formed")
            .doesNotContain("127.0.0.1");
      }
    }
  }
}
