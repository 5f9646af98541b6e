// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.level.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clones from the set a into the set b, while members die. */
class CloneBetweenSetsTest {
  private static final int DOCUMENTS = 3200;

  private final TwoSets sets = new TwoSets(3, Map.of(), 3, Map.of("undoInNewSets", "false"));
  private final TestSet a = sets.a();
  private final TestSet b = sets.b();
  private final String clone = "{cloneCollection: 'db1.mt', from: '" + a.uri() + "'";

  @BeforeEach
  void fill() {
    for (int from = 0; from < DOCUMENTS; from += 200) {
      List<String> documents =
          IntStream.range(from, from + 200).mapToObj(id -> "{_id: " + id + "}").toList();
      a.ok("db1", "{insert: 'mt', documents: " + documents + "}");
    }
    a.ok("db1", "{createIndexes: 'mt', indexes: [{key: {n: 1}, name: 'n'}]}");
  }

  @AfterEach
  void stop() {
    sets.close();
  }

  private TestMember midway() {
    TestMember primary = b.primary();
    b.stopWhen(() -> b.sent(primary, "_feed") >= 3, 120_000);
    return primary;
  }

  @Test
  void goesOnAfterThePrimaryOfTheTargetDied() {
    b.primary().begin("admin", clone + "}");
    midway().kill();
    a.ok("db1", "{delete: 'mt', deletes: [{q: {_id: {$lt: 10}}, limit: 0}]}");
    TestMember next = b.primary();
    assertThat(next.documents("db1", "mt").size()).isIn(0, DOCUMENTS - 10);

    assertThat(sets.awaitEqual("db1", "mt")).hasSize(DOCUMENTS - 10);
    assertThat(b.ok("admin", clone + "}").toString())
        .contains("\"documents\": 3190", "\"indexes\": 2");
    assertThat(next.run("admin", clone + "}").get("code").int32()).isEqualTo(48);
  }

  @Test
  void goesOnAfterThePrimaryOfTheOriginDiedAndKeepsOtherClonesOut() {
    Pending first = b.primary().begin("admin", clone + "}");
    TestMember primary = midway();
    a.primary().kill();

    assertThat(primary.run("admin", clone + ", query: {_id: 1}}").get("code").int32())
        .isEqualTo(117);
    b.stopWhen(first::isDone, 60_000);
    assertThat(first.reply().toString()).contains("\"documents\": 3200");
  }

  /** Has the target clone from that member first, after a write that the member has missed. */
  private void assertCurrentDespite(TestMember stale, TestMember primary) {
    primary.ok("db1", "{insert: 'other', documents: [{}], writeConcern: {w: 'majority'}}");
    String from = "tapdb://" + stale.host() + "," + primary.host();
    Pending all =
        b.primary().begin("admin", "{cloneCollection: 'db1.other', from: '" + from + "'}");
    b.stopWhen(all::isDone, 60_000);
    assertThat(all.reply().toString()).contains("\"documents\": 2,");
  }

  @Test
  void beginsAtThePrimaryIfAMemberLags() {
    TestMember primary = a.primary();
    TestMember lagging = a.members().stream().filter(m -> m != primary).findAny().orElseThrow();
    a.ok("db1", "{insert: 'other', documents: [{}], writeConcern: {w: 3}}");
    a.advance(3000);
    a.isolate(lagging, true);
    assertCurrentDespite(lagging, primary);

    String direct = "tapdb://" + lagging.host() + "/db1.other?directConnection=true";
    assertThat(b.ok("admin", "{cloneCollection: 'db1.old', from: '" + direct + "'}").toString())
        .contains("\"documents\": 1,");
  }

  @Test
  void doesNotBeginAtAPrimaryThatWasReplaced() {
    TestMember old = a.primary();
    TestMember next = a.members().stream().filter(m -> m != old).findAny().orElseThrow();
    a.ok("db1", "{insert: 'other', documents: [{}], writeConcern: {w: 3}}");
    a.isolate(old, true);
    next.ok("admin", "{replSetStepUp: 1}");
    a.until(next::isWritable, 5000);
    assertThat(old.isWritable()).isTrue();
    assertCurrentDespite(old, next);
  }

  @Test
  void failsCleanlyWhileTheOriginCannotBeReached() {
    sets.separate(true);
    assertThat(b.primary().run("admin", clone + "}").get("code").int32()).isEqualTo(6);
    sets.separate(false);

    Pending limited = b.primary().begin("admin", clone + ", maxTimeMS: 50000}");
    Pending joined = b.primary().begin("admin", clone + "}");
    b.stopWhen(joined::isDone, 60_000);
    assertThat(limited.reply().get("documents").int32()).isEqualTo(DOCUMENTS);
    assertThat(joined.reply().get("documents").int32()).isEqualTo(DOCUMENTS);
  }

  @Test
  void setIsNotClonedOntoItselfByItsOwnAddress() {
    Doc reply = a.primary().run("admin", clone + ", query: {_id: 1}, drop: true}");

    assertThat(reply.toString()).contains("the target itself");
    assertThat(a.primary().documents("db1", "mt")).hasSize(DOCUMENTS);
  }

  @Test
  void killedRequestTakesItsCloneWithIt() {
    Pending request = b.primary().begin("admin", clone + ", maxTimeMS: 20000}");
    midway();
    sets.separate(true);
    b.stopWhen(request::isDone, 60_000);
    sets.separate(false);
    sets.advance(5000);

    assertThat(request.reply().get("code").int32()).isEqualTo(50);
    assertThat(b.primary().documents("db1", "mt")).isEmpty();
    assertThat(b.primary().documents("config", "links")).isEmpty();
  }

  @Test
  void cloneAtTheOriginOfClusterReplicationIsCarriedAndTheReplicaTakesNone() {
    a.setParameter("clusterReplicationSlaveNum", "1");
    b.setParameter("clusterReplicationMasterCtl", "'" + a.uri() + "'");
    a.ok("db2", "{insert: 'mt', documents: [{_id: 'old'}]}");
    a.ok("admin", "{setClusterReplication: 'db2', enabled: true}");
    sets.awaitEqual("db2", "mt");

    a.ok(
        "admin",
        "{cloneCollection: 'db2.mt', from: 'db1.mt', drop: true, query: {_id: {$lt: 50}}}");

    assertThat(sets.awaitEqual("db2", "mt")).hasSize(50);
    for (String request : List.of("'db2.mt', upsert: true", "'db2.other'")) {
      String command = "{cloneCollection: " + request + ", from: '" + a.uri() + "/db1.mt'}";
      assertThat(b.primary().run("admin", command).get("code").int32()).isEqualTo(371);
    }
  }

  @Test
  void changeStreamShowsNoDocumentsOfTheHiddenCollection() {
    b.ok("db1", "{create: 'other'}");
    Doc opened = b.ok("db1", "{aggregate: 1, pipeline: [{$changeStream: {}}], cursor: {}}");
    b.ok("admin", clone + ", query: {_id: 1}}");
    b.ok("db1", "{insert: 'mt', documents: [{_id: 'later'}]}");

    String cursor = "NumberLong('" + opened.get("cursor").doc().get("id").int64() + "')";
    Doc events = b.ok("db1", "{getMore: " + cursor + ", collection: '$cmd.aggregate'}");

    assertThat(events.toString()).contains("later").containsOnlyOnce("\"insert\"");
  }

  @Test
  void jobThatLostItsPrimaryIsFinishedByTheNext() {
    b.ok(
        "config",
        "{insert: 'jobs', documents: [{_id: 'syncDB', at: '15:07:30', run: "
            + clone
            + ", upsert: true}}]}");
    midway().kill();

    assertThat(sets.awaitEqual("db1", "mt")).hasSize(DOCUMENTS);
    sets.advance(5000);
    assertThat(b.primary().documents("config", "jobs").getFirst())
        .contains("\"ok\": 1", "2042-06-16T15:07:30Z");
  }

  /** One exchange of a restore of db1.one, which waits for no other member. */
  private Doc relay(TestMember target, Doc last) {
    DocWriter next =
        new DocWriter()
            .copyAll(Json.parse("{_cloneRelay: 'db1.one', from: 'db1.one', relay: 'r'}"))
            .put("writeConcern", Json.parse("{w: 1}"));
    if (last.has("ask")) {
      next.put("round", last.get("round"))
          .put("answer", a.ok("admin", exactly(last.get("ask").doc())));
    }
    return target.ok("admin", exactly(next.build()));
  }

  private static String exactly(Doc document) {
    return Json.toBsonDocument(document)
        .toJson(JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build());
  }

  private void restore(TestMember target) {
    Doc reply = Doc.EMPTY;
    while (!reply.has("result")) {
      reply = relay(target, reply);
    }
  }

  @Test
  void restoreThatWasRolledBackIsNotCalledCompleteWhenItsPrimaryReturns() {
    a.ok("db1", "{insert: 'one', documents: [{_id: 1}]}");
    b.ok("admin", clone + ", query: {_id: 1}}");
    TestMember first = b.primary();
    b.isolate(first, true);
    restore(first);
    b.stopWhen(() -> !first.isWritable(), 60_000);
    b.ok("db1", "{insert: 'other', documents: [{}]}");
    b.isolate(first, false);
    b.stopWhen(() -> first.last().equals(b.primary().last()), 60_000);
    sets.advance(1000);
    first.ok("admin", "{replSetStepUp: 1}");
    b.stopWhen(first::isWritable, 60_000);
    assertThat(first.documents("db1", "one")).isEmpty();

    restore(first);

    assertThat(first.documents("db1", "one")).hasSize(1);
  }

  @Test
  void anOptionThatCameWithACopyNeedsItsFeatureLevel() {
    a.ok("db1", "{create: 'tuned', storageEngine: {wiredTiger: {}}}");
    String tuned = "{cloneCollection: 'db1.tuned', from: '" + a.uri() + "'}";
    TestMember old = b.member(b.primary() == b.member(0) ? 1 : 0);
    old.restartKnowing(FeatureLevel.LINKS);
    b.advance(5000);
    assertThat(b.primary().run("admin", tuned).toString()).contains("\"code\": 238", "0.7.0");
    old.restartKnowing(FeatureLevel.NEWEST);
    b.advance(5000);
    b.ok("admin", tuned);
    assertThat(b.primary().markedLevel()).isEqualTo(FeatureLevel.CARRIED_OPTIONS);
  }
}
