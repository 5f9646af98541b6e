// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.testkit.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The monitoring tools, on a set whose secondary receives entries but hardly applies them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
final class WatchingToolsTest {

  @TempDir private static Path directory;
  private static TestNode first;
  private static TestNode second;
  private static TapClient primary;

  @BeforeAll
  static void start() throws Exception {
    ToolRun.silence();
    first = node("first");
    second = node("second");
    primary = first.client("admin");
    run(
        new Document(
            "replSetInitiate",
            Document.parse(
                """
                {_id: 'rs0', members: [
                  {_id: 0, host: '%s', priority: 2}, {_id: 1, host: '%s', priority: 0}]}
                """
                    .formatted(first.host(), second.host()))));
    Eventually.until(() -> run(new Document("hello", 1)).getBoolean("isWritablePrimary"));
    insert(3);
    try (TapClient slow = second.client("admin")) {
      slow.database("admin")
          .runCommand(
              Document.parse(
                  """
                  {configureFailPoint: 'throttleOplogApplication', mode: 'alwaysOn',
                   data: {opsPerSecond: 1}}
                  """));
    }
    // minutes of work, so that the secondary is still behind however slowly the tests run
    insert(200);
    Eventually.until(
        () -> {
          insert(1);
          return behind("lastAppliedWallTime") > 2000;
        });
    Eventually.until(() -> behind("lastDurableWallTime") == 0);
  }

  private static TestNode node(String name) throws Exception {
    return TestNode.start(
        Files.createDirectory(directory.resolve(name)),
        "--replSet",
        "rs0",
        "--setParameter",
        "enableTestCommands=1");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    primary.close();
    // a primary would wait for another member to take over before it stops
    second.kill();
    first.kill();
  }

  private static Document run(Document command) {
    return primary.database("admin").runCommand(command);
  }

  private static void insert(int more) {
    for (int i = 0; i < more; i++) {
      primary.database("test").collection("things").insertOne(new Document("n", i));
    }
  }

  private static long behind(String stage) {
    List<Document> members =
        run(new Document("replSetGetStatus", 1)).getList("members", Document.class);
    Instant newest = members.getFirst().getDate("lastWrittenWallTime").toInstant();
    return newest.toEpochMilli() - members.getLast().getDate(stage).toInstant().toEpochMilli();
  }

  private static String uri() {
    return "tapdb://" + first.host() + "," + second.host() + "/?replicaSet=rs0";
  }

  private static String[] columns(List<String> lines, String host) {
    return lines.stream()
        .filter(line -> line.startsWith(host))
        .findFirst()
        .orElseThrow()
        .split(" +");
  }

  @Test
  void statTellsHowFarTheSecondaryIsBehind() {
    List<String> lines = ToolRun.of("stat", uri(), "--interval", "0.1", "--count", "1").lines();
    int lag = List.of(lines.getFirst().replace("lag s", "lag").split(" +")).indexOf("lag");
    assertThat(columns(lines, first.host())[1]).isEqualTo("PRIMARY");
    assertThat(columns(lines, first.host())[lag]).isEqualTo("0.0");
    assertThat(columns(lines, second.host())[1]).isEqualTo("SECONDARY");
    assertThat(Double.parseDouble(columns(lines, second.host())[lag])).isGreaterThan(1);
  }

  @Test
  void topTellsTheLagByStageAndWhatWasSlow() {
    run(Document.parse("{profile: 0, slowms: 0}"));
    primary.database("test").runCommand(Document.parse("{count: 'things', query: {n: 5}}"));
    run(Document.parse("{profile: 0, slowms: 100}"));
    String screen = ToolRun.of("top", uri(), "--interval", "0.1", "--count", "1").out();
    assertThat(screen).contains("committed by a majority: 0.0", "flow control of " + first.host());
    List<String> lines = screen.lines().dropWhile(line -> !line.contains("behind")).toList();
    assertThat(columns(lines, first.host())).containsExactly(first.host(), "0.0", "0.0", "0.0");
    String[] behind = columns(lines, second.host());
    assertThat(behind).startsWith(second.host(), "0.0", "0.0");
    assertThat(Double.parseDouble(behind[3])).isGreaterThan(1);
    assertThat(screen).containsPattern(first.host() + " \\d+ ms test.things .*count");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aSetIsWatchedThatHasLostItsPrimary() throws Exception {
    first.kill();
    ToolRun run = ToolRun.of("stat", uri(), "--interval", "0.1", "--count", "1");
    assertThat(run.code()).as(run.err()).isZero();
    assertThat(columns(run.lines(), first.host())[1]).isEqualTo("DOWN");
    assertThat(columns(run.lines(), second.host())[1]).isEqualTo("SECONDARY");
  }
}
