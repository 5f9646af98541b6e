// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that nobody writes to any more gives the space of deleted and dropped data back. */
@Tag("full")
class IdleSpaceTest {
  private static final int DOCUMENTS = 1000;
  private static final int DOCUMENT_BYTES = 1000;

  @TempDir private Path directory;

  private static long fileBytes(RawClient client) {
    Value value = Value.of(client.ok("{serverStatus: 1}"));
    for (String name : List.of("store", "base", "totalFileBytes")) {
      value = value.doc().get(name);
    }
    return Numbers.toLong(value);
  }

  private static void fill(RawClient client, String collection) {
    SplittableRandom random = new SplittableRandom(collection.hashCode());
    DocWriter insert = new DocWriter().put("insert", collection).openArray("documents");
    for (int i = 0; i < DOCUMENTS; i++) {
      byte[] incompressible = new byte[DOCUMENT_BYTES];
      random.nextBytes(incompressible);
      insert.addOpen().put("pad", Value.binary(0, incompressible)).close();
    }
    client.ok(insert.close().build());
  }

  @Test
  void withoutAnyFurtherCommand() throws IOException {
    Map<String, String> soon = Map.of("syncdelay", "1", "minSnapshotHistoryWindowInSeconds", "1");
    try (RunningServer server = RunningServer.start(directory, soon);
        RawClient client = server.client()) {
      fill(client, "deleted");
      fill(client, "dropped");
      client.run("admin", Json.parse("{fsync: 1}"));
      long full = fileBytes(client);
      assertThat(full).isGreaterThan(2L * DOCUMENTS * DOCUMENT_BYTES);

      client.ok("{delete: 'deleted', deletes: [{q: {}, limit: 0}]}");
      client.ok("{drop: 'dropped'}");

      Eventually.passes(() -> assertThat(fileBytes(client)).isLessThan(full / 10));
    }
  }
}
