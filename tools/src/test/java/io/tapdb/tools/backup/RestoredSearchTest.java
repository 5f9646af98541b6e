// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: every kind of restore brings search indexes back, and they find what was restored. */
@Tag("release")
class RestoredSearchTest {
  private static final String ALL = "definition: {mappings: {dynamic: true}}";

  @TempDir private Path directory;

  private static List<String> names(RawClient client, String collection) {
    String list =
        "{aggregate: '" + collection + "', pipeline: [{$listSearchIndexes: {}}], cursor: {}}";
    return RawClient.batch(client.ok(list)).stream()
        .map(each -> each.get("name").string())
        .sorted()
        .toList();
  }

  private static void assertFinds(
      RawClient client, String collection, String index, int documents) {
    String search = "{$search: {index: '" + index + "', text: {path: 't', query: 'tea'}}}";
    String command = "{aggregate: '" + collection + "', pipeline: [" + search + "], cursor: {}}";
    Nodes.eventually(() -> assertThat(RawClient.batch(client.ok(command))).hasSize(documents));
  }

  @Test
  void fromFilesAndOplogIntoADirectoryAndIntoASet() throws IOException {
    Path backup = directory.resolve("backup");
    Path part = directory.resolve("part");
    try (RunningServer node = RunningServer.start(directory.resolve("source"), Map.of());
        RawClient client = node.client()) {
      String uri = Nodes.uri(node);
      client.ok("{insert: 'c', documents: [{_id: 1, t: 'tea'}, {_id: 2, t: 'tea'}]}");
      client.ok(
          "{createSearchIndexes: 'c', indexes: [{name: 'old', "
              + ALL
              + "}, {name: 'gone', "
              + ALL
              + "}]}");
      Nodes.ok(client, "admin", "{fsync: 1}");
      client.ok("{createSearchIndexes: 'c', indexes: [{name: 'new', " + ALL + "}]}");
      client.ok("{dropSearchIndex: 'c', name: 'gone'}");
      client.ok("{insert: 'c', documents: [{_id: 3, t: 'tea'}]}");
      Tool.ok("backup", uri, "--dir", backup);
      Tool.ok("backup", uri, "--dir", part, "--ns", "test.c", "--query", "{_id: 1}");

      Tool.ok("restore", uri, "--dir", backup, "--ns", "test.c", "--as", "test.whole");
      Tool.ok("restore", uri, "--dir", part, "--ns", "test.c", "--as", "test.part");

      assertThat(names(client, "whole")).containsExactly("new", "old");
      assertFinds(client, "whole", "new", 3);
      assertFinds(client, "part", "old", 1);
    }
    assertThat(Tool.ok("restore", "--dir", backup, "--drill").getLast()).contains("has passed");
    Path restored = directory.resolve("restored");
    Tool.ok("restore", "--dir", backup, "--dbpath", restored.resolve("data"));
    assertThat(Tool.ok("inspect", restored.resolve("data")))
        .contains("  search index old", "  search index new");
    try (RunningServer node = RunningServer.start(restored, Map.of());
        RawClient client = node.client()) {
      assertThat(names(client, "c")).containsExactly("new", "old");
      assertFinds(client, "c", "old", 3);
      assertFinds(client, "c", "new", 3);
    }
  }

  /** Restores into a new directory, and returns the number of indexes that have files there. */
  private int restore(Path backup, String name) throws IOException {
    Path data = directory.resolve(name).resolve("data");
    Tool.ok("restore", "--dir", backup, "--dbpath", data);
    return Files.exists(data.resolve("search")) ? list(data.resolve("search"), "").size() : 0;
  }

  private static List<Path> list(Path parent, String part) throws IOException {
    try (Stream<Path> files = Files.list(parent)) {
      return files.filter(file -> file.getFileName().toString().contains(part)).sorted().toList();
    }
  }

  private static long indexed(RawClient client) {
    return client.ok("{serverStatus: 1}").get("search").doc().get("documentsIndexed").int64();
  }

  @Test
  void theFilesComeAlongUnlessTheyAreUnwantedDamagedOrMissing() throws IOException {
    Path backup = directory.resolve("backup");
    Path lean = directory.resolve("lean");
    try (RunningServer node = RunningServer.start(directory.resolve("source"), Map.of());
        RawClient client = node.client()) {
      client.ok("{insert: 'c', documents: [{t: 'tea'}, {t: 'tea'}]}");
      client.ok(
          "{createSearchIndexes: 'c', indexes: [{name: 'a', "
              + ALL
              + "}, {name: 'b', "
              + ALL
              + "}]}");
      Nodes.eventually(
          () ->
              assertThat(node.node().data().search().files().listed())
                  .hasSize(2)
                  .allSatisfy(
                      index ->
                          assertThat(node.node().data().search().files().note(index).isEmpty())
                              .isFalse()));
      Tool.ok("backup", Nodes.uri(node), "--dir", backup);
      assertThat(Tool.ok("backup", Nodes.uri(node), "--dir", lean, "--no-search-files").getLast())
          .contains("the files of search indexes");
    }
    assertThat(restore(lean, "without")).isZero();
    assertThat(restore(backup, "whole")).isEqualTo(2);
    try (RunningServer node = RunningServer.start(directory.resolve("whole"), Map.of());
        RawClient client = node.client()) {
      client.ok("{insert: 'c', documents: [{t: 'tea'}]}");
      assertFinds(client, "c", "b", 3);
      Nodes.eventually(() -> assertThat(indexed(client)).as("only the new document").isEqualTo(2));
    }

    List<Path> segments = list(backup.resolve("files"), ".cfs.");
    Files.write(segments.getFirst(), new byte[(int) Files.size(segments.getFirst())]);
    assertThat(restore(backup, "damaged")).isOne();
    Files.delete(segments.getLast());
    assertThat(restore(backup, "missing")).isZero();
    assertThat(Tool.ok("restore", "--dir", backup, "--drill", "--json").toString())
        .contains("builds that search index instead");
    assertThat(Tool.fails(1, "restore", "--dir", backup, "--check"))
        .contains("builds that search index instead");
    try (ToolNode node = ToolNode.start(directory.resolve("missing").resolve("data"))) {
      assertThat(node.node().data().engine().search().areNone()).as("a tool builds none").isTrue();
    }
  }

  @Test
  void fromFilesOfDefinitions() throws IOException {
    Path files = directory.resolve("files");
    try (RunningServer node = RunningServer.start(directory, Map.of());
        RawClient client = node.client()) {
      String uri = Nodes.uri(node);
      client.ok("{insert: 'c', documents: [{t: 'tea'}]}");
      client.ok(
          "{createSearchIndexes: 'c', indexes: [{name: 'a', "
              + ALL
              + "}, {name: 'b', "
              + ALL
              + "}]}");
      Tool.ok("backup", uri, "--dir", files, "--definitions");
      client.ok("{dropSearchIndex: 'c', name: 'a'}");
      client.ok("{updateSearchIndex: 'c', name: 'b', definition: {mappings: {}}}");
      client.ok("{createSearchIndexes: 'c', indexes: [{name: 'more', " + ALL + "}]}");

      assertThat(Tool.ok("restore", uri, "--dir", files, "--definitions").toString())
          .contains(
              "create the search index a", "update the search index b", "more is not in the file");
      assertFinds(client, "c", "a", 1);
      assertFinds(client, "c", "b", 1);
      assertThat(Tool.ok("restore", uri, "--dir", files, "--definitions", "--drop").toString())
          .contains("drop the search index more")
          .doesNotContain("update");
      assertThat(names(client, "c")).containsExactly("a", "b");
    }
  }

  private static long now(RawClient client) {
    return client.ok("{hello: 1}").get("localTime").int64();
  }

  @Test
  void asOfAMomentInTheFollowedOplog() throws IOException {
    Path backup = directory.resolve("backup");
    long moment;
    try (RunningServer node = RunningServer.startSet(directory.resolve("source"));
        RawClient client = node.client();
        WatchedBackup follower = new WatchedBackup(node, backup)) {
      client.ok("{insert: 'c', documents: [{t: 'tea'}]}");
      follower.follow();
      client.ok("{createSearchIndexes: 'c', indexes: [{name: 'a', definition: {mappings: {}}}]}");
      client.ok("{updateSearchIndex: 'c', name: 'a', " + ALL + "}");
      client.ok("{insert: 'c', documents: [{t: 'tea'}]}");
      moment = now(client);
      Nodes.eventually(() -> assertThat(now(client)).isGreaterThan(moment));
      client.ok("{dropSearchIndex: 'c', name: 'a'}");
      follower.awaitLaterThan(moment);
    }
    Tool.ok(
        "restore",
        "--dir",
        backup,
        "--until",
        Instant.ofEpochMilli(moment),
        "--dbpath",
        directory.resolve("data"),
        "--read-only");
    try (RunningServer node = RunningServer.start(directory, Map.of());
        RawClient client = node.client()) {
      assertFinds(client, "c", "a", 2);
    }
  }
}
