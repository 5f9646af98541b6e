// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a restore into a data directory says about expiry and links. */
class RestoreRemarksTest {
  @TempDir Path directory;

  @Test
  void itAnnouncesOnlyExpiryThatHappensAndNamesTheLinksThatWait() throws IOException {
    Path backup = directory.resolve("backup");
    try (RunningServer set = RunningServer.startSet(directory.resolve("set"));
        RawClient client = set.client()) {
      Nodes.ok(client, "admin", "{setParameter: 1, ttlMonitorEnabled: false}");
      expiring(client, "due", 2);
      expiring(client, "kept", 3);
      client.ok("{collMod: 'kept', expiry: false}");
      client.ok("{create: 'copy', mirror: 'kept'}");
      Nodes.eventually(() -> assertThat(Nodes.ids(client, "copy", "{}")).hasSize(3));
      Tool.ok("backup", Nodes.uri(set), "--dir", backup);
    }

    assertThat(Tool.ok("restore", "--dir", backup, "--dbpath", directory.resolve("data")))
        .contains(
            "These links do not run until startReplication: test.copy from test.kept",
            "2 documents are past their age and will be removed after the start; --no-expiry would prevent that",
            "3 documents are past their age and will stay, because expiry is off there");
  }

  private static void expiring(RawClient client, String name, int documents) {
    client.ok(
        "{createIndexes: '"
            + name
            + "', indexes: [{key: {at: 1}, name: 'ttl', expireAfterSeconds: 1}]}");
    for (int id = 0; id < documents; id++) {
      client.ok(
          "{insert: '"
              + name
              + "', documents: [{_id: "
              + id
              + ", at: {$date: '2020-01-01T00:00:00Z'}}]}");
    }
  }
}
