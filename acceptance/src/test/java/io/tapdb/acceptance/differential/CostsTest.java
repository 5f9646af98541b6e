// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: hardly any request examines much more than on MongoDB, and no plan sticks or changes an
 * answer. Method: both hold the same large collections, get the same generated requests, and their
 * profilers are compared. Without {@code TAPDB_MONGOD} the test is skipped.
 */
class CostsTest {
  private static final int SEEDS = 3;

  /** An hour, at six seconds for each. */
  private static final int SEEDS_OF_SOAK = 600;

  private static final int SHAPES = Integer.getInteger("shapes", 200);

  @TempDir private Path directory;

  /** What is done with both servers. */
  private interface Trial {
    void run(CostComparison comparison, ProfiledServer node);
  }

  /** Always the same seeds, so only MongoDB's choices are left to chance. */
  @Test
  @Tag("release")
  void aFewWorkloadsCostNoMore() throws IOException {
    long seeds = Long.getLong("seeds", Long.getLong("seed") == null ? SEEDS : 1);
    withServers(
        (comparison, node) -> {
          findsPlantedFaults(comparison, node);
          search(
              comparison,
              seeds,
              requests -> Math.ceilDiv(requests, ExcessRate.REQUESTS_PER_EXCESS));
        });
  }

  @Test
  @Tag("soak")
  void anHourOfWorkloadsCostsNoMore() throws IOException {
    long seeds = Long.getLong("seeds", Soak.scale(SEEDS_OF_SOAK, 30));
    withServers((comparison, node) -> search(comparison, seeds, ExcessRate::allowedAmong));
  }

  /**
   * Compares a number of seeds, however long that takes.
   *
   * @param limit gives the most excesses for a number of requests
   */
  private static void search(CostComparison comparison, long seeds, LongUnaryOperator limit) {
    CostSearch search =
        new CostSearch(comparison, Integer.getInteger("examples", 2), System.out::println);
    boolean keepsGoing = Boolean.getBoolean("keepGoing");
    long first = Long.getLong("seed", 1);
    long seed = first;
    do {
      search.compare(seed++, System.getProperty("rule", "REQUEST"), SHAPES);
      System.out.printf(
          "after seed %d: %d of %d requests differ%n",
          seed - 1, search.excesses(), search.requests());
    } while (seed - first < seeds && (keepsGoing || !search.hasWrongAnswer()));
    long allowed = limit.applyAsLong(search.requests());
    String report =
        "seeds %d to %d, in which %d may cost too much: %s"
            .formatted(first, seed - 1, allowed, search.report());
    if (search.hasWrongAnswer() || search.hasStickingPlan() || search.excesses() > allowed) {
      throw new AssertionError(report);
    }
    System.out.println(report);
  }

  /** A needless scan, and a bound that leaves out its own value. */
  private static void findsPlantedFaults(CostComparison comparison, ProfiledServer node) {
    List<String> examples = new ArrayList<>();
    node.plant(request -> new Query(request).scanning());
    CostSearch search = new CostSearch(comparison, 1, examples::add);
    search.compare(1, "PLAIN_RANGE", 1);
    assertThat(examples)
        .singleElement()
        .asString()
        .contains("documents of find: COLLSCAN against IXSCAN", "indexes: []")
        .doesNotContain("projection");
    node.plant(request -> BsonDocument.parse(request.toJson().replace("$gte", "$gt")));
    BsonDocument range = BsonDocument.parse("{find: 'orders', filter: {_id: {$gte: 5, $lt: 9}}}");
    assertThat(comparison.judge(range, true).name()).startsWith("answer of find: not a scan's");
    assertThat(comparison.judge(range, false).name()).startsWith("answer of find: not MongoDB's");
    node.plant(request -> request);
  }

  private void withServers(Trial trial) throws IOException {
    assumeTrue(MongoDb.installed().isPresent(), MongoDb.MISSING);
    try (ServerSet mongod = Servers.mongod(directory);
        ServerSet node = Servers.node(directory);
        ProfiledServer onMongod = new ProfiledServer(mongod.process(0).port());
        ProfiledServer onNode = new ProfiledServer(node.process(0).port())) {
      trial.run(new CostComparison(onMongod, onNode), onNode);
    }
  }
}
