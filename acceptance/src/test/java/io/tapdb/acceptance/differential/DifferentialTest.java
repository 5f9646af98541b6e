// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.perf.node.ChildProcess;
import io.tapdb.perf.node.NodeUnderTest;
import io.tapdb.perf.set.Ports;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: TapDB answers as MongoDB does, apart from the documented differences. Method: both run as
 * sets of one member and get the same generated scripts. The environment variable {@code
 * TAPDB_MONGOD} names MongoDB's program; without it the test is skipped.
 */
class DifferentialTest {
  private static final String MONGOD = System.getenv("TAPDB_MONGOD");
  private static final int SEEDS = 1000;

  @TempDir private Path directory;

  /** Always the same seeds, or fewer on a slow machine. */
  @Test
  @Tag("full")
  void twoMinutesOfScriptsGetTheSameAnswers() throws IOException {
    run(Duration.ofMinutes(2), Long.getLong("seeds", Long.getLong("seed") == null ? SEEDS : 1));
  }

  @Test
  @Tag("soak")
  void anHourOfScriptsGetsTheSameAnswers() throws IOException {
    run(Duration.ofMinutes(Long.getLong("minutes", 60)), Long.MAX_VALUE);
  }

  private void run(Duration length, long maxSeeds) throws IOException {
    assumeTrue(MONGOD != null, "not run, because TAPDB_MONGOD names no mongod");
    try (ChildProcess mongod = startMongod();
        ChildProcess node = NodeUnderTest.process(options("tapdb"));
        Player onMongod = initiate(mongod);
        Player onNode = initiate(node)) {
      Search search = new Search(new Comparison(onMongod, onNode));
      boolean keepsGoing = Boolean.getBoolean("keepGoing");
      long first = Long.getLong("seed", 1);
      long seed = first;
      long end = System.nanoTime() + length.toNanos();
      do {
        search.compare(System.getProperty("rule", "SCRIPT"), seed++);
      } while (seed - first < maxSeeds
          && System.nanoTime() < end
          && (keepsGoing || !search.hasFound()));
      String report = "seeds " + first + " to " + (seed - 1) + ": " + search.report();
      if (search.hasFound()) {
        throw new AssertionError(report);
      }
      System.out.print(report);
    }
  }

  private ChildProcess startMongod() throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                MONGOD,
                "--nounixsocket",
                "--wiredTigerCacheSizeGB=0.5",
                // for the fail point that turns the optimizer off
                "--setParameter=enableTestCommands=1",
                // or the files of dropped collections stay open for minutes
                "--setParameter=minSnapshotHistoryWindowInSeconds=1",
                "--syncdelay=5",
                // or transactions fail on a busy machine
                "--setParameter=maxTransactionLockRequestTimeoutMillis=10000"));
    command.addAll(options("mongod"));
    // with the quotes of its JSON log, so that it is not taken for a node and validated
    return ChildProcess.start(command, Map.of(), "\"Waiting for connections\"");
  }

  private List<String> options(String name) throws IOException {
    return List.of(
        "--dbpath=" + Files.createDirectory(directory.resolve(name)),
        "--bind_ip=127.0.0.1",
        "--port=" + Ports.next(),
        "--replSet=rs0",
        "--oplogSize=200");
  }

  private static Player initiate(ChildProcess server) throws IOException {
    Player player = new Player(server.port());
    String member = "{_id: 0, host: '127.0.0.1:" + server.port() + "'}";
    player.require("{replSetInitiate: {_id: 'rs0', members: [" + member + "]}, $db: 'admin'}");
    Eventually.until(() -> player.require("{hello: 1}").getBoolean("isWritablePrimary").getValue());
    return player;
  }
}
