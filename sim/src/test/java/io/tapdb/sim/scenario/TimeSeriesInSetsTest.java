// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.client.RestorePlan;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.level.FeatureLevel;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: all that follows or copies a collection works for time series, in memory and in columns.
 */
@Tag("full")
class TimeSeriesInSetsTest {
  private static final String SERIES = "timeseries: {timeField: 't', metaField: 'm'}";
  private static final String MOVE =
      "{update: 'c', updates: [{q: {v: {$lt: 5}}, u: {$set: {m: 'moved'}}, multi: true}]}";
  private static final String DELETE = "{delete: 'c', deletes: [{q: {v: 7}, limit: 0}]}";
  private static final long DAY_MILLIS = 86_400_000;

  private final Clusters clusters = Clusters.atLevelZero(1, 1);
  private final TestSet a = clusters.origin;
  private final TestSet b = clusters.replica;
  private final long now = a.clock().millis();

  /** Twenty measurements, the even ones of last week. */
  @BeforeEach
  void fill() {
    ok("{create: 'c', " + SERIES + "}");
    Clusters.fill(
        a,
        "test.c",
        1,
        20,
        id -> "v: " + id + ", m: " + id % 3 + ", " + daysAgo(id % 2 == 0 ? 7 : 0));
    flush(a);
  }

  @AfterEach
  void stop() {
    clusters.close();
  }

  private String daysAgo(int days) {
    return "t: {$date: " + (now - days * DAY_MILLIS) + "}";
  }

  private void ok(String command) {
    assertThat(a.ok("test", command).toString()).doesNotContain("writeErrors");
  }

  /** Turns all measurements into columns, whichever collection is compacted. */
  private static void flush(TestSet set) {
    set.ok("other", "{create: 'any'}");
    set.ok("other", "{compact: 'any', force: true}");
  }

  private void insertTwin() {
    ok("{insert: 'c', documents: [{_id: 1, v: 21, m: 0, " + daysAgo(0) + "}]}");
  }

  private static List<String> content(TestSet set, String database, String collection) {
    return set.primary().documents(database, collection).stream().sorted().toList();
  }

  private void awaitCopy(String database, String collection) {
    clusters.await(() -> content(a, database, collection).equals(content(a, "test", "c")));
  }

  private static String in(int transaction) {
    return ", lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}}, autocommit: false,"
        + (" txnNumber: NumberLong(" + transaction + ")}");
  }

  @Test
  void aStreamLooksUpTheMeasurementThatATransactionChanged() {
    insertTwin();
    ok("{collMod: 'c', changeStreamPreAndPostImages: {enabled: true}}");
    StreamClient stream =
        StreamClient.open(
            a.primary(), "fullDocument: 'updateLookup', fullDocumentBeforeChange: 'required'");
    fails(a, "test", 263, "{create: 'd', " + SERIES + ", startTransaction: true" + in(1));
    ok("{insert: 'c', documents: [{v: 30, " + daysAgo(0) + "}], startTransaction: true" + in(2));
    for (int value : List.of(1, 21, 30)) {
      ok("{update: 'c', updates: [{q: {v: " + value + "}, u: {$inc: {v: 100}}}]" + in(2));
    }
    assertThat(Clusters.count(a, "test", "c")).isEqualTo(21);
    a.ok("admin", "{commitTransaction: 1" + in(2));
    flush(a);
    assertThat(stream.next(4))
        .map(event -> event.get("fullDocument").doc().get("v").int32())
        .containsExactly(30, 101, 121, 130);
  }

  @Test
  void mirrorsAndSourcesFollowMeasurementsThatMove() {
    ok("{create: 'plain', mirror: 'c'}");
    ok("{create: 'mirror', mirror: 'plain', " + SERIES + "}");
    ok("{create: 'archive', sources: ['c'], " + SERIES + "}");
    fails(a, "local", 72, "{create: 'own', expireAfterSeconds: 1, " + SERIES + "}");
    a.ok("local", "{create: 'own', mirror: 'test.c', timeseries: {timeField: 't'}}");
    awaitCopy("test", "archive");
    flush(a);
    ok(MOVE);
    awaitCopy("test", "archive");
    fails(a, "test", 72, "{dropIndexes: 'archive', index: '*'}");
    ok(DELETE);
    awaitCopy("test", "mirror");
    insertTwin();
    awaitCopy("local", "own");
  }

  @Test
  void whatHasExpiredAtAMirrorStaysAwayAndTheRestIsFollowed() {
    ok("{create: 'recent', mirror: 'c', expireAfterSeconds: 86400, " + SERIES + "}");
    clusters.await(() -> Clusters.count(a, "test", "recent") == 10);
    Doc compared = a.ok("admin", "{startReplication: 'test.recent', compare: true}");
    assertThat(Clusters.number(compared, "differed")).isZero();
    ok(MOVE);
    ok("{delete: 'c', deletes: [{q: {" + daysAgo(7) + "}, limit: 0}]}");
    awaitCopy("test", "recent");
  }

  @Test
  void aReplicaClusterRepeatsDefinitionsAndMeasurements() {
    insertTwin();
    ok("{collMod: 'c', index: {name: 'm_1_t_1', hidden: true}}");
    Clusters.turn(a, "test", true);
    clusters.awaitEqual("test");
    for (String command :
        List.of(
            MOVE,
            DELETE,
            "{createIndexes: 'c', indexes: [{key: {_id: 1}}, {key: {m: 1, t: -1}}]}",
            "{collMod: 'c', timeseries: {granularity: 'hours'}}",
            "{aggregate: 'c', cursor: {}, pipeline: [{$out: {db: 'test', coll: 'd', "
                + SERIES
                + "}}]}",
            "{aggregate: 'd', cursor: {}, pipeline: [{$limit: 5}, {$out: 'c'}]}",
            "{dropIndexes: 'c', index: '*'}",
            "{drop: 'c'}")) {
      ok(command);
      clusters.awaitEqual("test");
      flush(b);
    }
  }

  @Test
  void theDailyJobCopiesTodayOnceHoweverOftenItRuns() {
    String clone = "{cloneCollection: 'copy.c', from: 'tapdb://" + a.primary().host() + "/test.c'";
    b.ok(
        "config",
        "{insert: 'jobs', documents: [{_id: 'day', at: '22:30', run: "
            + clone
            + ", upsert: true, query: {t: {$gte: '$$TODAY'}}}}]}");
    b.ok("admin", "{runJob: 'day'}");
    assertThat(b.primary().markedLevel()).isEqualTo(FeatureLevel.TIME_SERIES);
    flush(b);
    insertTwin();
    ok("{update: 'c', updates: [{q: {v: 3}, u: {$set: {corrected: true}}}]}");
    b.ok("admin", "{runJob: 'day'}");
    assertThat(content(b, "copy", "c")).hasSize(11).isSubsetOf(content(a, "test", "c"));
    assertThat(Clusters.number(b.ok("admin", clone + ", drop: true}"), "indexes")).isEqualTo(1);
    assertThat(content(b, "copy", "c")).isEqualTo(content(a, "test", "c"));
  }

  @Test
  void aBackupHasColumnsAndTheOplogAfterThem() throws IOException {
    ok(DELETE);
    insertTwin();
    BackupTool tool = new BackupTool(a);
    tool.backup();
    assertThat(tool.restore(RestorePlan.newest(tool.directory))).hasSize(20).doesNotContain(7);
  }

  @Test
  void anOlderMemberKeepsThemOut() {
    try (TestSet set = TestSet.of(2).atLevelZero()) {
      set.member(1).restartKnowing(FeatureLevel.LINKS);
      set.initiate("priority: 0").advance(3000);
      fails(set, "test", 238, "{create: 'c', " + SERIES + "}");
      fails(
          set,
          "test",
          238,
          "{aggregate: 'x', cursor: {}, pipeline: [{$out: {db: 'test', coll: 'c', "
              + SERIES
              + "}}]}");
    }
  }
}
