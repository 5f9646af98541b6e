// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Eventually;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with several levels of files, whose writes never pause, frees what is deleted. */
@Tag("release")
class BusySpaceTest {
  private static final int CHUNK_BYTES = 256 << 10;
  private static final int CHUNKS_PER_FILE = 20;
  private static final long FILE_BYTES = (long) CHUNKS_PER_FILE * CHUNK_BYTES;
  private static final int LIVE_FILES = 10;

  @TempDir private Path directory;
  private final SplittableRandom random = new SplittableRandom(1);
  private int files;

  private void upload(RawClient client, String collection) {
    DocWriter insert = new DocWriter().put("insert", collection).openArray("documents");
    for (int i = 0; i < CHUNKS_PER_FILE; i++) {
      byte[] incompressible = new byte[CHUNK_BYTES];
      random.nextBytes(incompressible);
      insert.addOpen().put("file", files).put("data", Value.binary(0, incompressible)).close();
    }
    client.ok(insert.close().build());
  }

  /** Adds a file, deletes the oldest, and returns the size on disk. */
  private long churn(RawClient client) {
    upload(client, "chunks");
    client.ok("{delete: 'chunks', deletes: [{q: {file: " + (files - LIVE_FILES) + "}, limit: 0}]}");
    files++;
    client.run("admin", Json.parse("{fsync: 1}"));
    return Numbers.toLong(client.ok("{collStats: 'chunks'}").get("storageSize"));
  }

  @Test
  void theSizeReturnsToThatOfTheLiveFilesAgainAndAgain() throws Exception {
    String noHistory = "--setParameter=minSnapshotHistoryWindowInSeconds=0";
    try (ServerProcess node = ServerProcess.start("512m", directory, noHistory);
        RawClient client = node.client()) {
      for (int i = 0; i < 80; i++) {
        upload(client, "other");
      }
      for (int round = 0; round < 3; round++) {
        for (int i = 0; i < 6 * LIVE_FILES; i++) {
          churn(client);
        }
        // more is deleted while the node frees space
        Eventually.passes(() -> assertThat(churn(client)).isLessThan(4 * LIVE_FILES * FILE_BYTES));
      }
    }
  }
}
