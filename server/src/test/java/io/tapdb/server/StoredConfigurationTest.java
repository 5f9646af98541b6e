// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.oplog.io.FileDisk;
import io.tapdb.replica.data.MemberFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member starts with any configuration that it has stored. */
@Timeout(120)
@Tag("full")
class StoredConfigurationTest {
  private static final List<String> HOSTS =
      List.of("127.0.0.256:1", "127.0.0.1_:1", "127.b\u00fccher%/:65535", "localhost:1", "[::1]:1");

  @TempDir private Path directory;

  private static int freePort() throws IOException {
    try (ServerSocket door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return door.getLocalPort();
    }
  }

  /** A member of its set, with others that are unreachable. */
  private void store(String self) throws IOException {
    DocWriter config =
        new DocWriter().put("_id", "rs0").put("version", 7).put("term", 3L).openArray("members");
    config.addOpen().put("_id", 0).put("host", self).close();
    for (int i = 0; i < HOSTS.size(); i++) {
      config.addOpen().put("_id", i + 1).put("host", HOSTS.get(i)).close();
    }
    Path logs = Files.createDirectories(directory.resolve("oplog"));
    new MemberFiles(new FileDisk(logs)).storeConfig(config.close().build());
  }

  @Test
  void namesThatLeadNowhereDoNotKeepAMemberFromStarting() throws Exception {
    int port = freePort();
    store("127.0.0.1:" + port);
    List<String> arguments =
        List.of("--dbpath", directory.toString(), "--port", "" + port, "--replSet", "rs0");
    try (ServerProcess node = ServerProcess.launch("256m", arguments)) {
      node.awaitReady();
      try (RawClient client = node.client()) {
        Doc hello = client.ok("{hello: 1}");
        while (!hello.has("setName")) {
          hello = client.ok("{hello: 1}");
        }
        assertThat(hello.get("me").string()).isEqualTo("127.0.0.1:" + port);
        assertThat(Json.write(hello)).contains(HOSTS);
      }
    }
  }
}
