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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Goal: what {@code tapdb migrate} of a release has begun can be ended by this version. The
 * releases are the builds that {@code acceptance/upgrade/run} leaves; one that is missing is
 * skipped.
 */
@Tag("release")
class ReleasedMovesTest {
  private static final String RELEASE_0_7_0 = "a20ae198";
  private static final String RELEASE_0_8_0 = "712ec6ed";
  private static final String RELEASE_0_9_0 = "1855e22e";

  @AutoClose private Deployment old;
  @AutoClose private Deployment tapdb;
  private Move in;
  private Move back;

  @BeforeEach
  void startBoth(@TempDir Path directory) throws IOException {
    old = new Deployment(Deployment.otherProduct(), directory.resolve("old"), true);
    tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), true);
    old.startSet(1);
    tapdb.startSet(1);
    in = new Move(old.uri(), tapdb.uri());
    back = new Move(tapdb.uri(), old.uri());
    Expiring.create(old);
  }

  @ParameterizedTest
  @ValueSource(strings = {RELEASE_0_7_0, RELEASE_0_8_0, RELEASE_0_9_0})
  void aCopyThatItBeganIsFinished(String commit) throws IOException, InterruptedException {
    old.fill(Seeds.random());
    try (ToolProcess run = released(commit, in, "run", "--max-rate=0.5")) {
      Move.awaitEvent(run, "progress");
    }
    old.run("{insert: 'visits', documents: [{_id: 2}]}");

    in.run("finish", 0);

    Contents.assertEqual(old, tapdb);
  }

  @ParameterizedTest
  @ValueSource(strings = {RELEASE_0_7_0, RELEASE_0_8_0, RELEASE_0_9_0})
  void itsWayBackIsFinished(String commit) throws IOException, InterruptedException {
    releasedWayBack(commit).close();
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
    try (ToolProcess reverse = releasedWayBack(RELEASE_0_7_0)) {
      assertThat(takeOver(1)).contains("shop.visits: the index at", "shop.events", "shop.heat");
      Move.awaitExit(reverse, 1);
    }
  }

  @Test
  void theAgesAreStoredOnceThisVersionHasRun() throws IOException, InterruptedException {
    releasedWayBack(RELEASE_0_7_0).close();
    try (ToolProcess run = back.start("run")) {
      Move.awaitFollowing(run);
    }

    takeOver(0);

    assertThat(Expiring.ages(old)).isEqualTo(Expiring.AGES);
  }

  @ParameterizedTest
  @ValueSource(strings = {RELEASE_0_8_0, RELEASE_0_9_0})
  void aTakeoverRestoresTheAgesThatItStored(String commit)
      throws IOException, InterruptedException {
    try (ToolProcess reverse = releasedWayBack(commit)) {
      takeOver(0);
      Move.awaitExit(reverse, 1);
    }

    assertThat(Expiring.ages(old)).isEqualTo(Expiring.AGES);
  }

  private String takeOver(int exitCode) throws IOException, InterruptedException {
    try (ToolProcess tool = ToolProcess.start("migrate", "takeover", "--at", old.uri())) {
      Move.awaitExit(tool, exitCode);
      return String.join("\n", tool.lines());
    }
  }

  /** Returns the process once it has turned expiry off in the old cluster. */
  private ToolProcess releasedWayBack(String commit) throws IOException {
    try (ToolProcess run = released(commit, in, "run")) {
      Move.awaitFollowing(run);
    }
    ToolProcess reverse = released(commit, in, "finish", "--reverse");
    Move.await(
        reverse,
        "the way back",
        () -> Expiring.ages(old).stream().noneMatch(Expiring.AGES::contains));
    return reverse;
  }

  private static ToolProcess released(String commit, Move move, String... words)
      throws IOException {
    Path release = Path.of(System.getProperty("tapdb.root"), "target", "release-" + commit);
    assumeTrue(Files.isDirectory(release), "acceptance/upgrade/run builds " + release);
    List<String> line = new ArrayList<>(List.of(release.resolve("tapdb").toString(), "migrate"));
    line.addAll(List.of(words));
    line.addAll(List.of("--from", move.from(), "--to", move.to(), "--json"));
    ProcessBuilder command = new ProcessBuilder(line);
    command.environment().remove("TAPDB_CLASS_PATH");
    return ToolProcess.of(command);
  }
}
