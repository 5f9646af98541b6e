// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.load.Orders;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.node.ToolProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: tools with a heap of 256 MiB back up and restore far more, and say what they have done. */
class LargeBackupTest {
  @TempDir private Path directory;

  @Test
  @Tag("soak")
  @org.junit.jupiter.api.Timeout(900)
  void aCollectionOf813MebibytesComesBackEqual() throws IOException, InterruptedException {
    Path dir = directory.resolve("backup");
    String hash;
    try (NodeUnderTest source = NodeUnderTest.start(directory.resolve("source"))) {
      new Orders(false).insert(source.client(), 208_128);
      hash = hash(source);

      List<String> lines =
          ToolProcess.run("backup", source.uri(), "--dir", dir, "--no-progress").lines();

      assertThat(lines).anyMatch(line -> line.matches("Starting backup .* with \\d+ data blocks"));
      assertThat(lines).anyMatch(line -> line.endsWith("/s, 100%"));
      assertThat(lines.getLast()).contains(" chunks for 1 collection in ", "813 MiB of documents");
      System.out.println(lines.getLast());
    }
    Path dbpath = directory.resolve("restored");
    String last = ToolProcess.run("restore", "--dir", dir, "--dbpath", dbpath).lines().getLast();
    assertThat(last).startsWith("Restored 1 collection with 208128 documents");
    System.out.println(last);
    try (NodeUnderTest restored = NodeUnderTest.start(dbpath)) {
      assertThat(hash(restored)).isEqualTo(hash);
    }
  }

  private static String hash(NodeUnderTest node) {
    return node.client()
        .database(Orders.DATABASE)
        .runCommand(new Document("dbHash", 1))
        .getString("md5");
  }
}
