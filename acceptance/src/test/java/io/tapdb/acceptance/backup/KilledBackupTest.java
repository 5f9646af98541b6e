// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Seeds;
import io.tapdb.testkit.Soak;
import io.tapdb.tools.backup.DirectoryDisk;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a backup that is called complete restores to exactly the committed state of its moment, and
 * any other says that it is not complete. Method: each round takes a backup under full load and
 * restores it, and kills the source, the backup tool or the restore at a random moment.
 *
 * <p>The restored node must have the {@code dbHash} that the set had at that optime. A set cannot
 * be asked for an earlier one, so it is computed from the oplog; after each round that computation
 * must agree with the {@code dbHash} of the set itself.
 */
@Tag("release")
class KilledBackupTest {
  private static final int WRITES_BEFORE_BACKUP = 100;
  private static final int ROUNDS_OF_DIRECTORY = 4;
  private static final int ROUNDS_OF_FOLLOWER = 5;

  /** On a busy machine a tool may need longer than it usually waits for a member. */
  private static final String PATIENT = "&serverSelectionTimeoutMS=300000";

  private enum Victim {
    SOURCE,
    TOOL,
    TARGET
  }

  @TempDir private Path directory;

  private final RandomGenerator random = Seeds.random();
  private final Map<String, Integer> outcomes = new TreeMap<>();
  private TestCluster set;
  private ChangingLoad load;
  private FoldedOplog history;
  private ToolProcess follower;

  @Test
  void eachVictimOnce() throws Exception {
    run(1, Victim.values().length, false);
  }

  @Test
  @Tag("soak")
  @Timeout(3600)
  void fiftyRoundsWhileTheOplogIsFollowed() throws Exception {
    run(3, Integer.getInteger("rounds", Soak.scale(50, 6)), true);
  }

  private void run(int members, int rounds, boolean follows) throws Exception {
    SetShape shape =
        SetShape.of(members).withMemory(256, 32).withJvmFlag("-XX:TieredStopAtLevel=1");
    try (TestCluster started = TestCluster.start(directory.resolve("set"), shape);
        TapClient client = started.connect("&w=majority");
        ChangingLoad changes = new ChangingLoad(client, random)) {
      set = started;
      load = changes;
      history = new FoldedOplog(client);
      FoldedOplog followed = new FoldedOplog(client);
      for (int round = 1; round <= rounds; round++) {
        if (follows && follower == null) {
          follower = start(followedDir(), "follow.lock", "--follow");
        }
        // a new directory makes the backup long, an old one has it share files
        round(
            directory.resolve("backup" + round / ROUNDS_OF_DIRECTORY),
            Victim.values()[round % Victim.values().length]);
        if (follows && (round % ROUNDS_OF_FOLLOWER == 0 || round == rounds)) {
          killFollower(followed);
        }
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

  private Path followedDir() {
    return directory.resolve("followed");
  }

  private void round(Path dir, Victim victim) throws Exception {
    int enough = load.acknowledged() + WRITES_BEFORE_BACKUP;
    TestCluster.await("writes", () -> load.acknowledged() > enough);
    List<String> before = names(dir);
    int acknowledged = load.acknowledged();
    boolean complete = victim == Victim.TOOL ? backUpAndKillTool(dir) : backUp(dir, victim);
    boolean exists = !before.containsAll(names(dir));
    assertThat(exists || !complete).as("a complete backup exists").isTrue();
    load.pausedFor(
        () -> {
          startMembers();
          if (exists) {
            RestoredState restored = restore(dir, victim == Victim.TARGET, acknowledged);
            assertThat(restored.hasWrite()).as("a write before the backup began").isTrue();
            compare(restored, history);
          } else {
            assertThat(tool("restore", "--dir", dir, "--check")).contains("is not complete");
          }
          compareWithSet();
        });
  }

  /** The load waits while Java starts, until the tool has locked the directory. */
  private ToolProcess start(Path dir, String lock, String option) throws Exception {
    Files.deleteIfExists(dir.resolve(lock));
    ToolProcess tool = ToolProcess.start("backup", set.uri(PATIENT), "--dir", dir, option);
    load.pausedFor(() -> pauseAfter(() -> Files.exists(dir.resolve(lock)) || !tool.isAlive(), 1));
    return tool;
  }

  /** Returns whether it has called the backup complete. */
  private boolean backUpAndKillTool(Path dir) throws Exception {
    try (ToolProcess tool = start(dir, "backup.lock", "--keep=2")) {
      pauseAfter(() -> tool.hasSaid("Starting backup") || !tool.isAlive(), 400);
      kill(tool);
      assertThat(tool.hasSaid("Starting backup")).as("%s", tool.lines()).isTrue();
      note(tool.hasSaid("Backup ") ? "tool killed after the end" : "tool killed");
      return tool.hasSaid("Backup ");
    }
  }

  private boolean backUp(Path dir, Victim victim) throws IOException {
    StringWriter said = new StringWriter();
    int source = set.primary();
    CompletableFuture<Integer> code =
        CompletableFuture.supplyAsync(
            () -> execute(said, "backup", set.uri(PATIENT), "--dir", dir, "--keep", 2),
            task -> Thread.ofPlatform().daemon().start(task));
    if (victim == Victim.SOURCE) {
      boolean early = random.nextInt(4) == 0;
      pauseAfter(() -> early || said.toString().contains("Starting backup") || code.isDone(), 200);
      set.process(source).kill();
      if (set.size() == 1) {
        startMembers();
      }
    }
    assertThat(code.join()).as("%s", said).isZero();
    if (victim == Victim.SOURCE) {
      note(
          said.toString().contains("trying again")
              ? "source killed"
              : "source killed after the end");
    }
    return true;
  }

  private void startMembers() throws IOException {
    for (int member = 0; member < set.size(); member++) {
      if (!set.isAlive(member)) {
        set.startMember(member);
      }
    }
    set.awaitHealthy();
    TestCluster.await("a primary", () -> set.primary() >= 0);
  }

  private void killFollower(FoldedOplog followed) throws Exception {
    pauseAfter(() -> follower.hasSaid("Following") || !follower.isAlive(), 1000);
    TestCluster.await("its backup", () -> !names(followedDir()).isEmpty() || !follower.isAlive());
    assertThat(follower.isAlive()).as("%s", follower.lines()).isTrue();
    kill(follower);
    follower = null;
    note("follower killed");
    load.pausedFor(() -> compare(restore(followedDir(), false, 0), followed));
  }

  private static void kill(ToolProcess tool) throws InterruptedException {
    tool.close();
    var unused = tool.exitCode();
  }

  private void pauseAfter(BooleanSupplier begun, int maxMillis) {
    TestCluster.await("the tool", Duration.ofMinutes(5), begun);
    // short pauses are more likely, since small backups are over soon
    Delays.inject(Duration.ofNanos(random.nextLong(1 + random.nextLong(maxMillis * 1_000_000L))));
  }

  private static List<String> names(Path dir) {
    try {
      return Files.exists(dir) ? DirectoryDisk.existing(dir).names() : List.of();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private RestoredState restore(Path dir, boolean kills, int write) throws Exception {
    Path dbpath = directory.resolve("restored");
    if (!kills || !survivesKill(dir, dbpath)) {
      assertThat(tool("restore", "--dir", dir, "--dbpath", dbpath, "--drop")).contains("Restored ");
    }
    RestoredState state = RestoredState.of(dbpath, write);
    NodeUnderTest.delete(dbpath);
    return state;
  }

  /** Returns whether a node would start on the directory. */
  private boolean survivesKill(Path dir, Path dbpath) throws Exception {
    try (ToolProcess tool = ToolProcess.start("restore", "--dir", dir, "--dbpath", dbpath)) {
      pauseAfter(() -> tool.hasSaid("Starting restore") || !tool.isAlive(), 3000);
      kill(tool);
    }
    try {
      DataDirectory.open(dbpath, ServerOptions.ROCKSDB).close();
      note("target killed after the end");
      return true;
    } catch (IOException refused) {
      assertThat(refused).hasMessageContaining("is not complete");
      note("target killed");
      return false;
    }
  }

  private void compare(RestoredState restored, FoldedOplog fold) throws Exception {
    fold.advanceTo(restored.upTo());
    assertThat(restored.hashes()).as("dbHash as of %s", restored.upTo()).isEqualTo(fold.hashes());
    note("compared");
  }

  /** The load is paused, so at most a no-op can follow the entry. */
  private void compareWithSet() throws Exception {
    int primary = set.primary();
    Document applied =
        set.status(primary).getEmbedded(List.of("optimes", "appliedOpTime"), Document.class);
    history.advanceTo(RestoredState.opTime(applied));
    assertThat(RestoredState.hashes(set.direct(primary).database("test")))
        .as("dbHash of the set")
        .isEqualTo(history.hashes());
  }

  /** Runs a tool in this process, and returns all that it has written. */
  static String tool(Object... arguments) {
    StringWriter text = new StringWriter();
    var unused = execute(text, arguments);
    return text.toString();
  }

  private static int execute(StringWriter text, Object... arguments) {
    return io.tapdb.tools.Main.commandLine()
        .setOut(new PrintWriter(text))
        .setErr(new PrintWriter(text))
        .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
  }
}
