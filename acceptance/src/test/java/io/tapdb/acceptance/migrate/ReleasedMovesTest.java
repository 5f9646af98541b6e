// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: what {@code tapdb migrate} of 0.7.0 has begun can be ended by this version. That release is
 * the build that {@code acceptance/upgrade/run} leaves, or the one in {@code -Dreleased.tree}.
 */
@Tag("release")
class ReleasedMovesTest {
  private static final Path RELEASE =
      Path.of(
          System.getProperty(
              "released.tree", System.getProperty("tapdb.root") + "/target/release-a20ae198"));

  @AutoClose private static Deployment old;
  @AutoClose private static Deployment tapdb;
  private static Move in;
  private static Move back;

  @BeforeAll
  static void startBoth(@TempDir Path directory) throws IOException {
    assumeTrue(Files.isDirectory(RELEASE), "acceptance/upgrade/run 0.7.0 builds " + RELEASE);
    old = new Deployment(Deployment.otherProduct(), directory.resolve("old"), true);
    tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), true);
    old.startSet(1);
    tapdb.startSet(1);
    in = new Move(old.uri(), tapdb.uri());
    back = new Move(tapdb.uri(), old.uri());
  }

  @BeforeEach
  void beginWithExpiringCollections() {
    old.clear();
    tapdb.clear();
    Expiring.create(old);
  }

  @Test
  void aCopyThatItBeganIsFinished() throws IOException, InterruptedException {
    old.fill(Seeds.random());
    try (ToolProcess run = released(in, "run", "--max-rate=0.5")) {
      Move.awaitEvent(run, "progress");
    }
    old.run("{insert: 'visits', documents: [{_id: 2}]}");

    in.run("finish", 0);

    Contents.assertEqual(old, tapdb);
  }

  @Test
  void itsWayBackIsFinished() throws IOException, InterruptedException {
    releasedWayBack().close();
    tapdb.run("{insert: 'items', documents: [{_id: 2}]}");
    try (ToolProcess restart = back.start("run", "--restart")) {
      Move.awaitExit(restart, 1);
      assertThat(restart.lines().getLast()).contains("would drop the data of the old cluster");
    }

    back.run("finish", 0);

    Contents.assertEqual(tapdb, old);
    assertThat(Expiring.ages(old)).isEqualTo(Expiring.AGES);
  }

  @Test
  void aTakeoverStopsItAndNamesTheAgesThatItDidNotStore() throws IOException, InterruptedException {
    try (ToolProcess reverse = releasedWayBack()) {
      assertThat(takeOver(1)).contains("shop.visits: the index at", "shop.events", "shop.heat");
      Move.awaitExit(reverse, 1);
    }
  }

  @Test
  void theAgesAreStoredOnceThisVersionHasRun() throws IOException, InterruptedException {
    releasedWayBack().close();
    try (ToolProcess run = back.start("run")) {
      Move.awaitFollowing(run);
    }

    takeOver(0);

    assertThat(Expiring.ages(old)).isEqualTo(Expiring.AGES);
  }

  private static String takeOver(int exitCode) throws IOException, InterruptedException {
    try (ToolProcess tool = ToolProcess.start("migrate", "takeover", "--at", old.uri())) {
      Move.awaitExit(tool, exitCode);
      return String.join("\n", tool.lines());
    }
  }

  /** Returns the process once it has turned expiry off in the old cluster. */
  private static ToolProcess releasedWayBack() throws IOException {
    try (ToolProcess run = released(in, "run")) {
      Move.awaitFollowing(run);
    }
    ToolProcess reverse = released(in, "finish", "--reverse");
    Move.await(
        reverse,
        "the way back",
        () -> Expiring.ages(old).stream().noneMatch(Expiring.AGES::contains));
    return reverse;
  }

  private static ToolProcess released(Move move, String... words) throws IOException {
    List<String> line = new ArrayList<>(List.of(RELEASE.resolve("tapdb").toString(), "migrate"));
    line.addAll(List.of(words));
    line.addAll(List.of("--from", move.from(), "--to", move.to(), "--json"));
    ProcessBuilder command = new ProcessBuilder(line);
    command.environment().remove("TAPDB_CLASS_PATH");
    return ToolProcess.of(command);
  }
}
