// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Eventually;
import io.tapdb.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A flipped bit, in a backup or in the store of a real process, reaches no copy. */
@Tag("full")
class DamagedCopiesTest {
  @TempDir private Path directory;

  private TestCluster set;

  @Test
  void damageDoesNotTravel() throws Exception {
    SetShape shape =
        SetShape.of(1)
            .withParameter("maxHealingsPerDay", 0)
            .withParameter("numInitialSyncAttempts", 1000)
            .withMemory(256, 32)
            .withJvmFlag("-XX:TieredStopAtLevel=1");
    try (TestCluster started = TestCluster.start(directory.resolve("set"), shape)) {
      set = started;
      fill();
      aBackupMendsWhatItShares();
      int sound = join();
      set.awaitHealthy();
      String hash = set.hash(sound, "test");

      String file = flipInLargest(set.dataDirectory(0).resolve("base"));
      // or the new member might ask the sound one first
      set.freeze(sound, true);
      int third = join();
      Eventually.passes(
          () ->
              assertThat(set.admin(0, new Document("replSetHealth", 1)).toJson())
                  .contains("filesDamaged", file));
      set.freeze(sound, false);
      set.awaitHealthy();
      assertThat(set.hash(third, "test")).isEqualTo(hash);

      Path dir = directory.resolve("second");
      String only = "tapdb://" + set.host(0) + "/?directConnection=true";
      assertThat(tool(1, "backup", only, "--dir", dir, "--full-speed"))
          .contains(file + " of its stable store is damaged", "No other member");
      tool(0, "backup", set.uri(""), "--dir", dir, "--full-speed");
      assertThat(tool(0, "restore", "--dir", dir, "--dbpath", directory.resolve("data")))
          .contains("3000 documents");
      // closing validates the members that run
      set.process(0).kill();
    }
  }

  private void fill() {
    Random random = new Random(1);
    List<Document> documents =
        IntStream.range(0, 3000)
            .mapToObj(
                id -> {
                  byte[] noise = new byte[1000];
                  random.nextBytes(noise);
                  return new Document("_id", id).append("noise", noise);
                })
            .toList();
    try (TapClient client = set.connect("&w=majority")) {
      client.database("test").collection("c").insertMany(documents);
    }
    set.admin(0, new Document("fsync", 1));
  }

  private void aBackupMendsWhatItShares() throws IOException {
    Path dir = directory.resolve("first");
    tool(0, "backup", set.uri(""), "--dir", dir, "--full-speed");
    String file = flipInLargest(dir.resolve("files"));
    assertThat(tool(0, "backup", set.uri(""), "--dir", dir, "--full-speed"))
        .contains(file + " is damaged; fetching it again");
    tool(0, "restore", "--dir", dir, "--check");
  }

  /** Without a vote, so that the first member stays the primary. */
  private int join() throws IOException {
    int member = set.newMember();
    set.startMember(member);
    Document config =
        set.admin(0, new Document("replSetGetConfig", 1)).get("config", Document.class);
    List<Document> members = new ArrayList<>(config.getList("members", Document.class));
    members.add(
        new Document("_id", member)
            .append("host", set.host(member))
            .append("priority", 0)
            .append("votes", 0));
    config.append("members", members).append("version", config.getInteger("version") + 1);
    set.admin(0, new Document("replSetReconfig", config));
    return member;
  }

  private static String flipInLargest(Path parent) throws IOException {
    Path file;
    try (Stream<Path> files = Files.list(parent)) {
      file = files.max(Comparator.comparingLong(each -> each.toFile().length())).orElseThrow();
    }
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.seek(open.length() / 2);
      int sound = open.read();
      open.seek(open.length() / 2);
      open.write(sound ^ 1);
    }
    return file.getFileName().toString();
  }

  /** Runs a tool that must end with that code, and returns what it has printed. */
  private static String tool(int code, Object... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    assertThat(Main.commandLine().setOut(out).setErr(out).execute(words))
        .as("%s", text)
        .isEqualTo(code);
    return text.toString();
  }
}
