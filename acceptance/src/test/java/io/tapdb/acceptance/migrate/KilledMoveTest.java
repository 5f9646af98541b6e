// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Eventually;
import io.tapdb.testkit.Seeds;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a kill of the tool or of either primary costs a move nothing but time. Method: a seed is
 * one move under writing clients, in a direction of its choice, with kills at random moments of the
 * copy, of following and of {@code finish}. It repeats the victims, but not the exact moments.
 */
class KilledMoveTest {
  private static final String SLOWLY = "--max-rate=0.5";

  @TempDir private Path directory;

  private enum Victim {
    TOOL,
    ORIGIN,
    TARGET
  }

  @Test
  @Tag("release")
  void threeKillsLoseAndRepeatNothing() throws IOException {
    moves(1, 1, 1);
  }

  @Test
  @Tag("soak")
  void fiftyKillsWithFailoversLoseAndRepeatNothing() throws IOException {
    moves(Soak.scale(10, 2), 3, 2);
  }

  private void moves(int seeds, int members, int killsInPhase) throws IOException {
    try (Deployment other =
            new Deployment(Deployment.otherProduct(), directory.resolve("old"), false);
        Deployment tapdb = new Deployment(Product.TAPDB, directory.resolve("new"), false)) {
      other.startSet(members);
      tapdb.startSet(members);
      if (members > 1) {
        electQuickly(other);
      }
      Seeds.forEach(
          seeds,
          random -> {
            boolean isWayBack = random.nextInt(3) == 0;
            System.out.println(isWayBack ? "a move from TapDB" : "a move to TapDB");
            try (Round round =
                isWayBack ? new Round(tapdb, other, random) : new Round(other, tapdb, random)) {
              round.play(killsInPhase);
            }
          });
    }
  }

  private static void electQuickly(Deployment deployment) {
    Eventually.until(
        () -> !deployment.run("{replSetGetStatus: 1, $db: 'admin'}").toJson().contains("STARTUP"));
    BsonDocument config =
        deployment.run("{replSetGetConfig: 1, $db: 'admin'}").getDocument("config");
    config
        .getDocument("settings")
        .putAll(BsonDocument.parse("{electionTimeoutMillis: 4000, heartbeatIntervalMillis: 1000}"));
    config.put("version", new BsonInt32(config.getNumber("version").intValue() + 1));
    deployment.run("{replSetReconfig: " + config.toJson() + ", $db: 'admin'}");
  }

  /** One move, with the process that works on it at the moment. */
  private static final class Round implements AutoCloseable {
    private final Deployment origin;
    private final Deployment target;
    private final RandomGenerator random;
    private final Move move;
    private final List<Victim> victims = new ArrayList<>();
    private ToolProcess tool;

    Round(Deployment origin, Deployment target, RandomGenerator random) throws IOException {
      this.origin = origin;
      this.target = target;
      this.random = random;
      origin.clear();
      target.clear();
      origin.fill(random);
      move = new Move(origin.uri(), target.uri());
      tool = move.start("run", SLOWLY);
    }

    void play(int killsInPhase) throws IOException, InterruptedException {
      try (Clients clients = new Clients(origin, origin.traits(), random)) {
        for (int i = 0; i < killsInPhase; i++) {
          killWithin(clients, 2500, "run", SLOWLY);
        }
        Move.awaitFollowing(tool);
        try (Auditor auditor = new Auditor(target)) {
          for (int i = 0; i < killsInPhase; i++) {
            killWithin(clients, 1500, "run");
            auditor.awaitTransfersOf(origin, tool);
          }
        }
        if (!origin.traits().contains("6")) {
          clients.stop();
        }
        tool.close();
        tool = move.start("finish");
        killWithin(clients, 2000, "finish");
        Move.awaitExit(tool, 0);
      }
      Contents.assertEqual(origin, target);
    }

    /**
     * Kills the next victim once the tool works, and starts it again; the tool with this command.
     */
    private void killWithin(Clients clients, int millis, String command, String... options)
        throws IOException {
      if (victims.isEmpty()) {
        victims.addAll(List.of(Victim.values()));
      }
      Victim victim = victims.remove(random.nextInt(victims.size()));
      Move.awaitEvent(tool, "progress");
      clients.hurry();
      Delays.inject(Duration.ofMillis(random.nextInt(millis)));
      System.out.println(
          "  kill "
              + victim
              + " in "
              + command
              + ", "
              + Move.events(tool, "progress").getLast().get("phase"));
      if (victim == Victim.TOOL) {
        if (tool.isAlive()) {
          tool.close();
          tool = move.start(command, options);
        }
      } else {
        ServerSet set = (victim == Victim.ORIGIN ? origin : target).set();
        int primary = set.primary();
        set.process(primary).kill();
        set.restart(primary);
        set.primary();
      }
    }

    @Override
    public void close() {
      tool.close();
    }
  }
}
