// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that list, hold and prune, and restores past a damaged backup, on real files. */
@Tag("full")
class KeptBackupsTest {
  @TempDir private Path directory;
  private RunningServer node;
  private RawClient client;
  private Path dir;

  @BeforeEach
  void start() throws IOException {
    node = RunningServer.start(directory, Map.of());
    client = node.client();
    dir = directory.resolve("backup");
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    node.close();
  }

  private Tool insertAndBackUp(String rule) {
    client.ok("{insert: 'c', documents: [{}]}");
    Nodes.ok(client, "admin", "{fsync: 1}");
    Tool run = Tool.run("backup", Nodes.uri(node), "--dir", dir, "--full-speed", rule);
    assertThat(run.code()).as("%s", run).isZero();
    return run;
  }

  @Test
  void nothingIsRemovedInADryRunOrOnHold() throws IOException {
    assertThat(insertAndBackUp("--keep-for=1d12h").err()).isEmpty();
    Tool.ok("backup", "--dir", dir, "--hold");
    assertThat(insertAndBackUp("--keep=1").err()).contains("is on hold");
    Tool.ok("backup", "--dir", dir, "--release-hold");
    List<String> names = DirectoryDisk.existing(dir).names();
    assertThat(Tool.ok("backup", "--dir", dir, "--prune", "--keep-daily=1", "--dry-run"))
        .startsWith("remove  " + names.get(0), "keep    " + names.get(1) + "  daily");
    assertThat(DirectoryDisk.existing(dir).names()).isEqualTo(names);
    String left = Tool.ok("backup", "--dir", dir, "--prune", "--keep-daily=1").getLast();
    assertThat(DirectoryDisk.existing(dir).names()).containsExactly(names.get(1));
    assertThat(Tool.ok("restore", "--dir", dir, "--spans")).containsExactly(left);
    assertThat(Tool.ok("restore", "--dir", dir, "--spans", "--json").getFirst())
        .startsWith("{\"ok\": true");

    for (String wrong :
        List.of(
            "--keep-for=3m",
            "--keep-for=7",
            "--keep-for=0d",
            "--keep-weekly=0",
            "--prune",
            "--dry-run",
            "--hold")) {
      assertThat(Tool.fails(2, "backup", Nodes.uri(node), "--dir", dir, wrong))
          .contains(wrong.split("=", -1)[0]);
    }
    assertThat(Tool.fails(1, "backup", "--dir", directory.resolve("typo"), "--hold"))
        .contains("does not exist");
  }

  @Test
  void aHoldKeepsTheFilesOfLostManifests() throws IOException {
    assertThat(insertAndBackUp("--keep=1").err()).isEmpty();
    Path manifest = dir.resolve(DirectoryDisk.existing(dir).names().getFirst() + ".json");
    Path aside = Files.move(manifest, directory.resolve("aside"));

    Tool.ok("backup", "--dir", dir, "--hold");

    assertThat(insertAndBackUp("--keep=1").err()).contains("is on hold");
    Files.move(aside, manifest);
    Tool.ok("restore", "--dir", dir, "--check");
    assertThat(Tool.fails(1, "backup", "--dir", directory, "--hold")).contains("has no backup");
  }

  @Test
  void aRestoreBeginsAgainWithAnOlderBackup() throws IOException {
    long moment;
    try (WatchedBackup follower = new WatchedBackup(node, dir)) {
      follower.follow();
      assertThat(insertAndBackUp("--keep-for=7d").err()).isEmpty();
      client.ok("{insert: 'c', documents: [{}]}");
      moment = System.currentTimeMillis();
      follower.awaitLaterThan(moment);
    }
    List<BackupManifest> backups = DirectoryDisk.existing(dir).descriptions();
    StoredFile table =
        backups.getLast().files().stream()
            .filter(file -> file.isTable() && !backups.getFirst().files().contains(file))
            .findFirst()
            .orElseThrow();
    Files.write(dir.resolve(table.path()), new byte[(int) table.bytes()]);

    for (Tool run :
        List.of(
            Tool.run("restore", "--dir", dir, "--dbpath", directory.resolve("new")),
            Tool.run("restore", Nodes.uri(node), "--dir", dir, "--ns=test.c", "--as=copy"))) {
      assertThat(run.out()).as("%s", run).contains("with 2 documents");
      assertThat(run.err()).contains(table.path() + " is damaged", "an older backup");
    }
    assertThat(Tool.fails(1, "restore", "--dir", dir, "--drill")).contains(table.path());
    Tool.ok(
        "restore",
        "--dir",
        dir,
        "--drill",
        "--backup",
        backups.getFirst().name(),
        "--until",
        HumanReadable.time(moment));
  }

  @Test
  void theSetKnowsOfABackupThatHasLeftNoTrace() throws IOException {
    assertThat(insertAndBackUp("--keep=2").err() + insertAndBackUp("--keep=2").err()).isEmpty();
    String newest = DirectoryDisk.existing(dir).names().getLast();
    Files.delete(dir.resolve(newest + ".json"));
    assertThat(Tool.fails(1, "restore", "--dir", dir, "--spans"))
        .contains(newest + ".json is missing");
    assertThat(Tool.fails(1, "restore", "--dir", dir, "--check")).contains(newest);
    Files.delete(dir.resolve("COMPLETE-" + newest));
    assertThat(Tool.run("restore", Nodes.uri(node), "--dir", dir, "--drop").err())
        .contains("the set was told");
  }
}
