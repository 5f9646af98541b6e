// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Putting back what a cluster had written and never sent when its replica took over. */
@Tag("release")
class TakeoverRollbackTest {
  @TempDir private Path directory;

  private static Document run(TapClient client, String database, String json) {
    return client.database(database).runCommand(Document.parse(json));
  }

  private static void update(TapClient client, int id, String by) {
    run(
        client,
        "shop",
        "{update: 'o', updates: [{q: {_id: " + id + "}, u: {$set: {by: '" + by + "'}}}]}");
  }

  private static void delete(TapClient client, int id) {
    run(client, "shop", "{delete: 'o', deletes: [{q: {_id: " + id + "}, limit: 1}]}");
  }

  private static List<String> content(TapClient client) {
    return client
        .database("shop")
        .collection("o")
        .find()
        .sort(new Document("_id", 1))
        .toList()
        .stream()
        .map(each -> each.get("_id") + each.get("by", ""))
        .toList();
  }

  private static void follow(TapClient replica, TestNode origin, TapClient atOrigin) {
    run(
        atOrigin,
        "admin",
        "{setParameter: 1, clusterReplicationSlaveNum: 1, clusterReplicationMasterCtl: ''}");
    run(atOrigin, "admin", "{setClusterReplication: 'shop', enabled: true}");
    run(
        replica,
        "admin",
        "{setParameter: 1, clusterReplicationMasterCtl: '" + origin.host() + "'}");
    Eventually.until(() -> content(replica).equals(content(atOrigin)) && isAtRest(replica));
  }

  private static boolean isAtRest(TapClient replica) {
    Document metrics =
        run(replica, "admin", "{clusterReplicationStatus: 1}").get("metrics", Document.class);
    return metrics.get("unfinishedTasks", Number.class).longValue() == 0;
  }

  @Test
  void lostWritesComeBackUnlessTheSuccessorHasWrittenTheSameDocument()
      throws IOException, InterruptedException {
    ToolRun.silence();
    TestNode a = TestNode.start(Files.createDirectory(directory.resolve("a")));
    try (TapClient atA = a.client("shop")) {
      TestNode b = TestNode.start(Files.createDirectory(directory.resolve("b")), "--replSet", "b");
      try (TapClient atB =
          TapClient.connect("tapdb://" + b.host() + "/shop?directConnection=true")) {
        run(
            atB,
            "admin",
            "{replSetInitiate: {_id: 'b', members: [{_id: 0, host: '" + b.host() + "'}]}}");
        Eventually.until(() -> run(atB, "admin", "{hello: 1}").getBoolean("isWritablePrimary"));
        IntStream.rangeClosed(1, 8)
            .forEach(id -> run(atA, "shop", "{insert: 'o', documents: [{_id: " + id + "}]}"));
        follow(atB, a, atA);
        diverge(atA, atB);
        follow(atA, b, atB);
        putBack(b, atB);
      } finally {
        b.close();
      }
    } finally {
      a.close();
    }
  }

  private static void diverge(TapClient atA, TapClient atB) {
    run(atB, "admin", "{setClusterReplication: 1, enabled: false}");
    IntStream.of(1, 2, 3).forEach(id -> update(atA, id, "a"));
    IntStream.of(4, 5, 6).forEach(id -> delete(atA, id));
    run(atA, "shop", "{insert: 'o', documents: [{_id: 6, by: 'a'}, {_id: 9, by: 'a'}]}");
    IntStream.of(2, 5, 7).forEach(id -> update(atB, id, "b"));
    IntStream.of(3, 8).forEach(id -> delete(atB, id));
  }

  private void putBack(TestNode b, TapClient atB) {
    String dbpath = directory.resolve("a").resolve("data").toString();
    assertThat(ToolRun.of("rollback", "list", "--dbpath", dbpath).out())
        .containsPattern("\\| 8 +\\| 8 +\\| changes")
        .containsPattern("\\| 0 +\\| nothing to put back");
    assertThat(ToolRun.of("rollback", "show", "--dbpath", dbpath).lines())
        .map(line -> Document.parse(line).getString("op"))
        .containsExactly(
            "update", "update", "update", "delete", "delete", "delete", "insert", "insert");

    assertThat(
            ToolRun.of("rollback", "restore", b.uri("shop"), "--dbpath", dbpath, "--dry-run").out())
        .endsWith("5 would be put back, 0 already there, 3 left");
    ToolRun run = ToolRun.of("rollback", "restore", b.uri("shop"), "--dbpath", dbpath);

    assertThat(run.err().lines())
        .containsExactly(
            "shop.o: _id 2 was not put back: it has changed since",
            "shop.o: _id 3 was not put back: it has changed since",
            "shop.o: _id 5 was not put back: it has changed since");
    assertThat(content(atB)).containsExactly("1a", "2b", "5b", "6a", "7b", "9a");
  }
}
