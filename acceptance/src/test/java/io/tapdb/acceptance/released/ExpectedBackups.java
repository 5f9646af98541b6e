// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static io.tapdb.acceptance.released.Expected.collection;
import static io.tapdb.acceptance.released.Expected.database;
import static io.tapdb.acceptance.released.Expected.plain;
import static io.tapdb.acceptance.released.Expected.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.s3.S3Programs;
import io.tapdb.harness.s3.S3Server;
import io.tapdb.testkit.TestLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.Document;

/**
 * Backups in several places and with several keys, as expected since 0.8.0. Buckets are served by
 * an S3 server if one is installed; otherwise their objects are read as directories.
 */
final class ExpectedBackups implements AutoCloseable {
  static final Set<String> CHECKED = Set.of("keys", "refusedKeys", "backups", "drill", "restores");

  static final String S3 = "s3://";

  private final Expected expected;
  private final Path directory;
  private final S3Server server;

  /** Takes the unpacked archive, which has the buckets in {@code s3}. */
  ExpectedBackups(Expected expected, Path directory) throws IOException {
    this.expected = expected;
    this.directory = directory;
    this.server = S3Programs.installed().isPresent() ? serve(directory) : null;
  }

  private static S3Server serve(Path directory) throws IOException {
    Path storage = directory.resolve("server");
    Path buckets = directory.resolve("s3");
    Files.createDirectories(storage);
    Files.createSymbolicLink(storage.resolve("data"), buckets);
    return S3Server.start(S3Programs.installed().orElseThrow(), S3Server.Kind.RCLONE, storage);
  }

  void checkListings() throws Exception {
    for (BsonDocument place : expected.list("backups")) {
      checkListing(place, plain(place).getList("names", String.class));
    }
  }

  private void checkListing(BsonDocument place, List<String> names) throws Exception {
    String said = succeed(place, "--check");
    assertThat(said).endsWith("no damage");
    assertThat(said.lines().filter(line -> line.contains(": complete, ")))
        .map(line -> line.substring(0, line.indexOf(':')))
        .isEqualTo(names);
  }

  private List<BsonDocument> placesWith(String key) {
    return expected.list("backups").stream().filter(place -> place.containsKey(key)).toList();
  }

  void checkSpans() throws Exception {
    for (BsonDocument place : placesWith("spans")) {
      String said = succeed(place, "--spans", "--json");
      assertThat(BsonDocument.parse(said.lines().toList().getLast()))
          .containsAllEntriesOf(place.getDocument("spans"));
    }
  }

  /** Removes backups, so it comes last. */
  void checkPruning() throws Exception {
    for (BsonDocument place : placesWith("prune")) {
      Document wanted = plain(place.getDocument("prune"));
      List<String> prune = new ArrayList<>(wanted.getList("options", String.class));
      prune.add("--prune");
      ToolRun held = run("backup", place, prune);
      assertThat(held.out() + held.err()).contains("is on hold");
      checkListing(place, plain(place).getList("names", String.class));

      for (List<String> options : List.of(List.of("--release-hold"), prune)) {
        ToolRun run = run("backup", place, options);
        assertThat(run.code()).as("%s", run).isZero();
      }
      checkListing(place, wanted.getList("leaves", String.class));
    }
  }

  void checkRefusedKeys() throws Exception {
    for (BsonDocument place : expected.list("refusedKeys")) {
      ToolRun run = run("restore", place, List.of("--check"));
      assertThat(run.code()).as("%s", run).isNotZero();
      assertThat(run.err()).contains(text(place, "says"));
    }
  }

  void checkDrill() throws Exception {
    BsonDocument drill = expected.document("drill");
    String said = succeed(drill, "--drill", "--json");
    assertThat(BsonDocument.parse(said.lines().toList().getLast()))
        .containsAllEntriesOf(drill.getDocument("result"));
  }

  void checkRestores() throws Exception {
    for (BsonDocument restore : expected.list("restores")) {
      Path dbpath = Files.createTempDirectory(directory, "restored");
      List<String> options = new ArrayList<>(plain(restore).getList("options", String.class));
      options.add("--dbpath=" + dbpath);
      succeed(restore, options.toArray(String[]::new));
      if (restore.containsKey("searchFiles")) {
        assertThat(searchIndexesIn(dbpath)).hasSize(restore.getInt32("searchFiles").getValue());
      }
      checkRestored(restore, dbpath);
    }
  }

  /** The directories in which search indexes have files. */
  private static List<Path> searchIndexesIn(Path dbpath) throws IOException {
    Path search = dbpath.resolve("search");
    try (Stream<Path> all = Files.walk(dbpath)) {
      return all.filter(Files::isRegularFile)
          .map(Path::getParent)
          .filter(parent -> search.equals(parent.getParent()))
          .distinct()
          .toList();
    }
  }

  private void checkRestored(BsonDocument restore, Path dbpath) throws Exception {
    ExpectedMoments moments = new ExpectedMoments(expected);
    String moment = text(restore, "moment");
    boolean writes = plain(restore).getBoolean("laterWrites", false);
    List<String> options = new ArrayList<>(moments.options());
    if (writes) {
      options.add("--auth");
    }
    try (RunningDirectories node =
        RunningDirectories.start(Map.of(dbpath, 0), options, writes ? expected.root() : "")) {
      moments.check(node.primary(), moment);
      moments.checkScripts(node.primary(), moment);
      if (plain(restore).getInteger("searchFiles", 0) > 0) {
        moments.checkGraphs(node.primary(), moment);
      }
      if (writes) {
        expected.checkUsers(node);
        expected.checkRefused(node.primary());
        moments.writeLater(node.primary(), true);
        moments.checkLater(node.primary(), moment);
      }
      if (restore.containsKey("definitions")) {
        String namespace = text(restore, "definitions");
        RunningDirectories.run(
            node.primary(), database(namespace), "{drop: '" + collection(namespace) + "'}");
        succeed(restore, node.uri(), "--definitions", "--ns=" + namespace);
        moments.checkDefinitions(node.primary(), namespace, moment);
      }
      node.kill();
    }
  }

  private String succeed(BsonDocument place, String... options) throws Exception {
    ToolRun run = run("restore", place, List.of(options));
    assertThat(run.code()).as("%s", run).isZero();
    return run.out();
  }

  /** Runs a tool with the {@code dir} and the {@code key} of a place. */
  private ToolRun run(String tool, BsonDocument place, List<String> options) throws Exception {
    List<String> arguments = new ArrayList<>(options);
    if (place.isString("key")) {
      String key = text(expected.document("keys"), text(place, "key"));
      arguments.add("--encryption-key-file=" + Files.writeString(directory.resolve("key"), key));
    }
    String dir = text(place, "dir");
    if (server != null && dir.startsWith(S3)) {
      arguments.add("--dir=" + dir);
      return runWithServer(tool, arguments);
    }
    arguments.add("--dir=" + directory.resolve(dir.replace(S3, "s3/")));
    arguments.addFirst(tool);
    return ToolRun.of(arguments.toArray(String[]::new));
  }

  /** The tool finds the server in its environment, so it needs a process of its own. */
  private ToolRun runWithServer(String name, List<String> arguments) throws Exception {
    List<String> command = TestLauncher.command(name, List.of());
    command.addAll(arguments);
    try (ToolProcess tool =
        ToolProcess.of(S3Server.with(server.environment(), new ProcessBuilder(command)))) {
      int code = tool.exitCode();
      String said = String.join("\n", tool.lines());
      return new ToolRun(code, said, said);
    }
  }

  @Override
  public void close() throws IOException {
    if (server != null) {
      server.close();
    }
  }
}
