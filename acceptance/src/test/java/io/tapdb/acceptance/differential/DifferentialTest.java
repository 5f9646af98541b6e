// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: TapDB answers as MongoDB does, apart from the documented differences. Method: both run as
 * sets of one member and get the same generated scripts. The environment variable {@code
 * TAPDB_MONGOD} names MongoDB's program; without it the test is skipped.
 */
class DifferentialTest {
  private static final int SEEDS = 1000;
  private static final int EXTRA_SEEDS = 12;

  @TempDir private Path directory;

  /** Always the same seeds, or fewer on a slow machine. */
  @Test
  @Tag("full")
  void twoMinutesOfScriptsGetTheSameAnswers() throws IOException {
    run(1, Duration.ofMinutes(2), Long.getLong("seeds", Long.getLong("seed") == null ? SEEDS : 1));
  }

  @Test
  @Tag("soak")
  void anHourOfScriptsGetsTheSameAnswers() throws IOException {
    run(SEEDS + 1, Soak.searchTime(), Long.MAX_VALUE);
  }

  private void run(long firstSeed, Duration length, long maxSeeds) throws IOException {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    try (ServerSet mongod = Servers.mongod(directory);
        ServerSet node = Servers.node(directory);
        Player onMongod = new Player(mongod.process(0).port());
        Player onNode = new Player(node.process(0).port())) {
      Search search = new Search(new Comparison(onMongod, onNode));
      boolean keepsGoing = Boolean.getBoolean("keepGoing");
      long first = Long.getLong("seed", firstSeed);
      long seed = first;
      long end = System.nanoTime() + length.toNanos();
      do {
        if (System.getProperty("rule") == null && (seed - 1) % SEEDS < EXTRA_SEEDS) {
          search.compare("SERIES", seed);
          search.compare("AROUND", seed);
          search.compare("JAVASCRIPT", seed);
        }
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
}
