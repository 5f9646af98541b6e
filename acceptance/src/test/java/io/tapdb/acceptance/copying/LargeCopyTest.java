// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.copying;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.tapdb.acceptance.access.SecuredNodes;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large copies between real processes; {@code -Dcopy.megabytes} sets their size. */
@Tag("soak")
class LargeCopyTest {
  private static final int MEGABYTES = Integer.getInteger("copy.megabytes", Soak.scale(2048, 1024));
  private static final int DOCUMENTS_PER_MEGABYTE = 256;

  @TempDir Path directory;

  private static void fill(MongoClient client, int megabytes) {
    Random random = new Random(1);
    for (int megabyte = 0; megabyte < megabytes; megabyte++) {
      List<Document> batch = new ArrayList<>();
      for (int i = 0; i < DOCUMENTS_PER_MEGABYTE; i++) {
        byte[] content = new byte[4064];
        random.nextBytes(content);
        batch.add(new Document("content", content));
      }
      client.getDatabase("shop").getCollection("c").insertMany(batch);
    }
  }

  private static Object hashes(MongoClient client) {
    return SecuredNodes.run(client, "shop", "{dbHash: 1}").get("collections");
  }

  private static String uri(SecuredNodes nodes, int member, String user) {
    return "tapdb://"
        + user
        + ":"
        + SecuredNodes.password(user)
        + "@"
        + nodes.host(member)
        + "/admin";
  }

  /** The most resident memory that a node has had so far, as reported by Linux. */
  private static long peakMebibytes(SecuredNodes node) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + node.process(0).pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Any large write fills the memtables and caches of an empty node, so the measure is a node that
   * has taken the same data as ordinary inserts. The heap is bounded by its limit.
   */
  @Test
  void cloneOfManyTimesTheHeapNeedsLittleMoreMemoryThanInserts() throws IOException {
    try (SecuredNodes a = new SecuredNodes(directory.resolve("a")).withResidentHeap();
        SecuredNodes b = new SecuredNodes(directory.resolve("b")).withResidentHeap()) {
      fill(a.startAlone(List.of()).client(SecuredNodes.NOBODY), MEGABYTES);
      long ofInserts = peakMebibytes(a);
      MongoClient target = b.startAlone(List.of()).client(SecuredNodes.NOBODY);

      SecuredNodes.run(target, "admin", "{cloneCollection: 'shop.c', from: '" + a.host(0) + "'}");

      assertThat(peakMebibytes(b)).as("resident MiB").isLessThanOrEqualTo(ofInserts + 64);
      assertThat(hashes(target)).isEqualTo(hashes(a.client(SecuredNodes.NOBODY)));
    }
  }

  @Test
  void restoreWithLoginsGoesOnWhenThePrimaryOfItsTargetIsKilled() throws Exception {
    try (SecuredNodes a = new SecuredNodes(directory.resolve("a"));
        SecuredNodes b = new SecuredNodes(directory.resolve("b"))) {
      a.startAlone(List.of("--auth")).createUsers();
      b.startSet(3, List.of("--keyFile", b.keyFile("key", "theKeyOfTheSet"))).createUsers();
      String password = SecuredNodes.password("res");
      SecuredNodes.run(
          b.client("root"),
          "admin",
          "{createUser: 'res', pwd: '" + password + "', roles: ['restore']}");
      fill(a.client("root"), Math.max(32, MEGABYTES / 10));
      Tools tools = new Tools(directory);
      int primary = b.primary();

      Process restore =
          tools.tapdb("restore", uri(b, primary, "res"), "--from", uri(a, 0, "bak"), "--users");
      Document midway = Document.parse("{'counts.documents': {$gt: 2000}}");
      TestCluster.await(
          "some rounds",
          () ->
              !restore.isAlive()
                  || b.client("root")
                          .getDatabase("config")
                          .getCollection("links")
                          .find(midway)
                          .first()
                      != null);
      ChildProcess killed = b.process(primary);
      killed.kill();

      assertThat(tools.succeeded(restore)).contains("Restored collection", "admin.root exists");
      assertThat(hashes(b.client("root"))).isEqualTo(hashes(a.client("root")));
    }
  }
}
