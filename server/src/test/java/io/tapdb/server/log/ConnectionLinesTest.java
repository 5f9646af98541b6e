// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ConnectionLinesTest {
  @TempDir private Path directory;

  private long lines(String message) throws IOException {
    try (var all = Files.lines(directory.resolve("log"))) {
      return all.filter(line -> line.contains("\"s\": \"D1\"") && line.contains(message)).count();
    }
  }

  private void await(String message, long count) throws IOException {
    Eventually.passes(() -> assertThat(lines(message)).as(message).isEqualTo(count));
  }

  private static void level(RawClient client, int level) {
    client.run(
        "admin", Json.parse("{setParameter: 1, logComponentVerbosity: {network: " + level + "}}"));
  }

  @Test
  void connectionsAreLoggedWhileEnabled() throws IOException {
    try (RunningServer node = RunningServer.start(directory, Map.of());
        RawClient client = node.client()) {
      client.ok("{ping: 1}");
      level(client, 1);
      try (RawClient other = node.client()) {
        other.ok("{ping: 1}");
        assertThat(lines("Connection accepted")).isEqualTo(1);
      }
      await("Connection ended", 1);
      level(client, 0);
      try (RawClient other = node.client()) {
        other.ok("{ping: 1}");
      }
      assertThat(lines("Connection accepted")).isEqualTo(1);
    }
  }
}
