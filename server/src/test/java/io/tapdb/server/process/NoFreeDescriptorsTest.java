// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.ServerProcess;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A node that can open no file for a while lives on, and needs no restart afterwards. */
@Timeout(180)
@Tag("release")
@EnabledOnOs(OS.LINUX)
class NoFreeDescriptorsTest {
  private static final int FILES = 1000;
  private static final Doc FLUSH = Json.parse("{fsync: 1}");

  @TempDir private static Path jars;
  @TempDir private Path directory;

  private static void limit(ServerProcess node, int files)
      throws IOException, InterruptedException {
    Process prlimit =
        new ProcessBuilder("prlimit", "--pid=" + node.pid(), "--nofile=" + files + ":").start();
    assertThat(prlimit.waitFor()).isZero();
  }

  private static void assertWorks(RawClient client, String collection, int documents) {
    Eventually.passes(
        () -> {
          client.ok("{insert: 'later', documents: [{}]}");
          assertThat(client.run("admin", FLUSH).get("ok").float64()).isEqualTo(1.0);
          assertThat(client.ok("{count: '" + collection + "'}").get("n").int32())
              .isEqualTo(documents);
        });
  }

  @Test
  void itCountsAsAFullDiskForTheOplogAndForACompaction() throws Exception {
    try (ServerProcess node = ServerProcess.fromJars(directory, jars);
        RawClient client = node.client()) {
      client.fill("early", 1000, 100);
      client.run("admin", FLUSH);

      limit(node, 0);
      // more than a segment of the oplog
      for (int i = 0; i < 7; i++) {
        client.fill("late" + i, 5000, 2000);
      }
      assertThat(node.awaitLine("The disk is full")).contains("Too many open files");
      // from now on RocksDB refuses all changes
      assertThat(client.run("{compact: 'early'}").toString()).contains("Too many open files");
      limit(node, FILES);

      node.awaitLine("Reopening the data");
      assertWorks(client, "late6", 5000);
      assertThat(node.out()).noneMatch(line -> line.contains("Writing to the store on disk"));
    }
  }

  @Test
  void aRequestThatNeedsAFileWhichIsNotOpenFailsAlone() throws Exception {
    int collections = 60;
    try (ServerProcess node = ServerProcess.fromJars(directory, jars);
        RawClient client = node.client()) {
      for (int i = 0; i < collections; i++) {
        client.fill("c" + i, 10, 10);
        client.run("admin", FLUSH);
      }
    }
    try (ServerProcess node = ServerProcess.fromJars(directory, jars);
        RawClient client = node.client()) {
      client.ok("{ping: 1}");
      limit(node, 0);
      List<String> replies = new ArrayList<>();
      for (int i = 0; i < collections; i++) {
        replies.add(client.run("{find: 'c" + i + "'}").toString());
      }
      assertThat(replies).anyMatch(reply -> reply.contains("Too many open files"));
      limit(node, FILES);

      assertWorks(client, "c0", 10);
    }
  }
}
