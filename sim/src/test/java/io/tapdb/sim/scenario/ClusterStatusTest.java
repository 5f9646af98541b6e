// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.fails;
import static io.tapdb.sim.scenario.Clusters.fill;
import static io.tapdb.sim.scenario.Clusters.list;
import static io.tapdb.sim.scenario.Clusters.number;
import static io.tapdb.sim.scenario.Clusters.role;
import static io.tapdb.sim.scenario.Clusters.status;
import static io.tapdb.sim.scenario.Clusters.turn;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the status and the report say about a link between clusters that does not run. */
class ClusterStatusTest {
  private final Clusters clusters = new Clusters(1, 1);
  private final TestSet a = clusters.origin;
  private final TestSet b = clusters.replica;

  @BeforeEach
  void follow() {
    fill(a, "sales.c", 1, 3);
    turn(a, "sales", true);
    clusters.awaitState(b, "ENABLED");
    clusters.await(() -> role(b, "sales").equals("followed"));
    clusters.awaitEqual("sales");
  }

  @AfterEach
  void close() {
    clusters.close();
  }

  private Doc link() {
    return list(b.ok("admin", "{replicationReport: 1}"), "links").getFirst();
  }

  @Test
  void theLagCountsWhatWaitsAndNothingElse() {
    b.ok("admin", "{stopClusterReplication: 1}");
    fill(a, "private.c", 1, 9);
    clusters.advance(40_000);
    assertThat(number(link(), "lag")).isZero();
    assertThat(number(link(), "lagSeconds")).isZero();

    fill(a, "sales.c", 4, 5);
    clusters.advance(20_000);
    a.ok("sales", "{delete: 'c', deletes: [{q: {_id: 1}, limit: 1}]}");
    clusters.advance(5000);
    assertThat(number(link(), "lag")).isEqualTo(3);
    assertThat(number(link(), "lagSeconds")).as("not since the stop").isBetween(19L, 50L);

    fill(a, "sales.c", 6, 4000);
    clusters.advance(20_000);
    assertThat(number(link(), "lag")).as("the count ends").isBetween(1000L, 2000L);

    b.ok("admin", "{startClusterReplication: 1}");
    clusters.awaitEqual("sales");
    assertThat(number(link(), "lag")).isZero();
  }

  @Test
  void aDatabaseThatCannotBeFollowedIsNamedAndTakesNoTaskNumber() {
    fill(b, "stock.own", 1, 1);
    fill(a, "stock.c", 1, 1);
    turn(a, "stock", true);
    clusters.awaitState(b, "STOPPED");
    fill(a, "sales.c", 4, 4);
    clusters.advance(5000);

    Doc failed = list(status(b), "tasks").getFirst();
    assertThat(failed.get("state").string()).isEqualTo("FAILED");
    assertThat(failed.get("taskId")).hasToString("null");
    assertThat(failed.get("operationType").string()).isEqualTo("FOLLOW_DATABASE");
    assertThat(failed.get("dbName").string()).isEqualTo("stock");
    assertThat(failed.get("details").string())
        .contains("setDatabaseForClusterReplication(\"stock\", false)");
    assertThat(number(link(), "lag")).isEqualTo(1);
    assertThat(b.ok("admin", "{replSetHealth: 1}").toString())
        .contains("startClusterReplication lets it go on");
  }

  @Test
  void bothSidesUseNamesThatOperatorsKnow() {
    assertThat(fails(b, "sales", 371, "{insert: 'c', documents: [{}]}"))
        .contains("setDatabaseForClusterReplication(\"sales\", false)");
    assertThat(list(status(a), "replicas").getFirst().get("label").string())
        .isEqualTo(b.name() + "/" + b.primary().host());
  }
}
