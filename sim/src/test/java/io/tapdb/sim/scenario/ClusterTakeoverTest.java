// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.ORIGIN;
import static io.tapdb.sim.scenario.Clusters.REPLICAS;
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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The origin is lost, a replica takes over, and the two change places. */
class ClusterTakeoverTest {
  private static final String TAKE_OVER = "{setClusterReplication: 1, enabled: false}";
  private static final String FOLLOW = "{setClusterReplication: 'db', enabled: true, follow: true}";

  private final Clusters clusters = new Clusters(1, 1);
  private final TestSet a = clusters.origin;
  private final TestSet b = clusters.replica;

  @AfterEach
  void close() {
    clusters.close();
  }

  private void begin() {
    fill(a, "db.c", 1, 2500);
    fill(a, "db.left", 1, 2);
    fill(a, "db.right", 1, 3);
    fill(a, "two.c", 1, 3);
    turn(a, "db", true);
    turn(a, "two", true);
    clusters.awaitEqual("db", "two");
  }

  private static void rename(TestSet set, String from, String to) {
    set.ok("admin", "{renameCollection: 'db." + from + "', to: 'db." + to + "'}");
  }

  private static void offer(TestSet set) {
    set.setParameter(REPLICAS, "2");
    turn(set, "db", true);
    turn(set, "two", true);
  }

  @Test
  void theLostClusterReturnsAsAReplicaAndKeepsWhatItAloneHad() {
    begin();
    b.ok("admin", "{stopClusterReplication: 1}");
    fill(a, "db.c", 3000, 3000, id -> "n: 'never sent'");
    a.ok("db", "{update: 'c', updates: [{q: {_id: 7}, u: {n: 'changed late'}}]}");
    fill(a, "db.late", 1, 1, id -> "n: 'in a late collection'");
    clusters.advance(5000);
    a.member(0).kill();
    clusters.advance(10_000);

    Doc taken = b.ok("admin", TAKE_OVER);
    assertThat(taken.get("takenOver").toString()).contains("db", "two");
    assertThat(taken.get("moreKnown").bool()).isTrue();
    fill(b, "db.c", 4000, 4100);
    fill(b, "db.late", 5, 5);
    b.ok("db", "{createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n', unique: true}]}");
    rename(b, "left", "aside");
    rename(b, "right", "left");
    rename(b, "aside", "right");
    offer(b);
    List<String> kept = content(b, "db");

    // both still name each other, and both offer the databases
    a.member(0).restart();
    b.ok("admin", "{startClusterReplication: 1}");
    clusters.advance(15_000);
    assertThat(content(b, "db")).isEqualTo(kept);
    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, a, "db", "two");
    assertThat(content(a, "db")).isEqualTo(kept);
    assertThat(a.primary().rolledBack().stream().map(lost -> lost.get("n").string()))
        .containsExactlyInAnyOrder("never sent", "changed late", "in a late collection");
    fails(a, "db", 371, "{insert: 'c', documents: [{}]}");

    assertThat(a.ok("admin", TAKE_OVER).get("moreKnown").bool()).isFalse();
    offer(a);
    fill(a, "db.c", 5000, 5010);
    clusters.awaitEqual("db", "two");
    assertThat(b.primary().rolledBack()).isEmpty();
  }

  /** How many documents of {@code db.c} the report of a set shows as lost. */
  private static long lost(TestSet set) {
    return lost(set, "db.c");
  }

  private static long lost(TestSet set, String namespace) {
    Doc report = set.ok("admin", "{replicationReport: '" + namespace + "'}");
    return number(list(report, "collections").getFirst(), "lost");
  }

  private static void delete(TestSet set, int id) {
    set.ok("db", "{delete: 'c', deletes: [{q: {_id: " + id + "}, limit: 1}]}");
  }

  @Test
  void onlyWritesThatNeverArrivedCountAsLost() {
    begin();
    b.ok("admin", "{stopClusterReplication: 1}");
    fill(a, "db.c", 3000, 3001);
    a.ok(
        "db",
        "{update: 'c', updates: [{q: {_id: {$in: [7, 3000]}}, u: {$inc: {n: 1}}, multi: true}]}");
    delete(a, 3001);
    delete(a, 9);
    b.ok("admin", TAKE_OVER);
    delete(b, 8);
    b.ok("db", "{update: 'c', updates: [{q: {_id: {$gt: 100}}, u: {$inc: {n: 1}}, multi: true}]}");
    offer(b);
    a.member(0).kill();
    a.member(0).restart();
    clusters.advance(15_000);

    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, a, "db", "two");

    assertThat(lost(a)).as("the insert of 3000, the update of 7, the delete of 9").isEqualTo(3);
    assertThat(a.primary().rolledBack()).as("all replaced versions are kept").hasSize(2403);
  }

  @Test
  void whatAClonePutInIsLostButNotWhatAMirrorRepeats() {
    begin();
    a.ok("db", "{create: 'm', mirror: 'c'}");
    clusters.advance(5000);
    clusters.awaitEqual("db");
    b.ok("admin", "{stopClusterReplication: 1}");
    fill(a, "saved.c", 3000, 3003);
    a.ok("admin", "{cloneCollection: 'db.c', from: 'saved.c', upsert: true}");
    a.ok("admin", "{cloneCollection: 'db.whole', from: 'saved.c'}");
    clusters.advance(5000);
    assertThat(count(a, "db", "m")).isEqualTo(2504);
    b.ok("admin", TAKE_OVER);
    b.ok("db", "{create: 'whole'}");
    offer(b);

    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, a, "db", "two");

    assertThat(lost(a)).isEqualTo(4);
    assertThat(lost(a, "db.whole")).isEqualTo(4);
    assertThat(lost(a, "db.m")).isZero();
  }

  @Test
  void aTakeoverThatIsTakenBackLosesOnlyItsOwnWrites() {
    begin();
    turn(b, "db", false);
    fill(b, "db.c", 9000, 9000);
    delete(a, 1);
    delete(a, 2);

    b.ok("admin", FOLLOW);
    clusters.awaitEqual("db");

    assertThat(lost(b)).isOne();
  }

  @Test
  void whatTheNewOriginRemovesBeforeItIsComparedIsSaved() {
    List<String> names = List.of("dropped", "replaced", "leaves", "moves");
    names.forEach(name -> fill(a, "db." + name, 1, 1, id -> "n: 'sent'"));
    fill(a, "two.gone", 1, 1, id -> "n: 'sent'");
    turn(a, "db", true);
    turn(a, "two", true);
    clusters.awaitEqual("db", "two");
    b.ok("admin", TAKE_OVER);
    names.forEach(name -> fill(a, "db." + name, 2, 2, id -> "n: '" + name + "'"));
    fill(a, "two.gone", 2, 2, id -> "n: 'gone'");
    offer(b);
    turn(b, "new", true);
    failFirstTask(a, "alwaysOn");
    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.await(() -> status(a).has("error") && role(a, "db").equals("followed"));

    b.ok("db", "{drop: 'dropped'}");
    b.ok("db", "{aggregate: 'moves', pipeline: [{$out: 'replaced'}], cursor: {}}");
    b.ok("admin", "{renameCollection: 'db.leaves', to: 'off.c'}");
    b.ok("admin", "{renameCollection: 'db.moves', to: 'new.c'}");
    b.ok("two", "{dropDatabase: 1}");
    failFirstTask(a, "off");
    clusters.awaitEqual(b, a, "db", "two", "new");

    assertThat(a.primary().rolledBack().stream().map(lost -> lost.get("n").string()))
        .containsAll(names)
        .containsOnlyOnce("gone");
  }

  private static void failFirstTask(TestSet set, String mode) {
    set.ok(
        "admin",
        "{configureFailPoint: 'failReplicationTask', mode: '" + mode + "', data: {task: 1}}");
  }

  @Test
  void aReplicaSaysWhyItDoesNotFollowAnEarlierGeneration() {
    a.setParameter(REPLICAS, "2");
    TestSet c = clusters.addReplica(1);
    fill(a, "db.c", 1, 3);
    turn(a, "db", true);
    clusters.awaitEqual("db");
    b.ok("admin", TAKE_OVER);
    offer(b);
    fill(b, "db.c", 4, 4, id -> "n: 'after the takeover'");
    c.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, c, "db");
    assertThat(list(status(b), "databases").getFirst().toString())
        .contains("\"generation\": 2", "\"originGeneration\": 1");

    c.setParameter(ORIGIN, "'" + a.uri() + "'");
    clusters.awaitState(c, "STOPPED");
    String error = status(c).get("error").string();
    assertThat(error).contains("offers generation 1 of the database db", "has generation 2");
    assertThat(count(c, "db", "c")).isEqualTo(4);

    fails(c, "admin", 72, "{setClusterReplication: 'db', enabled: false, generation: 1}");
    c.ok("admin", error.substring(error.indexOf('{'), error.indexOf('}') + 1));
    c.ok("admin", "{startClusterReplication: 1}");
    clusters.awaitEqual(a, c, "db");
    assertThat(c.primary().rolledBack()).singleElement().asString().contains("after the takeover");
  }

  @Test
  void aTakeoverSaysUpToWhichMomentTheDatabasesReach() {
    begin();
    fill(a, "db.c", 2501, 2501);
    long written = a.primary().last().timestamp();
    clusters.awaitEqual("db");
    a.member(0).kill();
    clusters.advance(10_000);
    Doc taken = b.ok("admin", TAKE_OVER);
    assertThat(taken.get("reached").doc().get("ts").int64()).isGreaterThanOrEqualTo(written);
    assertThat(taken.get("moreKnown").bool()).isFalse();
    assertThat(taken.get("incomplete").doc().isEmpty()).isTrue();
    assertThat(b.ok("admin", TAKE_OVER).get("takenOver").doc().isEmpty()).isTrue();
  }

  @Test
  void aTakeoverDuringTheCopyNamesWhatIsIncompleteAndEndsIt() {
    fill(a, "db.c", 1, 5000);
    b.ok("admin", "{configureFailPoint: 'failReplicationTask', mode: 'alwaysOn', data: {task: 4}}");
    turn(a, "db", true);
    clusters.awaitState(b, "ENABLED");
    clusters.await(() -> status(b).has("error"));
    assertThat(b.ok("admin", TAKE_OVER).get("incomplete").toString()).contains("db.c");
    long copied = count(b, "db", "c");
    b.ok("admin", "{configureFailPoint: 'failReplicationTask', mode: 'off'}");
    clusters.advance(10_000);
    assertThat(count(b, "db", "c")).isEqualTo(copied).isBetween(1L, 4999L);
  }

  @Test
  void aTakeoverNeedsNoParameterAndCanBeTakenBack() {
    begin();
    b.setParameter(ORIGIN, "''");
    turn(b, "db", false);
    fill(b, "db.c", 9000, 9000, id -> "n: 'by mistake'");
    fill(a, "db.c", 2501, 2600);
    b.setParameter(ORIGIN, "'" + a.uri() + "'");
    clusters.advance(5000);
    assertThat(role(b, "db")).isEqualTo("own");
    assertThat(fails(b, "admin", 76, "{setClusterReplication: 'db', enabled: true}"))
        .contains(REPLICAS, "follow: true");
    fails(b, "admin", 72, "{setClusterReplication: 'db', enabled: false, follow: true}");
    assertThat(role(b, "db")).isEqualTo("own");
    b.ok("admin", FOLLOW);
    clusters.awaitEqual("db", "two");
    assertThat(b.primary().rolledBack()).singleElement().asString().contains("by mistake");
  }

  @Test
  void aSecondReplicaFollowsTheSuccessorEvenIfItWasAhead() {
    a.setParameter(REPLICAS, "2");
    TestSet c = clusters.addReplica(1);
    begin();
    b.ok("admin", "{stopClusterReplication: 1}");
    fill(a, "db.c", 3000, 3000, id -> "n: 'only at c'");
    clusters.awaitEqual(a, c, "db");
    a.member(0).kill();
    b.ok("admin", TAKE_OVER);
    offer(b);
    fill(b, "db.c", 4000, 4002);
    c.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, c, "db", "two");
    assertThat(c.primary().rolledBack()).singleElement().asString().contains("only at c");
  }

  @Test
  void aReplicaSavesWhatAnotherOriginOfTheSameGenerationLacks() {
    a.setParameter(REPLICAS, "2");
    TestSet c = clusters.addReplica(1);
    begin();
    clusters.awaitEqual(a, c, "db", "two");
    for (TestSet successor : List.of(b, c)) {
      successor.ok("admin", TAKE_OVER);
      offer(successor);
    }
    fill(b, "db.c", 3000, 3000, id -> "n: 'only at b'");
    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.awaitEqual(b, a, "db", "two");
    clusters.advance(3000);
    a.setParameter(ORIGIN, "'" + c.uri() + "'");
    clusters.awaitEqual(c, a, "db", "two");
    assertThat(a.primary().rolledBack()).singleElement().asString().contains("only at b");
  }

  @Test
  void aReplicaSavesWhatItsOriginLosesByAForcedReconfiguration() {
    TestSet origin = clusters.add(2, Map.of(REPLICAS, "1"));
    b.setParameter(ORIGIN, "'" + origin.uri() + "'");
    fill(origin, "db.c", 1, 3);
    turn(origin, "db", true);
    clusters.awaitEqual(origin, b, "db");
    origin.member(1).kill();
    goOnAlone(origin, 0);
    fill(origin, "db.c", 4, 4, id -> "n: 'lost at the origin'");
    clusters.awaitEqual(origin, b, "db");
    origin.member(0).kill();
    origin.member(1).restart();
    goOnAlone(origin, 1);
    fill(origin, "db.c", 5, 6);
    clusters.awaitEqual(origin, b, "db");
    assertThat(b.primary().rolledBack()).singleElement().asString().contains("lost at the origin");
  }

  private void goOnAlone(TestSet set, int member) {
    clusters.advance(3000);
    String members = "[{_id: " + member + ", host: '" + set.member(member) + "'}]";
    String config = "{_id: '" + set.name() + "', version: 9, members: " + members + "}";
    set.member(member).ok("admin", "{replSetReconfig: " + config + ", force: true}");
  }

  @Test
  void aDatabaseOfAnEarlierOriginCanBeKeptOrReplaced() {
    begin();
    TestSet other = clusters.add(1, Map.of(REPLICAS, "1"));
    fill(other, "db.c", 1, 2);
    fill(other, "new.c", 1, 2);
    turn(other, "db", true);
    turn(other, "new", true);
    b.setParameter(ORIGIN, "'" + other.uri() + "'");
    clusters.awaitState(b, "STOPPED");

    turn(b, "db", false);
    b.ok("admin", "{startClusterReplication: 1}");
    clusters.awaitEqual(other, b, "new");
    assertThat(count(b, "db", "c")).isEqualTo(2500);

    b.ok("db", "{dropDatabase: 1}");
    b.ok("admin", FOLLOW);
    clusters.awaitEqual(other, b, "db");
  }

  @Test
  void mirrorsAndSourcesGoOnAfterASwitchBack() {
    a.ok("db", "{create: 'copy', mirror: 'c'}");
    a.ok("db", "{create: 'all', sources: ['c']}");
    fill(a, "db.c", 1, 5);
    turn(a, "db", true);
    clusters.await(() -> count(b, "db", "copy") + count(b, "db", "all") == 10);
    a.ok("db", "{update: 'all', updates: [{q: {}, u: {$set: {edited: true}}}]}");
    clusters.awaitEqual("db");

    b.ok("admin", TAKE_OVER);
    offer(b);
    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    clusters.await(() -> role(a, "db").equals("followed"));
    fill(b, "db.c", 6, 10);
    clusters.await(() -> count(a, "db", "copy") + count(a, "db", "all") == 20);
    clusters.awaitEqual(b, a, "db");

    a.ok("admin", TAKE_OVER);
    fill(a, "db.c", 11, 15);
    clusters.await(() -> count(a, "db", "copy") + count(a, "db", "all") == 30);
  }

  @Test
  void twoSetsReplicateDifferentDatabasesToEachOtherAndComeToRest() {
    begin();
    b.setParameter(REPLICAS, "1");
    a.setParameter(ORIGIN, "'" + b.uri() + "'");
    turn(b, "back", true);
    fill(b, "back.c", 1, 10);
    fill(a, "db.c", 2501, 2510);
    clusters.awaitEqual(b, a, "back");
    clusters.awaitEqual("db");
    long tasks = number(status(a), "lastFinishedTaskId") + number(status(b), "lastFinishedTaskId");
    clusters.advance(30_000);
    assertThat(number(status(a), "lastFinishedTaskId") + number(status(b), "lastFinishedTaskId"))
        .isEqualTo(tasks);

    b.ok("admin", "{stopClusterReplication: 1, role: 'origin'}");
    assertThat(status(b).get("state").string()).isEqualTo("ENABLED");
    assertThat(status(b).get("originState").string()).isEqualTo("DISABLED");
  }
}
