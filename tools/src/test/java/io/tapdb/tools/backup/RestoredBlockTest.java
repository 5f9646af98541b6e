// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup that was taken while the writes of users were blocked. */
@Tag("full")
class RestoredBlockTest {
  @TempDir Path source;
  @TempDir Path target;

  @Test
  void expiryCanBeTurnedOffAndTheBlockStays() throws IOException {
    Path backup = source.resolve("backup");
    try (RunningServer node = RunningServer.start(source, Map.of("ttlMonitorEnabled", "false"));
        RawClient client = node.client()) {
      client.ok("{createIndexes: 'c', indexes: [{key: {at: 1}, expireAfterSeconds: 1}]}");
      client.ok("{insert: 'c', documents: [{at: {$date: '2001-01-01T00:00:00Z'}}]}");
      client.run("admin", Json.parse("{setUserWriteBlockMode: 1, global: true}"));
      Tool.ok("backup", "tapdb://127.0.0.1:" + node.port(), "--dir", backup);
    }
    Tool.ok("restore", "--dir", backup, "--dbpath", target.resolve("data"), "--no-expiry");
    try (RunningServer node = RunningServer.start(target, Map.of());
        RawClient client = node.client()) {
      assertThat(client.ok("{listCollections: 1}").toString()).contains("\"expiry\": false");
      client.fails(371, "{drop: 'c'}");
    }
    assertThat(Tool.ok("restore", "--dir", backup, "--dbpath", target.resolve("expiring")))
        .anyMatch(line -> line.contains("will be removed"));
  }
}
