// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.port.Connection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: copies of a collection have its search indexes, and find what it finds. */
class SearchInCopiesTest {
  private static final String TITLES = "{mappings: {fields: {t: {type: 'string'}}}}";
  private static final String ALL = "{mappings: {dynamic: true}}";
  private static final String CLONE = "{cloneCollection: 'copy.c', from: 'db.c', drop: true}";

  /** More than the members of the simulator can search without a build. */
  private static final int DOCUMENTS = 40;

  private static void fill(TestSet set, int first, int last) {
    Clusters.fill(set, "db.c", first, last, id -> "t: 'tea', u: 'cup'");
  }

  private static String creating(String collection, String name, String definition) {
    return "{createSearchIndexes: '"
        + collection
        + "', indexes: [{name: '"
        + name
        + "', definition: "
        + definition
        + "}]}";
  }

  private static Doc aggregate(TestSet set, String namespace, String stages) {
    Namespace name = Namespace.parse(namespace);
    return set.primary()
        .run(
            name.database(),
            "{aggregate: '" + name.collection() + "', pipeline: [" + stages + "], cursor: {}}");
  }

  private static List<Doc> rows(Doc reply) {
    return reply.has("cursor") ? Clusters.list(reply.get("cursor").doc(), "firstBatch") : List.of();
  }

  private static String definitions(TestSet set, String namespace) {
    String stages =
        "{$listSearchIndexes: {}}, {$unset: ['status', 'queryable', 'statusDetail']}, {$sort: {name: 1}}";
    return rows(aggregate(set, namespace, stages)).toString();
  }

  private static int found(TestSet set, String namespace, String path) {
    return rows(aggregate(
            set, namespace, "{$search: {text: {path: '" + path + "', query: 'tea cup'}}}"))
        .size();
  }

  /** The entries of the oplog, as clients see it, in which an operation has that field. */
  private static List<Doc> logged(TestSet set, String path) {
    String either =
        "[{'" + path + "': {$exists: true}}, {'o.applyOps." + path + "': {$exists: true}}]";
    return rows(set.ok("local", "{find: 'oplog.rs', filter: {$or: " + either + "}}"));
  }

  private static void awaitSame(Clusters clusters, TestSet from, TestSet to) {
    clusters.awaitEqual(from, to, "db");
    clusters.await(() -> definitions(to, "db.c").equals(definitions(from, "db.c")));
  }

  private static TestMember downgrade(TestSet set) {
    TestMember old = set.member(set.primary() == set.member(0) ? 1 : 0);
    old.restartKnowing(FeatureLevel.SEARCH_INDEXES - 1);
    set.advance(5000);
    return old;
  }

  @Test
  @Tag("full")
  void aReplicaFollowsTheDefinitionsAndItsReadersPassOverThem() {
    try (Clusters clusters = Clusters.atLevelZero(1, 1)) {
      TestSet origin = clusters.origin;
      TestSet replica = clusters.replica;
      fill(origin, 1, DOCUMENTS);
      origin.ok("db", creating("c", "default", TITLES));
      Clusters.turn(origin, "db", true);
      awaitSame(clusters, origin, replica);
      clusters.await(() -> found(replica, "db.c", "t") == DOCUMENTS);
      assertThat(replica.primary().markedLevel()).isEqualTo(FeatureLevel.SEARCH_INDEXES);
      assertThat(replica.primary().run("db", creating("c", "own", ALL)).has("code")).isTrue();
      long stream =
          replica
              .ok(
                  "db",
                  "{aggregate: 1, pipeline: [{$changeStream: {showExpandedEvents: true}}], cursor: {}}")
              .get("cursor")
              .doc()
              .get("id")
              .int64();

      origin.ok("db", "{updateSearchIndex: 'c', name: 'default', definition: " + ALL + "}");
      origin.ok("db", creating("c", "second", ALL));
      awaitSame(clusters, origin, replica);
      origin.ok("db", "{dropSearchIndex: 'c', name: 'second'}");
      fill(origin, 0, 0);
      awaitSame(clusters, origin, replica);
      clusters.await(() -> found(replica, "db.c", "u") == DOCUMENTS + 1);

      Doc events =
          replica.ok(
              "db", "{getMore: {$numberLong: '" + stream + "'}, collection: '$cmd.aggregate'}");
      assertThat(
              Clusters.column(
                  Clusters.list(events.get("cursor").doc(), "nextBatch"), "operationType"))
          .containsExactly("insert");
      assertThat(logged(replica, "o2.o.searchIndex")).isNotEmpty();
      assertThat(logged(replica, "o.collMod")).isEmpty();

      origin.ok("db", creating("c", "polish", "{mappings: {}, analyzer: 'lucene.polish'}"));
      awaitSame(clusters, origin, replica);
      assertThat(replica.primary().markedLevel()).isEqualTo(FeatureLevel.DICTIONARIES);
    }
  }

  @Test
  @Tag("full")
  void aFormerOriginLosesTheDefinitionsThatItsSuccessorNeverHad() {
    try (Clusters clusters = new Clusters(1, 1)) {
      TestSet former = clusters.origin;
      TestSet successor = clusters.replica;
      fill(former, 1, DOCUMENTS);
      former.ok("db", creating("c", "default", TITLES));
      Clusters.turn(former, "db", true);
      awaitSame(clusters, former, successor);
      successor.ok("admin", "{setClusterReplication: 1, enabled: false}");

      former.ok("db", "{updateSearchIndex: 'c', name: 'default', definition: {mappings: {}}}");
      former.ok("db", creating("c", "lost", ALL));
      former.ok("db", creating("c", "both", ALL));
      successor.ok("db", "{updateSearchIndex: 'c', name: 'default', definition: " + ALL + "}");
      successor.ok("db", creating("c", "both", TITLES));
      successor.setParameter(Clusters.REPLICAS, "1");
      Clusters.turn(successor, "db", true);
      former.setParameter(Clusters.ORIGIN, "'" + successor.uri() + "'");

      awaitSame(clusters, successor, former);
      clusters.await(() -> found(former, "db.c", "u") == DOCUMENTS);
    }
  }

  @Test
  @Tag("full")
  void aReplicaWithAnOlderMemberGoesOnWithoutThemUntilItIsUpgraded() {
    try (Clusters clusters = Clusters.atLevelZero(1, 3)) {
      TestMember old = downgrade(clusters.replica);
      fill(clusters.origin, 1, 3);
      clusters.origin.ok("db", creating("c", "default", TITLES));
      Clusters.turn(clusters.origin, "db", true);
      clusters.awaitEqual("db");
      clusters.origin.ok("db", creating("c", "second", ALL));
      fill(clusters.origin, 4, 5);
      clusters.awaitEqual("db");
      assertThat(definitions(clusters.replica, "db.c")).isEqualTo("[]");
      assertThat(
              Clusters.fails(
                  clusters.replica,
                  "admin",
                  238,
                  CLONE.replace("db.c", clusters.origin.uri() + "/db.c")))
          .contains("search indexes need feature level 6");

      old.restartKnowing(FeatureLevel.SEARCH_INDEXES);

      awaitSame(clusters, clusters.origin, clusters.replica);
      clusters.await(() -> found(clusters.replica, "db.c", "t") == 5);
    }
  }

  @Test
  void aCloneGetsThemAMirrorHasItsOwnAndOutKeepsThoseOfItsTarget() {
    try (Clusters clusters = new Clusters(1, 1)) {
      TestSet set = clusters.origin;
      fill(set, 1, DOCUMENTS);
      set.ok("db", creating("c", "default", TITLES));
      set.ok("admin", CLONE);
      assertThat(definitions(set, "copy.c")).isEqualTo(definitions(set, "db.c"));
      clusters.await(() -> found(set, "copy.c", "t") == DOCUMENTS);

      set.ok("db", "{create: 'm', mirror: 'c'}");
      set.ok("db", creating("m", "default", ALL));
      set.ok("db", "{dropSearchIndex: 'c', name: 'default'}");
      fill(set, 0, 0);
      clusters.await(() -> found(set, "db.m", "u") == DOCUMENTS + 1);

      assertThat(aggregate(set, "db.c", "{$limit: 7}, {$out: {db: 'copy', coll: 'c'}}").has("code"))
          .isFalse();
      assertThat(found(set, "copy.c", "t")).isEqualTo(7);
    }
  }

  /**
   * The reply to a clone by a user who has these actions on its target, and may read its origin.
   */
  private static String cloneWith(TestSet set, String actions) {
    String name = "u" + actions.length();
    String target =
        "{resource: {db: 'copy', collection: 'c'}, actions: ['createCollection', 'createIndex', 'dropCollection', 'insert'"
            + actions
            + "]}";
    set.ok(
        "admin",
        "{createRole: '"
            + name
            + "', privileges: ["
            + target
            + "], roles: [{role: 'read', db: 'db'}]}");
    set.ok(
        "admin",
        "{createUser: '"
            + name
            + "', pwd: 'pw', mechanisms: ['SCRAM-SHA-256'], roles: ['"
            + name
            + "']}");
    UserDirectory users = set.primary().node().access().directory().current();
    Connection client = new Connection(9, "127.0.0.1:9");
    client.identity(users.account(new QualifiedName(name, "admin")).identity());
    Pending pending = set.primary().begin(client, "admin", CLONE);
    set.advance(4000);
    return pending.reply().toString();
  }

  @Test
  @Tag("full")
  void aCloneNeedsTheRightsToDefineThem() {
    try (TestSet set = TestSet.secured(new TestWorld(), "a", 1).atLevelZero().initiate()) {
      fill(set, 1, 3);
      String synonyms = "[{name: 's', analyzer: 'lucene.standard', source: {collection: 'words'}}]";
      set.ok(
          "db",
          creating("c", "default", "{mappings: {dynamic: true}, synonyms: " + synonyms + "}"));

      assertThat(cloneWith(set, "")).contains("lacks the action createSearchIndexes on copy.c");
      assertThat(cloneWith(set, ", 'createSearchIndexes', 'find'")).contains("find on copy.words");
      assertThat(cloneWith(set, ", 'createSearchIndexes'")).doesNotContain("errmsg");
    }
  }
}
