// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.content;
import static io.tapdb.sim.scenario.Clusters.count;
import static io.tapdb.sim.scenario.Clusters.fails;
import static io.tapdb.sim.scenario.Clusters.fill;
import static io.tapdb.sim.scenario.Clusters.list;
import static io.tapdb.sim.scenario.Clusters.role;
import static io.tapdb.sim.scenario.Clusters.status;
import static io.tapdb.sim.scenario.Clusters.turn;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.cluster.LinkSteps;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Definitions reach a replica in order with the documents. */
class ClusterDefinitionsTest {
  private static final String SESSION =
      ", lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}}, autocommit: false,"
          + " txnNumber: {$numberLong: '1'}";

  private final Clusters clusters = new Clusters(1, 2);
  private final TestSet a = clusters.origin;
  private final TestSet b = clusters.replica;

  @AfterEach
  void close() {
    clusters.close();
  }

  private void follow(String... databases) {
    for (String database : databases) {
      turn(a, database, true);
      clusters.awaitState(b, "ENABLED");
      clusters.await(() -> role(b, database).equals("followed"));
    }
  }

  @Test
  void theReplicaIsEqualAfterEachCommand() {
    follow("db");
    fill(a, "db.c", 1, 1200);
    for (String command :
        List.of(
            "createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n'}, {key: {n: -1}, name: 'u', unique: true}]",
            "collMod: 'c', index: {name: 'n', hidden: true}, validator: {n: {$gt: 0}}",
            "collMod: 'c', index: {name: 'n', prepareUnique: true}",
            "collMod: 'c', index: {name: 'n', unique: true}",
            "update: 'c', updates: [{q: {n: {$gt: 600}}, u: {$inc: {n: 5000}}, multi: true}]",
            "insert: 'c', documents: [{n: -1}], bypassDocumentValidation: true",
            "dropIndexes: 'c', index: 'u'",
            "create: 'v', viewOn: 'c', pipeline: [{$match: {n: 1}}]",
            "collMod: 'v', viewOn: 'c', pipeline: []",
            "aggregate: 'c', pipeline: [{$limit: 50}, {$out: 'out'}], cursor: {}",
            "aggregate: 'c', pipeline: [{$limit: 20}, {$out: 'out'}], cursor: {}",
            "convertToCapped: 'out', size: 256",
            "create: 'k', clusteredIndex: {key: {_id: 1}, unique: true}, expireAfterSeconds: 9",
            "createIndexes: 'k', indexes: [{key: {a: 1, t: 'text'}, name: 't'}, {key: {h: 'hashed'}, name: 'h'}]",
            "createIndexes: 'k', indexes: [{key: {g: '2dsphere'}, name: 'g', collation: {locale: 'de'}}]",
            "createIndexes: 'k', indexes: [{key: {'$**': 1}, name: 'w', wildcardProjection: {a: 1}}]",
            "collMod: 'k', index: {name: 'g', hidden: true}, changeStreamPreAndPostImages: {enabled: true}",
            "collMod: 'k', index: {name: 't', hidden: true}",
            "create: 'text', collation: {locale: 'de', strength: 1}",
            "createIndexes: 'text', indexes: [{key: {t: 1}, name: 't'}]",
            "drop: 'v'",
            "delete: 'c', deletes: [{q: {}, limit: 0}]",
            "drop: 'c'",
            "dropDatabase: 1",
            "insert: 'again', documents: [{_id: 1}]")) {
      a.ok("db", "{" + command + "}");
      clusters.awaitEqual("db");
    }
    TestMember old = b.primary();
    old.kill();
    old.restart();
    clusters.awaitEqual("db");
  }

  @Test
  void collectionsMoveIntoBetweenAndOutOfFollowedDatabases() {
    follow("one", "two");
    fill(a, "off.c", 1, 1500);
    fill(a, "one.c", 1, 3);
    a.ok("off", "{createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n'}]}");
    for (String move : List.of("off.c one.c", "one.c one.d", "one.d two.d", "two.d off.d")) {
      String[] names = move.split(" ", -1);
      a.ok(
          "admin",
          "{renameCollection: '" + names[0] + "', to: '" + names[1] + "', dropTarget: true}");
      clusters.awaitEqual("one", "two");
    }
    assertThat(content(b, "off")).hasSize(1);
  }

  @Test
  void aTransactionOverTwoDatabasesIsOneEntry() {
    follow("one", "two");
    fill(a, "one.c", 1, 1);
    a.ok(
        "one", "{insert: 'c', documents: [{_id: 'first'}], startTransaction: true" + SESSION + "}");
    a.ok("off", "{insert: 'c', documents: [{_id: 'private'}]" + SESSION + "}");
    a.ok("two", "{createIndexes: 'new', indexes: [{key: {n: 1}, name: 'n'}]" + SESSION + "}");
    a.ok("two", "{insert: 'new', documents: [{_id: 'second'}]" + SESSION + "}");
    a.ok("admin", "{commitTransaction: 1" + SESSION + "}");
    clusters.awaitEqual("one", "two");
    assertThat(b.primary().entries())
        .noneMatch(entry -> entry.contains("private"))
        .filteredOn(entry -> entry.contains("\"first\"") || entry.contains("\"second\""))
        .hasSize(1);
  }

  @Test
  void aBuildThatFailsAtTheOriginLeavesNoIndex() {
    follow("db");
    fill(a, "db.c", 1, 1200, id -> "n: " + id % 1100);
    String indexes =
        "[{key: {_id: 1, n: 1}, name: 'fine'}, {key: {n: 1}, name: 'n', unique: true}]";
    fails(a, "db", 11000, "{createIndexes: 'c', indexes: " + indexes + "}");
    fill(a, "db.c", 2000, 2000, id -> "n: 5");
    clusters.awaitEqual("db");
  }

  @Test
  void aCollectionWithDuplicatesUnderAPreparedIndexIsCopied() {
    fill(a, "db.c", 1, 1200, id -> "n: " + id % 10);
    a.ok("db", "{createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n'}]}");
    a.ok("db", "{collMod: 'c', index: {name: 'n', prepareUnique: true}}");
    follow("db");
    clusters.awaitEqual("db");
  }

  @Test
  void aDefinitionOfALaterVersionIsATaskThatFailsAndCanBeSkipped() {
    follow("db");
    defineUnchecked("{create: 'odd', later: true}");
    clusters.awaitState(b, "STOPPED");
    Doc failed = list(status(b), "tasks").getFirst();
    assertThat(failed.toString()).contains("FAILED", "CREATE", "'later'");

    b.ok("admin", "{skipClusterReplicationTask: " + failed.get("taskId") + "}");
    b.ok("admin", "{startClusterReplication: 1}");
    clusters.await(() -> status(b).toString().contains("FAILED"));
    assertThat(status(b).get("error").string()).contains("'later'");

    a.ok("db", "{drop: 'odd'}");
    fill(a, "db.c", 1, 3);
    clusters.awaitEqual("db");
  }

  private void defineUnchecked(String command) {
    WriteTask<Boolean> task =
        view -> {
          PlanBuilder plan = new PlanBuilder(view);
          plan.define("db", new UUID(1, 1), Json.parse(command));
          return new WriteTask.Planned<>(plan.build(), true);
        };
    WriteListener<Boolean> listener =
        new WriteListener<>() {
          @Override
          public void committed(Boolean answer, OpTime at) {}

          @Override
          public void failed(RuntimeException failure) {
            throw failure;
          }
        };
    a.primary().node().data().engine().links().submit(LinkSteps.LINK, task, listener);
  }

  @Test
  void onlyTheOriginExpiresDocuments() {
    follow("db");
    a.setParameter("ttlMonitorEnabled", "false");
    a.ok(
        "db", "{createIndexes: 'c', indexes: [{key: {at: 1}, name: 'at', expireAfterSeconds: 1}]}");
    a.ok("db", "{create: 'aged', expireAfterSeconds: 1}");
    fill(a, "db.c", 1, 5, id -> "at: {$date: '2000-01-01T00:00:00Z'}");
    fill(a, "db.aged", 1, 5);
    clusters.advance(10_000);
    assertThat(count(b, "db", "c") + count(b, "db", "aged")).isEqualTo(10);
    assertThat(b.primary().messages()).noneMatch(line -> line.contains("could not be removed"));
    a.setParameter("ttlMonitorEnabled", "true");
    clusters.await(() -> count(b, "db", "c") + count(b, "db", "aged") == 0);
  }

  @Test
  void aMirrorInAFollowedDatabaseRunsOnlyAfterATakeover() {
    follow("db");
    a.ok("db", "{create: 'copy', mirror: 'c'}");
    a.ok("db", "{create: 'all', sources: ['c']}");
    fill(a, "db.c", 1, 20);
    clusters.await(() -> count(b, "db", "copy") + count(b, "db", "all") == 40);
    clusters.awaitEqual("db");
    assertThat(list(b.ok("admin", "{replicationReport: 1}"), "links")).hasSize(1);
    turn(b, "db", false);
    fill(b, "db.c", 21, 25);
    clusters.await(() -> count(b, "db", "copy") + count(b, "db", "all") == 50);
  }

  @Test
  void aCollectionInMemoryIsEqualAgainAfterEitherSideHasLostIt() {
    follow("db");
    a.ok("db", "{create: 'm', storage: 'memory'}");
    fill(a, "db.m", 1, 5, id -> "n: 1");
    a.ok("db", "{createIndexes: 'm', indexes: [{key: {n: 1}, name: 'n'}]}");
    a.ok("db", "{collMod: 'm', index: {name: 'n', prepareUnique: true}}");
    clusters.awaitEqual("db");
    for (TestSet side : List.of(b, a)) {
      side.members().forEach(TestMember::kill);
      side.members().forEach(TestMember::restart);
      clusters.advance(30_000);
      assertThat(count(b, "db", "m")).isEqualTo(side == b ? 5 : 0);
    }
    fill(a, "db.m", 4, 6);
    clusters.awaitEqual("db");
  }

  @Test
  @Tag("soak")
  void manyCollectionsAreCreatedInParts() {
    for (int i = 0; i < 130; i++) {
      fill(a, "db.c" + i, 1, 1);
    }
    follow("db");
    clusters.awaitEqual("db");
  }
}
