// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.fill;
import static io.tapdb.sim.scenario.Clusters.list;
import static io.tapdb.sim.scenario.Clusters.number;
import static io.tapdb.sim.scenario.Clusters.status;
import static io.tapdb.sim.scenario.Clusters.turn;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The replication between clusters under random commands, switches and failures. */
class ClusterFailoversTest {
  private static final List<String> DATABASES = List.of("one", "two", "three");

  @Test
  void eachChangeIsAppliedOnceWhilePrimariesAreKilled() {
    try (Clusters clusters = new Clusters(3, 3)) {
      TestSet a = clusters.origin;
      turn(a, "db", true);
      fill(a, "db.counter", 0, 0);
      for (int round = 0; round < 10; round++) {
        fill(a, "db.c", round * 300, round * 300 + 299);
        String update = "{q: {_id: 0}, u: {$push: {rounds: " + round + "}, $inc: {n: 1}}}, ";
        a.ok(
            "db",
            "{update: 'counter', updates: ["
                + update.repeat(99)
                + update.replace("}}}, ", "}}}")
                + "]}");
        clusters.advance(round % 4);
        TestMember killed = (round % 2 == 0 ? a : clusters.replica).primary();
        killed.kill();
        clusters.advance(2000);
        killed.restart();
      }
      clusters.awaitEqual("db");
      assertThat(clusters.replica.primary().documents("db", "counter").getFirst())
          .contains("\"n\": 1000");
      long last = number(status(clusters.replica), "lastFinishedTaskId");
      assertThat(loggedTasks(clusters.replica))
          .isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
    }
  }

  private static List<Long> loggedTasks(TestSet set) {
    String find =
        "{find: 'oplog.rs', filter: {'from.set.task': {$gt: 0}}, projection: {from: 1}, batchSize: 9999}";
    List<Long> tasks = new ArrayList<>();
    for (Doc entry : list(set.ok("local", find).get("cursor").doc(), "firstBatch")) {
      tasks.add(number(entry.get("from").doc().get("set").doc(), "task"));
    }
    return tasks;
  }

  static LongStream seeds() {
    Long seed = Long.getLong("seed");
    return seed == null ? LongStream.rangeClosed(1, Long.getLong("seeds", 2)) : LongStream.of(seed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theClustersEndEqualAfterAnyCommands(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    try (Clusters clusters = new Clusters(1, 1)) {
      for (int step = 0; step < 150; step++) {
        change(clusters.origin, random);
        disturb(clusters, random);
      }
      clusters.awaitState(clusters.replica, "ENABLED");
      DATABASES.forEach(database -> turn(clusters.origin, database, true));
      clusters.advance(3000);
      DATABASES.forEach(clusters::awaitEqual);
    }
  }

  private static String database(RandomGenerator random) {
    return DATABASES.get(random.nextInt(DATABASES.size()));
  }

  private static String name(RandomGenerator random) {
    return "c" + random.nextInt(3);
  }

  /** Runs a command that may well be refused. */
  private static void change(TestSet origin, RandomGenerator random) {
    String database = database(random);
    String name = name(random);
    if (random.nextInt(8) == 0) {
      String to = database(random) + "." + name(random);
      origin
          .primary()
          .run(
              "admin",
              "{renameCollection: '"
                  + database
                  + "."
                  + name
                  + "', to: '"
                  + to
                  + "', dropTarget: true}");
    } else {
      origin.primary().run(database, "{" + command(random).replace("@", "'" + name + "'") + "}");
    }
  }

  private static String command(RandomGenerator random) {
    int n = random.nextInt(40);
    String field = random.nextBoolean() ? "n" : "m";
    return switch (random.nextInt(20)) {
      case 0 -> "drop: @";
      case 1 ->
          n < 10 ? "dropDatabase: 1" : "create: @, viewOn: 'c', pipeline: [{$skip: " + n + "}]";
      case 2, 3, 4 ->
          "createIndexes: @, indexes: [{key: {"
              + field
              + ": 1}, name: '"
              + field
              + "', unique: "
              + (n < 20)
              + "}]";
      case 5 -> "dropIndexes: @, index: '" + field + "'";
      case 6 ->
          "collMod: @, index: {name: '"
              + field
              + "', "
              + List.of("hidden", "prepareUnique", "unique").get(n % 3)
              + ": true}";
      case 7 -> "collMod: @, validator: {n: {$ne: " + n + "}}";
      case 8 ->
          "aggregate: @, pipeline: [{$limit: 1500}, {$out: '" + name(random) + "'}], cursor: {}";
      case 9, 10 -> "delete: @, deletes: [{q: {n: {$mod: [7, " + n % 7 + "]}}, limit: 0}]";
      case 11, 12 ->
          "update: @, updates: [{q: {n: {$mod: [5, "
              + n % 5
              + "]}}, u: {$inc: {"
              + field
              + ": 1}}, multi: true}]";
      case 13 -> "insert: @, ordered: false, documents: [" + documents(n * 100, 1100) + "]";
      default -> "insert: @, ordered: false, documents: [" + documents(n, 3) + "]";
    };
  }

  private static String documents(int first, int count) {
    List<String> documents = new ArrayList<>();
    for (int id = first; id < first + count; id++) {
      documents.add("{_id: " + id + ", n: " + id + ", m: " + id * 2 + "}");
    }
    return String.join(", ", documents);
  }

  private static void disturb(Clusters clusters, RandomGenerator random) {
    TestMember replica = clusters.replica.primary();
    switch (random.nextInt(30)) {
      case 0, 1, 2, 3 -> turn(clusters.origin, database(random), random.nextInt(4) > 0);
      case 4, 5 -> {
        replica.kill();
        replica.restart();
      }
      case 6 -> replica.begin("admin", "{startClusterReplication: 1, compare: true}");
      case 7 -> {
        String database = database(random);
        replica.run("admin", "{setClusterReplication: '" + database + "', enabled: false}");
        replica.run(database, "{update: 'c0', updates: [{q: {}, u: {$inc: {n: 1}}}]}");
        replica.run(
            "admin", "{setClusterReplication: '" + database + "', enabled: true, follow: true}");
      }
      case 8, 9 -> clusters.advance(1500);
      default -> clusters.advance(random.nextInt(4));
    }
  }
}
