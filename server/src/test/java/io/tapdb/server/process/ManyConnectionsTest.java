// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** More connections than the limit of open files. */
@Timeout(180)
@Tag("full")
class ManyConnectionsTest {
  private static final int FILES = 1300;

  @TempDir private Path directory;

  @Test
  void connectionsLeaveTheStoresTheirFiles() throws Exception {
    List<Socket> idle = new ArrayList<>();
    try (ServerProcess node = ServerProcess.withFewFiles(FILES, directory);
        RawClient client = node.client()) {
      assertThat(node.awaitLine("may have few files open")).contains("\"openFilesLimit\": 1300");
      client.fill("early", 1000, 100);
      for (int i = 0; i < FILES + 200; i++) {
        idle.add(new Socket(InetAddress.getLoopbackAddress(), node.port()));
      }
      node.awaitLine("Connection refused because there are too many");
      // enough for several flushes to the store on disk
      for (int i = 0; i < 10; i++) {
        client.fill("late" + i, 5000, 2000);
      }
      assertThat(client.run("admin", Json.parse("{fsync: 1}")).get("ok").float64()).isEqualTo(1.0);
      close(idle);
      try (RawClient later = node.client()) {
        assertThat(later.ok("{count: 'late9'}").get("n").int32()).isEqualTo(5000);
      }
      assertThat(node.isAlive()).isTrue();
    } finally {
      close(idle);
    }
  }

  private static void close(List<Socket> sockets) throws IOException {
    for (Socket each : sockets) {
      each.close();
    }
  }
}
