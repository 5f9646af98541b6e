// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.ORIGIN;
import static io.tapdb.sim.scenario.Clusters.REPLICAS;
import static io.tapdb.sim.scenario.Clusters.column;
import static io.tapdb.sim.scenario.Clusters.fill;
import static io.tapdb.sim.scenario.Clusters.list;
import static io.tapdb.sim.scenario.Clusters.status;
import static io.tapdb.sim.scenario.Clusters.turn;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the two sides of a takeover report, and which direction they call obsolete. */
class TakeoverHealthTest {
  private static final String TAKE_OVER = "{setClusterReplication: 1, enabled: false}";

  private final Clusters clusters = new Clusters(3, 1);
  private final TestSet a = clusters.origin;
  private final TestSet b = clusters.replica;

  @BeforeEach
  void replicate() {
    fill(a, "db.c", 1, 3);
    fill(a, "two.c", 1, 3);
    turn(a, "db", true);
    turn(a, "two", true);
    clusters.awaitEqual("db", "two");
  }

  @AfterEach
  void close() {
    clusters.close();
  }

  private static List<Doc> warnings(TestMember member) {
    return list(member.ok("admin", "{replSetHealth: 1}"), "warnings").stream()
        .filter(each -> !each.get("problem").string().equals("accessControlOff"))
        .toList();
  }

  private static List<String> warnings(TestSet set) {
    return column(warnings(set.primary()), "problem");
  }

  private static boolean hasObsoleteLink(TestSet set) {
    return list(set.ok("admin", "{replicationReport: 1}"), "links").getFirst().has("obsolete");
  }

  private static boolean hasObsoleteReplica(TestSet set) {
    return list(status(set), "replicas").getFirst().has("obsolete");
  }

  @Test
  void eachStepAfterATakeoverThatLosesTwoWritesIsReported() {
    b.ok("admin", "{stopClusterReplication: 1}");
    fill(a, "db.c", 10, 11);
    assertThat(warnings(a)).isEmpty();
    assertThat(warnings(b)).isEmpty();
    assertThat(hasObsoleteLink(b) || hasObsoleteReplica(a)).as("it is only paused").isFalse();

    b.ok("admin", TAKE_OVER);
    assertThat(warnings(b)).containsExactly("takeoverUnfinished");
    clusters.await(() -> warnings(a).equals(List.of("originSuperseded")));
    assertThat(hasObsoleteLink(b) && hasObsoleteReplica(a)).isTrue();

    String remedy = warnings(b.primary()).getFirst().get("command").string();
    b.ok("admin", remedy.substring(remedy.indexOf('{'), remedy.indexOf('}') + 1));
    turn(b, "db", true);
    turn(b, "two", true);
    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, a, "db", "two");
    clusters.await(() -> warnings(b).equals(List.of("replicaWritesLost")));
    assertThat(hasObsoleteReplica(a)).isTrue();
    assertThat(hasObsoleteLink(a) || hasObsoleteReplica(b)).as("the new direction").isFalse();

    TestMember holder = a.primary();
    holder.ok("admin", "{replSetStepDown: 60}");
    clusters.advance(15_000);
    assertThat(a.primary()).isNotSameAs(holder);
    for (TestMember each : a.members()) {
      assertThat(warnings(each))
          .singleElement()
          .satisfies(
              lost -> {
                assertThat(lost.get("text").string())
                    .contains(holder.host() + " has saved 2 documents of db.c");
                assertThat(lost.get("command").string()).startsWith("tapdb rollback list");
              });
    }
  }

  @Test
  void aTakeoverWithoutLossLeavesNoWarningOnceItIsReversed() {
    b.ok("admin", TAKE_OVER);
    b.setParameter(REPLICAS, "1");
    b.setParameter(ORIGIN, "''");
    turn(b, "db", true);
    turn(b, "two", true);
    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, a, "db", "two");
    clusters.advance(30_000);

    assertThat(warnings(a)).isEmpty();
    assertThat(warnings(b)).isEmpty();
  }

  @Test
  void aFormerSuccessorThatCannotReachItsNewOriginIsNotToldToLeaveIt() {
    b.ok("admin", TAKE_OVER);
    b.setParameter(REPLICAS, "1");
    b.setParameter(ORIGIN, "''");
    turn(b, "db", true);
    turn(b, "two", true);
    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, a, "db", "two");

    a.ok("admin", TAKE_OVER);
    a.setParameter(ORIGIN, "''");
    a.setParameter(REPLICAS, "0");
    b.setParameter(ORIGIN, "'" + a.uri() + "'");
    clusters.advance(30_000);

    assertThat(warnings(b)).doesNotContain("takeoverUnfinished");
    assertThat(hasObsoleteLink(b)).isFalse();
  }

  @Test
  void aLinkThatStillFollowsADatabaseIsNotObsolete() {
    turn(b, "db", false);
    clusters.await(() -> warnings(a).equals(List.of("originSuperseded")));
    assertThat(warnings(b)).isEmpty();
    assertThat(hasObsoleteLink(b) || hasObsoleteReplica(a)).isFalse();

    b.ok("admin", "{setClusterReplication: 'db', enabled: true, follow: true}");
    clusters.await(() -> warnings(a).isEmpty());
  }

  @Test
  void nobodyIsToldToStartALinkThatStoppedBeforeTheTakeover() {
    long next = Clusters.number(status(b), "lastFinishedTaskId") + 1;
    b.ok(
        "admin",
        "{configureFailPoint: 'failReplicationTask', mode: 'alwaysOn', data: {task: "
            + next
            + "}}");
    fill(a, "db.c", 10, 11);
    clusters.awaitState(b, "STOPPED");
    assertThat(stoppedLink().get("command").string()).contains("startClusterReplication");

    b.ok("admin", TAKE_OVER);
    assertThat(stoppedLink().toString())
        .contains("linkStopped")
        .doesNotContain("startClusterReplication");
  }

  private Doc stoppedLink() {
    return list(b.ok("admin", "{replSetHealth: 1}"), "problems").getFirst();
  }
}
