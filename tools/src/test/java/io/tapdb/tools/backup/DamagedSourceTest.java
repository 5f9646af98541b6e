// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.data.Damage;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Mutant;
import io.tapdb.tools.Main;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a node whose files are damaged while it runs. */
@Tag("full")
class DamagedSourceTest {
  @TempDir private Path directory;

  private RunningServer node;
  private RawClient client;
  private Path backups;

  @BeforeEach
  void start() throws IOException {
    backups = directory.resolve("backup");
    node = RunningServer.start(directory, Map.of());
    client = node.client();
    client.fill("c", 200, 1000);
    Nodes.ok(client, "admin", "{fsync: 1}");
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    node.close();
  }

  private Path largest(String part, String end) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("data").resolve(part))) {
      return files
          .filter(each -> each.toString().endsWith(end))
          .max(Comparator.comparingLong(each -> each.toFile().length()))
          .orElseThrow();
    }
  }

  private static void flip(Path file, long at) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.seek(at);
      int sound = open.read();
      open.seek(at);
      open.write(sound ^ 1);
    }
  }

  private List<String> knownDamage() {
    return node.node().data().damage().all().stream().map(Damage::file).toList();
  }

  @Test
  void aCutTableFileEndsTheBackupWithOneLine() throws IOException {
    Path file = largest("base", ".sst");
    byte[] sound = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(sound, 100));
    String name = file.getFileName().toString();
    assertThat(Tool.fails(1, "backup", Nodes.uri(node), "--dir", backups, "--full-speed"))
        .hasLineCount(1)
        .contains(name + " of its stable store is damaged", "keep the earlier backups");
    assertThat(knownDamage()).containsExactly(name);
    assertThat(DirectoryDisk.existing(backups).names()).isEmpty();
    // closing validates the node
    Files.write(file, sound);
  }

  /** In a JVM of its own, because gRPC has one registry for all copies of the tool's classes. */
  private void backUpWithoutVerifying() throws IOException, InterruptedException {
    Path classes = directory.resolve("faulty");
    Mutant.of(
            "io.tapdb.backup.client.FileFetch",
            "checks.add(disk.verify(file, false), failure -> fetchedWasVerified(file, failure));",
            "")
        .writeTo(classes);
    Process tool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classes + File.pathSeparator + System.getProperty("java.class.path"),
                Main.class.getName(),
                "backup",
                Nodes.uri(node),
                "--dir",
                backups.toString(),
                "--full-speed")
            .redirectErrorStream(true)
            .start();
    String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(tool.waitFor()).as(output).isZero();
  }

  @Test
  void damageThatAnEarlierVersionHasBackedUpIsFoundAndNotBuiltOn()
      throws IOException, InterruptedException {
    Path file = largest("base", ".sst");
    flip(file, 100);
    backUpWithoutVerifying();
    String[] expected = {file.getFileName().toString(), "already when it was backed up"};
    assertThat(Tool.fails(1, "restore", "--dir", backups, "--check")).contains(expected);
    assertThat(Tool.fails(1, "restore", "--dir", backups, "--dbpath", directory.resolve("new")))
        .contains(expected);

    flip(file, 100);
    Tool.ok("backup", Nodes.uri(node), "--dir", backups, "--full-speed", "--keep", "1");
    Tool.ok("restore", "--dir", backups, "--check");
  }

  @Test
  void aFollowerBeginsAgainAfterEntriesThatNobodyCanRead() throws IOException {
    Tool.ok("backup", Nodes.uri(node), "--dir", backups, "--full-speed");
    client.ok("{insert: 'c', documents: [{_id: 'to be damaged'}]}");
    client.fill("later", 300, 1000);
    client.ok("{insert: 'c', documents: [{_id: 'last'}]}");
    Path segment = null;
    try (Stream<Path> files = Files.list(directory.resolve("data/oplog"))) {
      for (Path file : files.toList()) {
        try (InputStream in = Files.newInputStream(file)) {
          String begin = new String(in.readNBytes(1 << 20), StandardCharsets.ISO_8859_1);
          if (begin.contains("to be damaged")) {
            segment = file;
            flip(file, begin.indexOf("to be damaged"));
          }
        }
      }
    }
    try (WatchedBackup follower = new WatchedBackup(node, backups)) {
      follower.follow();
    }
    assertThat(knownDamage()).containsExactly(segment.getFileName().toString());
    assertThat(DirectoryDisk.existing(backups).names()).hasSize(2);
    Tool.ok("restore", "--dir", backups, "--check");
  }
}
