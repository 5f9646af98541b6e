// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A time series collection in a backup, a partial restore and the files of definitions. */
@Tag("full")
class RestoredTimeSeriesTest {
  @TempDir Path directory;

  @Test
  void itComesBackWithItsOptionsAndIndexes() throws IOException {
    Path backup = directory.resolve("backup");
    Path files = directory.resolve("definitions");
    try (RunningServer node = RunningServer.start(directory, Map.of());
        RawClient client = node.client()) {
      String uri = Nodes.uri(node);
      client.ok("{create: 'c', timeseries: {timeField: 't', metaField: 'm'}}");
      client.ok("{dropIndexes: 'c', index: '*'}");
      client.ok("{createIndexes: 'c', indexes: [{key: {m: 1, t: 1}, name: 'own'}]}");
      client.ok(
          "{insert: 'c', documents: [{_id: 1, m: 1, t: {$date: 1}}, {_id: 2, t: {$date: 2}}]}");
      client.ok("{compact: 'c', force: true}");
      String hashes = Nodes.hashes(client);
      String indexes = RawClient.batch(client.ok("{listIndexes: 'c'}")).toString();
      Tool.ok("backup", uri, "--dir", backup);
      Tool.ok("backup", uri, "--dir", files, "--definitions");
      client.ok("{drop: 'c'}");

      Tool.ok("restore", uri, "--dir", files, "--definitions");
      assertThat(RawClient.batch(client.ok("{listIndexes: 'c'}"))).hasToString(indexes);
      Tool.ok("restore", uri, "--dir", backup, "--ns", "test.c", "--upsert", "--query", "{m: 1}");
      assertThat(Nodes.ids(client, "c", "{}")).containsExactly(1);
      Tool.ok("restore", uri, "--dir", backup, "--drop");
      assertThat(Nodes.hashes(client)).isEqualTo(hashes);
      assertThat(RawClient.batch(client.ok("{listIndexes: 'c'}"))).hasToString(indexes);
    }
  }
}
