// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.count;
import static io.tapdb.sim.scenario.Clusters.fails;
import static io.tapdb.sim.scenario.Clusters.fill;
import static io.tapdb.sim.scenario.Clusters.turn;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.level.FeatureLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: named readers, jobs, clones and cluster replication wait until all members know them. */
class LinkLevelTest {
  private static final String CLONE = "{cloneCollection: 'copy.a', from: 'test.a', drop: true}";
  private static final String JOB = "{_id: 'j', at: '6:00', run: " + CLONE + "}";
  private static final String INSERT_JOB = "{insert: 'jobs', documents: [" + JOB + "]}";
  private static final String NAMED_STREAM =
      "{aggregate: 'a', pipeline: [{$changeStream: {name: 'NEW'}}], cursor: {}}";
  private static final int NOT_IMPLEMENTED = 238;

  /** Gives a secondary the version before links, and returns it. */
  private static TestMember downgrade(TestSet set) {
    TestMember old = set.member(set.primary() == set.member(0) ? 1 : 0);
    old.restartKnowing(FeatureLevel.LINKS - 1);
    set.advance(5000);
    return old;
  }

  private static void upgrade(TestSet set, TestMember old) {
    old.restartKnowing(FeatureLevel.LINKS);
    set.advance(5000);
  }

  private static void assertWaits(TestSet set, TestMember old, String database, String command) {
    assertThat(fails(set, database, NOT_IMPLEMENTED, command))
        .contains("need feature level 4", old.host().toString());
  }

  @Test
  void namedReadersJobsAndClonesWaitUntilAllMembersKnowThem() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
      TestMember old = downgrade(set);
      fill(set, "test.a", 1, 1);

      assertWaits(set, old, "test", NAMED_STREAM);
      assertWaits(set, old, "admin", CLONE);
      for (String write :
          List.of(
              INSERT_JOB,
              "{update: 'jobs', updates: [{q: {_id: 'j'}, u: " + JOB + ", upsert: true}]}",
              "{findAndModify: 'jobs', update: " + JOB + ", upsert: true}")) {
        assertWaits(set, old, "config", write);
      }
      for (String operation :
          List.of(
              "{insert: 0, document: " + JOB + "}",
              "{update: 0, filter: {_id: 'j'}, updateMods: " + JOB + ", upsert: true}")) {
        String bulk = "{bulkWrite: 1, nsInfo: [{ns: 'config.jobs'}], ops: [" + operation + "]}";
        assertWaits(set, old, "admin", bulk);
      }
      assertThat(count(set, "config", "jobs") + count(set, "config", "feeds")).isZero();

      // what stores no job needs no level
      set.ok("config", "{delete: 'jobs', deletes: [{q: {}, limit: 0}]}");
      set.ok("config", "{findAndModify: 'jobs', remove: true}");
      set.ok("config", "{update: 'jobs', updates: [{q: {}, u: {$set: {enabled: false}}}]}");
      fails(set, "config", 2, INSERT_JOB.replace("6:00", "noon"));
      set.ok("test", NAMED_STREAM.replace("name: 'NEW'", ""));
      assertThat(set.primary().markedLevel()).isLessThan(FeatureLevel.LINKS);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"jobs", "feeds"})
  void theFirstJobOrNamedReaderRaisesTheLevel(String rows) {
    try (TestSet set = TestSet.of(1).atLevelZero().initiate()) {
      if (rows.equals("jobs")) {
        set.ok("config", INSERT_JOB);
      } else {
        set.ok("test", NAMED_STREAM);
      }
      assertThat(count(set, "config", rows)).isOne();
      assertThat(set.primary().markedLevel()).isEqualTo(FeatureLevel.LINKS);
    }
  }

  @Test
  void aJobCanBePausedWithoutAMajorityAfterARestart() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate("arbiterOnly: true")) {
      set.ok("config", INSERT_JOB);
      TestMember survivor = set.primary();
      set.member(survivor == set.member(0) ? 1 : 0).kill();
      survivor.kill();
      survivor.restart();

      String pause = "updates: [{q: {}, u: {$set: {enabled: false}}}], writeConcern: {w: 1}";
      assertThat(set.ok("config", "{update: 'jobs', " + pause + "}").get("nModified").int32())
          .isOne();
    }
  }

  @Test
  void anOriginCarriesNoDatabaseUntilAllMembersKnowHow() {
    try (Clusters clusters = Clusters.atLevelZero(3, 1)) {
      TestSet origin = clusters.origin;
      TestMember old = downgrade(origin);
      fill(origin, "db.c", 1, 3);

      assertWaits(origin, old, "admin", "{setClusterReplication: 'db', enabled: true}");
      assertWaits(origin, old, "admin", "{stopClusterReplication: 1}");
      assertThat(origin.primary().markedLevel()).isLessThan(FeatureLevel.LINKS);

      upgrade(origin, old);
      turn(origin, "db", true);
      clusters.awaitEqual("db");
    }
  }

  @Test
  void aReplicaBeginsWhenItsLastMemberIsUpgraded() {
    try (Clusters clusters = Clusters.atLevelZero(1, 1)) {
      clusters.origin.setParameter(Clusters.REPLICAS, "2");
      fill(clusters.origin, "db.c", 1, 3);
      turn(clusters.origin, "db", true);
      TestSet replica = clusters.add(3, Map.of());
      TestMember old = downgrade(replica);
      String origin = "'" + clusters.origin.uri() + "'";
      replica.setParameter(Clusters.ORIGIN, origin);
      clusters.advance(5000);

      assertThat(replica.primary().run("admin", "{clusterReplicationStatus: 1}").toString())
          .contains("has not begun yet", "need feature level 4", old.host().toString());
      assertThat(count(replica, "db", "c")).isZero();
      assertThat(replica.primary().markedLevel()).isLessThan(FeatureLevel.LINKS);

      upgrade(replica, old);
      clusters.awaitEqual(clusters.origin, replica, "db");
    }
  }

  @Test
  void aSourceWaitsForAllMembersBeforeItGoesOnWithARestoredOrigin() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
      TestMember old = downgrade(set);
      upgrade(set, old);
      fill(set, "test.a", 1, 3);
      set.ok("test", "{create: 'all', sources: ['a']}");
      set.advance(3000);
      set.ok("test", "{delete: 'all', deletes: [{q: {_id: 1}, limit: 1}]}");
      set.ok("admin", CLONE);
      set.ok("admin", "{cloneCollection: 'test.a', from: 'copy.a', drop: true}");
      fill(set, "test.a", 4, 4);
      set.advance(60_000);

      assertThat(set.ok("admin", "{replicationReport: 'test.all'}").toString())
          .contains("need feature level 5");
      assertThat(old.documents("config", "links").toString()).doesNotContain("firstOrigin");
      assertThat(count(set, "test", "all")).isEqualTo(2);

      old.restartKnowing(FeatureLevel.RESTORED_ORIGINS);
      set.advance(10_000);

      assertThat(old.documents("test", "all")).isEqualTo(old.documents("test", "a").subList(1, 4));
      assertThat(old.markedLevel()).isEqualTo(FeatureLevel.RESTORED_ORIGINS);
    }
  }

  @Test
  void aReaderBeginsWithDocumentsOnlyWhenAllMembersKnowHow() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
      TestMember old = downgrade(set);
      upgrade(set, old);
      fill(set, "test.a", 1, 3);
      String behind = "{createReader: 'a', name: 'BEHIND', after: 1}";

      set.ok("test", "{createReader: 'a', name: 'NEW'}");
      assertThat(fails(set, "test", NOT_IMPLEMENTED, behind)).contains("need feature level 5");

      old.restartKnowing(FeatureLevel.RESTORED_ORIGINS);
      set.advance(5000);
      set.ok("test", behind);
      assertThat(set.primary().markedLevel()).isEqualTo(FeatureLevel.RESTORED_ORIGINS);
    }
  }
}
