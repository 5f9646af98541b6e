// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.ORIGIN;
import static io.tapdb.sim.scenario.Clusters.REPLICAS;
import static io.tapdb.sim.scenario.Clusters.column;
import static io.tapdb.sim.scenario.Clusters.content;
import static io.tapdb.sim.scenario.Clusters.count;
import static io.tapdb.sim.scenario.Clusters.fails;
import static io.tapdb.sim.scenario.Clusters.fill;
import static io.tapdb.sim.scenario.Clusters.list;
import static io.tapdb.sim.scenario.Clusters.number;
import static io.tapdb.sim.scenario.Clusters.role;
import static io.tapdb.sim.scenario.Clusters.status;
import static io.tapdb.sim.scenario.Clusters.turn;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Parameters, commands, tasks and states of the replication between clusters. */
class ClusterReplicationTest {
  private final Clusters clusters = new Clusters(1, 1);
  private final TestSet a = clusters.origin;
  private final TestSet b = clusters.replica;

  @AfterEach
  void close() {
    clusters.close();
  }

  private void follow(String database) {
    turn(a, database, true);
    clusters.awaitState(b, "ENABLED");
    clusters.await(() -> role(b, database).equals("followed"));
  }

  @Test
  void everyCommandNamesTheParameterThatIsMissing() {
    TestSet plain = clusters.add(1, Map.of("undoInNewSets", "false"));
    for (String command :
        List.of(
            "setClusterReplication: 'db', enabled: true",
            "setClusterReplication: 1, enabled: false",
            "clusterReplicationStatus: 1",
            "startClusterReplication: 1",
            "stopReplication: 1",
            "skipClusterReplicationTask: 938")) {
      assertThat(fails(plain, "admin", 76, "{" + command + "}"))
          .contains("Replication is not enabled", REPLICAS, ORIGIN);
    }
    assertThat(plain.primary().markedLevel()).isLessThan(4);
    assertThat(fails(a, "admin", 76, "{clusterReplicationStatus: 'replica'}")).contains(ORIGIN);
    assertThat(fails(b, "admin", 76, "{setClusterReplication: 'db', enabled: true}"))
        .contains(REPLICAS);
  }

  @Test
  void replicasLogNoCopyBeforeThereWasOne() {
    clusters.awaitState(b, "ENABLED");
    clusters.await(() -> b.primary().messages().contains("This member runs a link"));
    follow("empty");
    assertThat(b.primary().messages()).noneMatch(line -> line.contains("finished its copy"));
  }

  @Test
  void requestsThatMakeNoSenseAreRefused() {
    fails(a, "admin", 20, "{skipClusterReplicationTask: 1}");
    fails(a, "admin", 20, "{startReplication: 1, compare: true}");
    fails(a, "admin", 20, "{setClusterReplication: 1, enabled: false}");
    fails(a, "admin", 72, "{setClusterReplication: 1, enabled: true}");
    fails(a, "admin", 73, "{setClusterReplication: 'admin', enabled: true}");
    fails(a, "admin", 73, "{setClusterReplication: 'a.b', enabled: true}");
    fails(a, "admin", 40414, "{setClusterReplication: 'db'}");
    fails(a, "admin", 2, "{clusterReplicationStatus: 'master'}");
    fails(a, "admin", 2, "{setParameter: 1, clusterReplicationMode: 'both'}");
    fails(a, "admin", 2, "{setParameter: 1, " + ORIGIN + ": 'mongodb://x:1'}");
    assertThat(fails(a, "admin", 2, "{setParameter: 1, " + ORIGIN + ": 'tapdb://me:secret@x:1'}"))
        .doesNotContain("secret");
  }

  @Test
  void parametersThatAreNotNeededSayWhyOnce() {
    a.setParameter("clusterReplicationWorkDir", "'/data'");
    a.setParameter("clusterReplicationWorkDir", "'/other'");
    a.setParameter("clusterReplicationSyncPersistence", "false");
    assertThat(a.primary().messages())
        .filteredOn("A parameter is accepted but not needed"::equals)
        .hasSize(2);
  }

  @Test
  void onlyDatabasesThatAreTurnedOnTravel() {
    fill(a, "on.c", 1, 2500);
    fill(a, "off.c", 1, 3);
    assertThat(a.ok("on", "{dbStats: 1}").get("clusterReplicationEnabled").bool()).isFalse();
    follow("on");
    clusters.awaitEqual("on");
    assertThat(a.ok("on", "{dbStats: 1}").get("clusterReplicationEnabled").bool()).isTrue();
    assertThat(column(list(status(a), "databases"), "role")).containsExactly("own", "carried");
    assertThat(count(b, "on", "c")).isEqualTo(2500);
    assertThat(count(b, "off", "c")).isZero();
  }

  @Test
  void indexesArriveWithTheOptionsThatHaveNoEffect() {
    String create =
        "{createIndexes: 'c', indexes: [{key: {%s: 1}, background: true, sparse: false}]}";
    fill(a, "db.c", 1, 3);
    a.ok("db", create.formatted("copied"));
    follow("db");
    clusters.awaitEqual("db");
    a.ok("db", create.formatted("followed"));
    clusters.awaitEqual("db");
    assertThat(b.ok("db", "{listIndexes: 'c'}").toString().replace("\"", ""))
        .contains("copied_1, background: true, sparse: false", "followed_1, background: true");
  }

  @Test
  void aDatabaseThatIsTurnedOffStaysReadOnlyAndCatchesUpLater() {
    follow("db");
    fill(a, "db.c", 1, 10);
    turn(a, "db", false);
    a.ok("db", "{delete: 'c', deletes: [{q: {_id: {$lt: 4}}, limit: 0}]}");
    fill(a, "db.d", 1, 5);
    clusters.await(() -> role(b, "db").equals("held"));
    clusters.advance(3000);
    assertThat(count(b, "db", "c")).isEqualTo(10);
    fails(b, "db", 371, "{insert: 'c', documents: [{}]}");
    follow("db");
    clusters.awaitEqual("db");
    assertThat(b.primary().rolledBack()).isEmpty();
  }

  @Test
  void bothSidesListTheTasks() {
    follow("testDB");
    a.ok("testDB", "{create: 'testTB'}");
    clusters.awaitEqual("testDB");
    fill(a, "testDB.testTB", 1, 2420);
    clusters.awaitEqual("testDB");
    clusters.advance(40_000);

    Doc status = status(b);
    List<Doc> tasks = list(status, "tasks").reversed();
    List<Doc> ofTable =
        tasks.stream().filter(task -> task.get("tableName").string().equals("testTB")).toList();
    assertThat(column(ofTable, "operationType"))
        .startsWith("CREATE")
        .containsOnly("CREATE", "INSERT");
    assertThat(ofTable.stream().mapToLong(task -> number(task, "operations")).sum())
        .isEqualTo(2421);
    assertThat(column(tasks, "state")).containsOnly("FINISHED");
    assertThat(number(tasks.getLast(), "taskId")).isEqualTo(tasks.size());
    assertThat(number(status.get("metrics").doc(), "finishedTasks")).isEqualTo(tasks.size());
    Doc recent = b.ok("admin", "{clusterReplicationStatus: 1, seconds: 30}").get("metrics").doc();
    assertThat(number(recent, "finishedTasks")).isZero();

    Doc replica = list(status(a), "replicas").getFirst();
    assertThat(number(replica, "lastFinishedTaskId")).isEqualTo(tasks.size());
    assertThat(list(replica, "tasks").toString()).isEqualTo(tasks.reversed().toString());
  }

  @Test
  void nothingIsLeftOutWhicheverSideStops() {
    follow("db");
    int next = 1;
    for (TestSet side : List.of(b, a)) {
      side.ok("admin", "{stopClusterReplication: 1}");
      assertThat(status(side).get("state").string()).isEqualTo("DISABLED");
      fill(a, "db.c", next, next + 9);
      clusters.advance(90_000);
      assertThat(count(b, "db", "c")).isEqualTo(next - 1);
      Doc waiting = list(list(status(a), "replicas").getFirst(), "tasks").getFirst();
      assertThat(waiting.toString()).contains("WAITING", "INSERT");
      assertThat(number(waiting, "operations")).isEqualTo(10);
      side.ok("admin", "{startClusterReplication: 1}");
      clusters.awaitEqual("db");
      next += 10;
    }
    assertThat(count(b, "db", "c")).isEqualTo(20);
  }

  @Test
  @Tag("full")
  void task938FailsThirtyTimesAndIsSkipped() {
    follow("db");
    b.ok(
        "admin",
        "{configureFailPoint: 'failReplicationTask', mode: 'alwaysOn', data: {task: 938}}");
    int id = 0;
    while (number(b.ok("admin", "{clusterReplicationStatus: 1, tasks: 0}"), "lastFinishedTaskId")
        < 937) {
      id++;
      fill(a, "db.c", id, id);
      clusters.advance(30);
    }
    fill(a, "db.c", id + 1, id + 10);
    fails(b, "admin", 20, "{skipClusterReplicationTask: 938}");
    for (int round = 0; round < 2; round++) {
      b.ok("admin", "{startClusterReplication: 1}");
      clusters.awaitState(b, "STOPPED");
      Doc failed = list(status(b), "tasks").getFirst();
      assertThat(number(failed, "taskId")).isEqualTo(938);
      assertThat(failed.toString()).contains("FAILED", "failReplicationTask");
      assertThat(count(b, "db", "c")).isEqualTo(id);
    }
    assertThat(b.ok("admin", "{replSetHealth: 1}").toString()).contains("linkStopped");
    fails(b, "admin", 4, "{skipClusterReplicationTask: 939}");

    b.ok("admin", "{skipClusterReplicationTask: 938}");
    assertThat(list(status(b), "tasks").getFirst().toString())
        .contains("938", "FINISHED", "skipped");
    b.ok("admin", "{startClusterReplication: 1}");
    long all = count(a, "db", "c");
    clusters.await(() -> count(b, "db", "c") == all - 1);
    assertThat(list(status(b), "skipped")).hasSize(1);

    Doc compared = b.ok("admin", "{startClusterReplication: 1, compare: true}");
    assertThat(number(compared, "differed")).isEqualTo(1);
    assertThat(content(b, "db")).isEqualTo(content(a, "db"));
  }

  @Test
  @Tag("soak")
  void aFullDiskStopsTheReplicaAndLosesNothing() {
    follow("db");
    b.primary().diskIsFull(true);
    fill(a, "db.c", 1, 3000, id -> "pad: '" + "x".repeat(300) + "'");
    clusters.await(
        () -> b.primary().node().links().statuses().getFirst().state().name().equals("STOPPED"));
    b.primary().diskIsFull(false);
    clusters.advance(5000);
    assertThat(list(status(b), "tasks").getFirst().toString()).contains("FAILED", "disk");
    b.ok("admin", "{startClusterReplication: 1}");
    clusters.awaitEqual("db");
  }

  @Test
  void theOriginServesAsManyReplicasAsConfigured() {
    follow("db");
    TestSet c = clusters.addReplica(1);
    for (int id = 1; id <= 10; id++) {
      fill(a, "db.c", id, id);
      clusters.advance(200);
    }
    clusters.advance(90_000);
    assertThat(status(c).get("error").string()).contains(REPLICAS, "402");
    assertThat(status(c).get("state").string()).isEqualTo("ENABLED");
    a.setParameter(REPLICAS, "2");
    clusters.awaitEqual(a, c, "db");

    c.member(0).kill();
    fill(a, "db.c", 11, 20);
    clusters.awaitEqual("db");
    c.member(0).restart();
    clusters.awaitEqual(a, c, "db");

    // the second replica has copied in one task what the first got in several
    clusters.advance(15_000);
    List<Long> last = new ArrayList<>();
    for (TestSet replica : List.of(b, c)) {
      last.add(number(status(replica), "lastFinishedTaskId"));
    }
    assertThat(list(status(b), "tasks").reversed())
        .extracting(task -> number(task, "taskId"))
        .isEqualTo(LongStream.rangeClosed(1, last.getFirst()).boxed().toList());
    assertThat(last.getLast()).isLessThan(last.getFirst());
    assertThat(list(status(a), "replicas"))
        .extracting(replica -> number(replica, "lastFinishedTaskId"))
        .containsExactlyInAnyOrderElementsOf(last);
  }

  @Test
  @Tag("soak")
  void aReplicaThatFellOffTheOplogComparesByItself() {
    follow("db");
    fill(a, "db.c", 1, 3000);
    fill(a, "db.gone", 1, 3);
    clusters.awaitEqual("db");
    b.member(0).kill();
    a.ok("db", "{delete: 'c', deletes: [{q: {_id: {$mod: [500, 0]}}, limit: 0}]}");
    a.ok("db", "{drop: 'gone'}");
    a.ok("db", "{createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n', unique: true}]}");
    String pad = "pad: '" + "x".repeat(100_000) + "'";
    for (int i = 0; i < 250; i++) {
      fill(a, "other.c", i, i, id -> pad);
      clusters.advance(300);
    }
    b.member(0).restart();
    clusters.awaitEqual("db");
    assertThat(b.primary().messages()).anyMatch(line -> line.contains("does not reach back"));
    assertThat(b.primary().rolledBack()).isEmpty();
  }

  @Test
  void usersChangeNothingInAFollowedDatabaseUntilItIsTakenOver() {
    fill(a, "db.c", 1, 3);
    fill(b, "own.c", 1, 3);
    follow("db");
    clusters.awaitEqual("db");
    for (String command :
        List.of(
            "insert: 'c', documents: [{}]",
            "insert: 'new', documents: [{}]",
            "update: 'c', updates: [{q: {}, u: {$set: {n: 0}}}]",
            "delete: 'c', deletes: [{q: {}, limit: 0}]",
            "findAndModify: 'c', remove: true",
            "create: 'v', viewOn: 'c', pipeline: []",
            "createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n'}]",
            "collMod: 'c', validator: {n: 1}",
            "aggregate: 'c', pipeline: [{$out: 'd'}], cursor: {}",
            "drop: 'c'",
            "dropDatabase: 1")) {
      fails(b, "db", 371, "{" + command + "}");
    }
    fails(b, "admin", 371, "{renameCollection: 'db.c', to: 'own.d'}");
    fails(b, "admin", 371, "{renameCollection: 'own.c', to: 'db.d'}");
    fails(b, "admin", 20, "{setClusterReplication: 'db', enabled: true}");

    turn(b, "db", false);
    fill(b, "db.c", 10, 10);
    fill(a, "db.c", 4, 9);
    clusters.advance(3000);
    assertThat(count(b, "db", "c")).isEqualTo(4);
  }

  @Test
  void aDatabaseOfTheReplicaIsNeverOverwritten() {
    fill(b, "db.c", 100, 102);
    fill(a, "db.c", 1, 5);
    fill(a, "other.c", 1, 5);
    turn(a, "db", true);
    turn(a, "other", true);
    clusters.awaitState(b, "STOPPED");
    assertThat(status(b).get("error").string()).contains("db.c", "is not one of the origin");
    fill(b, "db.c", 103, 103);

    turn(b, "db", false);
    b.ok("admin", "{startClusterReplication: 1}");
    clusters.awaitEqual("other");
    assertThat(count(b, "db", "c")).isEqualTo(4);

    b.ok("db", "{dropDatabase: 1}");
    turn(b, "db", true);
    clusters.awaitEqual("db");
  }
}
