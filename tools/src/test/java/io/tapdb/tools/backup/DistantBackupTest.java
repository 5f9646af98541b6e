// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.source.BackupRequests;
import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import io.tapdb.testkit.NarrowLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a backup gets on where the line to its node is long or breaks. */
@Tag("full")
class DistantBackupTest {
  private static final int DOCUMENTS = 24;

  @AutoClose private static RunningServer node;

  @BeforeAll
  static void fill(@TempDir Path directory) throws IOException {
    node = RunningServer.startSet(directory);
    Random random = new Random(1);
    try (RawClient client = node.client()) {
      for (int id = 0; id < DOCUMENTS; id++) {
        byte[] noise = new byte[750_000];
        random.nextBytes(noise);
        String text = Base64.getEncoder().encodeToString(noise);
        Nodes.ok(
            client,
            "test",
            "{insert: 'c', documents: [{_id: %d, s: '%s'}], writeConcern: {w: 'majority'}}"
                .formatted(id, text));
      }
    }
  }

  @Test
  void aBackupGoesOnAfterItsConnectionsWereReset(@TempDir Path directory) throws IOException {
    try (NarrowLine line = new NarrowLine(node.port(), 8_000_000, 1 << 20)) {
      String uri = "tapdb://127.0.0.1:" + line.port() + "/?directConnection=true";
      CompletableFuture<Tool> backup =
          CompletableFuture.supplyAsync(() -> Tool.run("backup", uri, "--dir", directory));
      Eventually.until("it moves", () -> line.bytesDown() > 6_000_000 || backup.isDone());
      line.reset();
      // the tool reports a reset that also breaks the connection on which it repeats a call
      assertThat(backup.join().err())
          .matches("(tapdb: \\S+: the connection has (ended|failed: .+); trying again\\R)?");
      assertThat(backup.join().code()).isZero();
    }
    Tool.ok("restore", "--dir", directory, "--check");
  }

  @Test
  void aBatchOfEntriesHasTheSizeThatIsAskedForWithinItsBounds() {
    assertThat(batchBytes(0)).isBetween(3_000_000, BackupRequests.BATCH_BYTES);
    assertThat(batchBytes(Integer.MAX_VALUE))
        .isBetween(BackupRequests.MAX_BATCH_BYTES - 1_100_000, BackupRequests.MAX_BATCH_BYTES);
  }

  private static int batchBytes(int wanted) {
    try (RawClient client = node.client()) {
      Doc reply = client.run("admin", BackupRequests.follow(OpTime.NULL, "", wanted));
      return BackupRequests.data(reply).remaining();
    }
  }
}
