// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that listens on several addresses, and what it is called in its set. */
@Tag("full")
class SeveralAddressesTest {
  @TempDir private Path directory;

  private RunningServer start(String bindIp) throws IOException {
    ServerOptions options =
        new ServerOptions(
            "rs0",
            directory.resolve("data"),
            0,
            bindIp,
            256,
            0,
            64,
            ServerOptions.ROCKSDB,
            directory.resolve("log"),
            Map.of(),
            SecurityOptions.NONE);
    return RunningServer.start(options);
  }

  private static String run(RawClient client, String json) {
    return client.run("admin", Json.parse(json)).toString();
  }

  @Test
  void bothProtocolsAreServedOnEachAddress() throws IOException {
    try (RunningServer node = start("127.0.0.1, 127.0.0.2,127.0.0.1")) {
      for (String host : List.of("127.0.0.1", "127.0.0.2")) {
        try (RawClient client = new RawClient(host, node.port())) {
          client.ok("{ping: 1}");
        }
        try (WireClient client = new WireClient(InetAddress.getByName(host), node.port())) {
          client.ok("{ping: 1}");
        }
      }
    }
  }

  @Test
  void aSetThatBeginsWithoutAConfigurationListsAnAddressThatIsListenedOn() throws IOException {
    try (RunningServer node = start("127.0.0.2");
        RawClient client = new RawClient("127.0.0.2", node.port())) {
      String elsewhere = "127.0.0.3:" + node.port();
      assertThat(
              run(
                  client,
                  "{replSetInitiate: {_id: 'rs0', members: [{_id: 0, host: '"
                      + elsewhere
                      + "'}]}}"))
          .contains("members[].host has no address of this node, in the set 'rs0'")
          .contains("this node listens on 127.0.0.2 only")
          .contains("--bind_ip 127.0.0.2,127.0.0.3");
      assertThat(run(client, "{replSetInitiate: {}}")).contains("\"ok\": 1");
      assertThat(run(client, "{replSetGetConfig: 1}"))
          .contains("\"host\": \"127.0.0.2:" + node.port());
    }
  }

  @Test
  void theHandshakeHasTheClusterTimeOnceTheSetHasOne() throws IOException {
    try (RunningServer node = start("127.0.0.1");
        RawClient client = new RawClient("127.0.0.1", node.port());
        WireClient wire = new WireClient(node.port())) {
      assertThat(wire.ok("{isMaster: 1}").toString()).doesNotContain("$clusterTime");
      run(client, "{replSetInitiate: {}}");
      Eventually.passes(
          () ->
              assertThat(wire.ok("{isMaster: 1}").toString())
                  .contains("$clusterTime", "operationTime"));
    }
  }
}
