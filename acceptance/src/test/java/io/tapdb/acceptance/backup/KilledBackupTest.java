// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.driver.TapClient;
import io.tapdb.engine.StoredData;
import io.tapdb.engine.store.io.RocksStableStore;
import io.tapdb.oplog.LogEntries;
import io.tapdb.oplog.LogInspection;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.io.ReadOnlyDisk;
import io.tapdb.perf.backup.BackupTool;
import io.tapdb.perf.node.NodeUnderTest;
import io.tapdb.perf.set.SetShape;
import io.tapdb.perf.set.TestCluster;
import io.tapdb.replica.sync.OpTimeField;
import io.tapdb.server.backup.FolderDisk;
import io.tapdb.server.config.DataFolder;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a backup that is called complete restores to exactly the committed state of its moment, and
 * any other says that it is not complete. Method: under full load the source, the backup tool and
 * the restore are killed at random moments; what is restored is compared with the set's oplog.
 */
class KilledBackupTest {
  @TempDir private Path folder;

  private final RandomGenerator random = Seeds.random();
  private final Map<String, Integer> outcomes = new TreeMap<>();
  private TestCluster set;
  private ChangingLoad load;
  private FoldedOplog history;
  private BackupTool follower;

  @Test
  void twoRounds() throws Exception {
    run(1, 2, false);
  }

  @Test
  @Tag("soak")
  @org.junit.jupiter.api.Timeout(3600)
  void fiftyRoundsWhileTheOplogIsFollowed() throws Exception {
    run(3, Integer.getInteger("rounds", 50), true);
  }

  private void run(int members, int rounds, boolean follows) throws Exception {
    SetShape shape =
        SetShape.of(members).withMemory(256, 32).withJvmFlag("-XX:TieredStopAtLevel=1");
    try (TestCluster started = TestCluster.start(folder.resolve("set"), shape);
        TapClient client = started.connect("&w=majority");
        ChangingLoad changes = new ChangingLoad(client, random)) {
      set = started;
      load = changes;
      history = new FoldedOplog(client);
      TestCluster.await("the first write", () -> load.acknowledged() > 0);
      for (int round = 0; round < rounds; round++) {
        if (follows) {
          restartFollower();
        }
        // a new folder makes the backup long, an old one has it share files
        round(folder.resolve("backup" + round / 4), round % 2 == 0);
      }
    } finally {
      if (follower != null) {
        follower.close();
      }
    }
    System.out.println("backups with kill -9: " + outcomes);
  }

  private void note(String outcome) {
    outcomes.merge(outcome, 1, Integer::sum);
  }

  private void restartFollower() throws IOException {
    if (follower != null) {
      assertThat(follower.isAlive()).as("%s", follower.lines()).isTrue();
      follower.close();
    }
    follower =
        BackupTool.start("backup", set.uri(""), "--dir", folder.resolve("followed"), "--follow");
  }

  private void round(Path dir, boolean killsSource) throws Exception {
    List<String> before = names(dir);
    int acknowledged = load.acknowledged();
    boolean complete;
    try (BackupTool tool = BackupTool.start("backup", set.uri(""), "--dir", dir, "--keep", 2)) {
      pauseAfter(tool, "Starting backup", 400);
      if (killsSource) {
        killPrimary();
        assertThat(tool.exitCode()).as("%s", tool.lines()).isZero();
      } else {
        kill(tool);
      }
      complete = tool.hasSaid("Backup ");
      note(
          (killsSource ? "source killed" : "tool killed")
              + (tool.hasSaid("tapdb: ") ? ", begun again" : complete ? ", complete" : ""));
    }
    List<String> after = names(dir);
    boolean exists = !before.containsAll(after);
    if (complete) {
      assertThat(exists).isTrue();
    } else if (!exists) {
      assertThat(tool("restore", "--dir", dir, "--check"))
          .containsAnyOf("is not complete", "has no backup");
    }
    List<Path> restorable = new ArrayList<>(exists ? List.of(dir) : List.of());
    if (!names(folder.resolve("followed")).isEmpty()) {
      restorable.add(folder.resolve("followed"));
    }
    restoreAndCompare(restorable, exists ? dir : null, acknowledged);
  }

  private void killPrimary() throws IOException {
    int primary = set.primary();
    set.process(primary).kill();
    set.startMember(primary);
    TestCluster.await("a primary", () -> set.primary() >= 0);
  }

  private static void kill(BackupTool tool) throws InterruptedException {
    tool.close();
    var unused = tool.exitCode();
  }

  private void pauseAfter(BackupTool tool, String line, int mostMillis) {
    try {
      TestCluster.await(line, Duration.ofMinutes(5), () -> tool.hasSaid(line) || !tool.isAlive());
    } catch (IllegalStateException late) {
      throw new AssertionError("the tool has said only " + tool.lines(), late);
    }
    // short pauses are more likely, since small backups are over soon
    LockSupport.parkNanos(random.nextLong(1 + random.nextLong(mostMillis * 1_000_000L)));
  }

  private static List<String> names(Path dir) throws IOException {
    return Files.exists(dir) ? FolderDisk.existing(dir).names() : List.of();
  }

  /** In the order of their moments, because the history is folded only forwards. */
  private void restoreAndCompare(List<Path> dirs, Path fresh, int acknowledged) throws Exception {
    NavigableMap<OpTime, Path> restored = new TreeMap<>();
    for (Path dir : dirs) {
      Path dbpath = folder.resolve("restored-" + dir.getFileName());
      if (dir.equals(fresh)) {
        killRestore(dir, dbpath);
      } else {
        assertThat(tool("restore", "--dir", dir, "--dbpath", dbpath)).contains("Restored ");
      }
      Map<Integer, BsonDocument> journal = documents(dbpath, "journal");
      assertThat(!dir.equals(fresh) || journal.containsKey(acknowledged))
          .as("the write %s, acknowledged before the backup began", acknowledged)
          .isTrue();
      Path same = restored.put(restoredUpTo(dbpath), dbpath);
      if (same != null) {
        NodeUnderTest.delete(same);
      }
    }
    for (Map.Entry<OpTime, Path> each : restored.entrySet()) {
      compare(each.getValue(), each.getKey());
      NodeUnderTest.delete(each.getValue());
    }
  }

  private void killRestore(Path dir, Path dbpath) throws Exception {
    try (BackupTool tool = BackupTool.start("restore", "--dir", dir, "--dbpath", dbpath)) {
      pauseAfter(tool, "Starting restore", 2000);
      kill(tool);
    }
    try {
      DataFolder.open(dbpath, ServerOptions.ROCKSDB).close();
      note("restore complete");
    } catch (IOException refused) {
      assertThat(refused).hasMessageContaining("is not complete");
      assertThat(tool("restore", "--dir", dir, "--dbpath", dbpath, "--drop")).contains("Restored ");
      note("restore killed");
    }
  }

  /** What the first entry of the new history says. */
  private static OpTime restoredUpTo(Path dbpath) throws IOException {
    try (ReadOnlyDisk disk = new ReadOnlyDisk(dbpath.resolve("oplog"))) {
      LogEntries entries = LogInspection.open(disk, OpTime.NULL, false).entriesFrom(0);
      assertThat(entries.next()).isTrue();
      return OpTimeField.read(new Doc(entries.entry()).get("o").doc().get("upTo"));
    }
  }

  private void compare(Path dbpath, OpTime upTo) throws IOException {
    history.advanceTo(upTo);
    for (String name : ChangingLoad.COLLECTIONS) {
      assertThat(documents(dbpath, name).equals(history.documents("test." + name)))
          .as("%s of %s as of %s", name, dbpath, upTo)
          .isTrue();
    }
    note("compared");
  }

  private static Map<Integer, BsonDocument> documents(Path dbpath, String name) throws IOException {
    Map<Integer, BsonDocument> found = new HashMap<>();
    StoredData.documents(
        RocksStableStore.openReadOnly(dbpath.resolve("base")),
        new Namespace("test", name),
        each ->
            found.put(each.get("_id").int32(), new RawBsonDocument(each.toByteArray())) == null);
    return found;
  }

  /** Runs a tool in this process, and returns all that it has written. */
  static String tool(Object... arguments) {
    StringWriter text = new StringWriter();
    io.tapdb.server.backup.Main.commandLine()
        .setOut(new PrintWriter(text))
        .setErr(new PrintWriter(text))
        .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    return text.toString();
  }
}
