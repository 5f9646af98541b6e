// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.auth.access.TestClient;
import io.tapdb.replica.level.FeatureLevel;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs on one node, whose clock begins at 2042-06-15T15:06:40Z. */
class JobsTest {
  private static final String RUN =
      "run: {cloneCollection: 'copy.c', from: 'test.c', upsert: true, query: {at: {$gte: '$$TODAY'}}}";

  private final TestNode node = TestNode.start();

  @AfterEach
  void stop() {
    node.close();
  }

  private static String insert(String fields) {
    return "{insert: 'jobs', documents: [{_id: 'syncDB', " + fields + "}]}";
  }

  private static String date(long millis) {
    return "{$date: {$numberLong: '" + millis + "'}}";
  }

  private void schedule(String fields) {
    node.ok("config", insert(fields));
    node.threads().advance(1000);
  }

  /** Stores a job without the checks of a client's write, as an earlier version may have. */
  private void storeUnchecked(Doc job) {
    Function<DocumentEdit, Doc> put =
        edit -> {
          edit.put(Job.STORED, job);
          return job;
        };
    WriteListener<Doc> listener =
        new WriteListener<>() {
          @Override
          public void committed(Doc answer, OpTime at) {}

          @Override
          public void failed(RuntimeException failure) {
            throw failure;
          }
        };
    node.engine().system().edit(Operation.UNSTOPPABLE, false, put, listener);
  }

  private void moveTo(Instant time) {
    node.clock().advance(time.toEpochMilli() - node.clock().millis());
    node.threads().advance(2000);
  }

  private String job(String path) {
    return TestNode.show(node.ok("config", "{find: 'jobs'}"), "cursor.firstBatch.0." + path);
  }

  private String copied() {
    return TestNode.show(node.ok("copy", "{distinct: 'c', key: '_id'}"), "values");
  }

  private void add(int id, Instant at) {
    node.ok("{insert: 'c', documents: [{_id: " + id + ", at: {$date: '" + at + "'}}]}");
  }

  @ParameterizedTest
  @CsvSource({
    "Asia/Shanghai, 2042-06-16T14:30:00Z, 2042-06-15T16:00:00Z",
    "America/New_York, 2042-06-16T02:30:00Z, 2042-06-15T04:00:00Z"
  })
  void copiesTheDayEveryEveningByTheClockOfTheServer(
      String zone, Instant evening, Instant midnight) {
    node.process().zone(ZoneId.of(zone));
    add(1, midnight.minusMillis(1));
    add(2, midnight);
    schedule("at: '22:30', from: ISODate('2019-01-01'), until: ISODate('2047-12-31'), " + RUN);
    assertThat(job("nextRun")).contains(evening.toString());

    moveTo(evening.minusSeconds(5));
    assertThat(copied()).isEqualTo("[]");
    moveTo(evening);

    assertThat(copied()).isEqualTo("[2]");
    assertThat(job("lastRun")).contains("\"ok\": 1", "\"documents\": 1");
    assertThat(job("nextRun")).contains(evening.plus(Duration.ofDays(1)).toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UTC              | timezone: 'Asia/Seoul',  | 2043-03-05T00:00:00+09:00 | 2043-03-05T02:00:00Z
          Asia/Seoul       | ""                       | 2043-03-05T00:00:00+09:00 | 2043-03-05T02:00:00Z
          America/New_York | ""                       | 2043-03-05T23:00:00-05:00 | 2043-03-05T16:00:00Z
          America/New_York | ""                       | 2043-03-05T00:00:00Z      | 2043-03-05T16:00:00Z
          """)
  void aTimeStandsForItsDayInTheZoneOfTheJob(String server, String zone, String day, Instant run) {
    node.process().zone(ZoneId.of(server));
    String date = "{$date: '" + day + "'}";

    schedule("at: '11:00', " + zone + " from: " + date + ", until: " + date + ", " + RUN);

    assertThat(job("nextRun")).contains(run.toString());
    assertThat(job("until")).contains("2043-03-05T00:00:00Z");
  }

  @Test
  void aDayMayBeATextAndIsStoredAsADate() {
    schedule(
        "at: '11:00', timezone: 'Asia/Seoul', from: '2096-01-01', until: '2096-02-29', " + RUN);

    assertThat(job("nextRun")).contains("2096-01-01T02:00:00Z");
    assertThat(job("until")).contains("2096-02-29T00:00:00Z");
  }

  @Test
  void aStoredTimeKeepsItsDayUntilItIsChanged() {
    String stored = "from: {$date: '2043-03-04T15:00:00Z'}";
    schedule("at: '11:00', timezone: 'Asia/Seoul', " + RUN);
    Doc old =
        Json.parse(
            "{_id: 'syncDB', at: '11:00', timezone: 'Asia/Seoul', " + stored + ", " + RUN + "}");
    storeUnchecked(old);
    node.threads().advance(2000);

    node.ok("config", "{update: 'jobs', updates: [{q: {}, u: {$set: {at: '12:00'}}}]}");
    node.threads().advance(1000);
    assertThat(job("nextRun")).contains("2043-03-04T03:00:00Z");

    String changed = stored.replace("03-04", "03-09");
    node.ok("config", "{update: 'jobs', updates: [{q: {}, u: {$set: {" + changed + "}}}]}");
    node.threads().advance(1000);
    assertThat(job("nextRun")).contains("2043-03-10T03:00:00Z");
  }

  @Test
  void zoneOfTheJobComesBeforeThatOfTheServer() {
    node.process().zone(ZoneId.of("America/New_York"));
    add(1, Instant.parse("2042-06-14T16:00:00Z"));
    schedule("at: '23:30', timezone: 'Asia/Shanghai', " + RUN);

    moveTo(Instant.parse("2042-06-15T15:30:00Z"));

    assertThat(copied()).isEqualTo("[1]");
  }

  @Test
  void runThatWasBrokenOffIsRepeatedWithItsOwnDay() {
    add(1, Instant.parse("2042-06-14T10:00:00Z"));

    schedule("at: '23:59', lastRun: {begun: {$date: '2042-06-14T23:59:00Z'}}, " + RUN);
    node.threads().advance(1000);

    assertThat(copied()).isEqualTo("[1]");
    assertThat(job("lastRun.ok")).isEqualTo("1");
  }

  @Test
  void runOfAnImpossibleDayDoesNotEndTheNode() {
    add(1, node.clock().instant());

    schedule("at: '23:59', lastRun: {begun: " + date(Long.MIN_VALUE) + "}, " + RUN);
    node.threads().advance(1000);

    assertThat(job("lastRun.ok")).isEqualTo("1");
  }

  @Test
  void missedDayIsRecordedAndAChangedTimeIsPlanned() {
    add(1, node.clock().instant());
    schedule("at: '22:30', " + RUN);

    moveTo(Instant.parse("2042-06-16T00:10:00Z"));
    assertThat(job("lastRun.errmsg")).contains("missed");
    assertThat(copied()).isEqualTo("[]");

    node.ok("config", "{update: 'jobs', updates: [{q: {}, u: {$set: {at: '6:00'}}}]}");
    node.threads().advance(1000);
    assertThat(job("nextRun")).contains("2042-06-16T06:00:00Z");
    node.ok("config", "{update: 'jobs', updates: [{q: {}, u: {$set: {enabled: false}}}]}");
    node.threads().advance(1000);
    assertThat(job("nextRun")).isEqualTo("missing");
  }

  @Test
  void listOfCommandsEndsAtTheFirstFailureAndThirtyRunsAreKept() {
    node.fill("c", 1, 2, "");
    schedule(
        "at: '22:30', run: [{cloneDatabase: 'copy', from: 'test', drop: true},"
            + " {cloneCollection: 'copy.d', from: 'other.d', drop: true}]");

    assertThat(node.fails("admin", 26, "{runJob: 'syncDB'}")).contains("other.d");
    assertThat(job("lastRun")).contains("\"ok\": 0", "\"documents\": 2", "other.d");
    node.ok("other", "{insert: 'd', documents: [{}]}");
    for (int run = 0; run < 31; run++) {
      assertThat(TestNode.show(node.ok("admin", "{runJob: 'syncDB'}"), "documents")).isEqualTo("3");
    }
    Value runs = TestNode.at(node.ok("config", "{find: 'jobRuns'}"), "cursor.firstBatch.0.runs");
    assertThat(runs.doc().size()).isEqualTo(30);

    node.ok("config", "{delete: 'jobs', deletes: [{q: {}, limit: 0}]}");
    node.threads().advance(1000);
    assertThat(node.ok("config", "{count: 'jobRuns'}").get("n").int32()).isZero();
    node.fails("admin", 4, "{runJob: 'syncDB'}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          at: '25:00', RUN                                             | time of day
          RUN                                                          | job.at
          at: '22:30', every: 'week', RUN                              | weekly
          at: '22:30', timezone: 'Nowhere', RUN                        | Nowhere
          at: '22:30', until: '2097-02-29', RUN                        | a day such as
          at: '22:30', from: '2019', RUN                               | date
          at: '22:30', from: ISODate('2020-01-02'), until: ISODate('2020-01-01'), RUN | before
          at: '22:30', from: LAST, until: LAST, RUN                    | 9999
          at: '22:30', run: {cloneDatabase: 'a', from: 'tapdb://h/?ssl=1', drop: true} | ssl
          at: '22:30', nextRun: 5, RUN                                 | nextRun
          at: '22:30', on: [1], RUN                                    | job.on
          at: '22:30', run: []                                         | commands
          at: '22:30', run: {delete: 'c'}                              | delete
          at: '22:30', run: {cloneCollection: 'a.b', from: 'c'}        | second run
          at: '22:30', run: {cloneCollection: 'a.b', from: 'c', drop: true, query: {$x: 1}} | $x
          """)
  void wrongJobIsRefusedWhenItIsWritten(String fields, String cause) {
    String job = fields.replace("RUN", RUN).replace("LAST", date(Long.MAX_VALUE));
    Doc reply = node.run("config", insert(job));

    assertThat(TestNode.show(reply, "writeErrors.0.errmsg")).contains(cause);
  }

  @Test
  void jobsOfOneMomentWaitForAPlaceAndForTheirTarget() {
    node.fill("c", 1, 2, "");
    for (int id = 0; id < 40; id++) {
      String run = "{cloneCollection: 'copy.c" + id % 36 + "', from: 'test.c', upsert: true";
      String job = "{_id: '" + id + "', at: '15:07', run: " + run + ", fields: ['f" + id + "']}}";
      node.ok("config", "{insert: 'jobs', documents: [" + job + "]}");
    }
    node.threads().advance(1000);

    moveTo(Instant.parse("2042-06-15T15:07:00Z"));

    Doc succeeded = node.ok("config", "{count: 'jobs', query: {'lastRun.ok': 1}}");
    assertThat(succeeded.get("n").int32()).isEqualTo(40);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {dropUser: 'u'}                                                  | u@shop, has been dropped
          {revokeRolesFromUser: 'u', roles: [{role: 'read', db: 'test'}]}  | lacks the action find
          """)
  void jobRunsOnlyWhileItsAuthorCouldRunIt(String change, String cause) {
    try (TestNode secured = TestClient.secured().start()) {
      TestClient admin = TestClient.member(secured);
      String roles =
          "[{role: 'readWrite', db: 'config'}, {role: 'readWrite', db: 'copy'},"
              + " {role: 'read', db: 'test'}]";
      admin.ok("shop", "{createUser: 'u', pwd: 'pw', roles: " + roles + "}");
      admin.ok("shop", "{createUser: 'v', pwd: 'pw', roles: " + roles + "}");
      admin.ok("test", "{create: 'c'}");
      String job = insert("at: '15:07', author: {user: 'v', db: 'shop'}, " + RUN);
      TestClient.of(secured, "u").ok("config", job);
      secured.threads().advance(1000);
      assertThat(nextRun(secured)).contains("\"user\": \"u\"", "\"ok\": 1");

      admin.ok("shop", change);
      assertThat(nextRun(secured)).contains("\"code\": 13", cause);

      String edit = "{update: 'jobs', updates: [{q: {}, u: {$set: {description: 'mine'}}}]}";
      TestClient.of(secured, "v").ok("config", edit);
      TestClient.of(secured, "v")
          .ok("config", edit.replace("$set: {description", "$unset: {author"));
      secured.crash();
      assertThat(nextRun(secured)).contains("\"user\": \"v\"", "\"ok\": 1");
    }
  }

  /** Moves the clock to the next run of the one job, and returns the job after it. */
  private static String nextRun(TestNode secured) {
    Supplier<Value> job =
        () ->
            TestNode.at(
                TestClient.member(secured).ok("config", "{find: 'jobs'}"), "cursor.firstBatch.0");
    secured.clock().advance(job.get().doc().get("nextRun").int64() - secured.clock().millis());
    secured.threads().advance(2000);
    return job.get().toString();
  }

  @Test
  void theFirstJobThatIsValidRaisesTheFeatureLevel() {
    assertThat(node.run("config", insert("at: 1, " + RUN)).has("writeErrors")).isTrue();
    assertThat(node.node().levels().current()).isZero();

    schedule("at: '22:30', " + RUN);
    assertThat(node.node().levels().current()).isEqualTo(FeatureLevel.LINKS);
  }

  @Test
  void aRequestThatIsRefusedDoesNotRaiseTheFeatureLevel() {
    String job = "{_id: 'j', at: '6:00', " + RUN + "}";
    for (String write :
        List.of(
            "{insert: 'jobs', documents: [" + job + "], foo: 1}",
            "{insert: 'jobs', documents: [" + job + "], ordered: 'yes'}",
            "{insert: 'jobs', documents: [" + job + "], writeConcern: {w: 2}}",
            "{update: 'jobs', updates: [{q: {}, u: " + job + ", upsert: true}, {q: {}}]}",
            "{findAndModify: 'jobs', upsert: true}")) {
      assertThat(node.run("config", write).has("errmsg")).as(write).isTrue();
      assertThat(node.node().levels().current()).as(write).isZero();
    }
    String bulk =
        "{bulkWrite: 1, nsInfo: [{ns: 'config.jobs'}], ops: [{insert: 0, document: " + job + "}], ";
    for (String wrong : List.of("errorsOnly: 'yes'", "cursor: 1")) {
      assertThat(node.run("admin", bulk + wrong + "}").has("errmsg")).as(wrong).isTrue();
      assertThat(node.node().levels().current()).as(wrong).isZero();
    }
  }

  @Test
  void noKindOfWriteGetsPastTheCheck() {
    schedule("at: '22:30', " + RUN);
    node.ok("{insert: 'c', documents: [{_id: 'syncDB', at: '6:00', " + RUN + "}]}");

    for (String write :
        List.of(
            "{update: 'jobs', updates: [{q: {}, u: {$set: {at: 1}}}], bypassDocumentValidation: true}",
            "{findAndModify: 'jobs', update: {$unset: {run: 1}}}",
            "{create: 'jobs', sources: ['test.c']}",
            "{collMod: 'jobs', sources: ['test.c']}",
            "{insert: 'jobRuns', documents: [{}]}")) {
      assertThat(node.run("config", write).toString()).as(write).contains("errmsg");
    }
    for (String stage :
        List.of(
            "$out: {db: 'config', coll: 'jobs'}", "$merge: {into: {db: 'config', coll: 'jobs'}}")) {
      assertThat(
              node.run("test", "{aggregate: 'c', pipeline: [{" + stage + "}], cursor: {}}")
                  .has("errmsg"))
          .isTrue();
    }
    node.fails("admin", 20, "{renameCollection: 'test.c', to: 'config.jobs', dropTarget: true}");
    assertThat(job("at")).isEqualTo("\"22:30\"");
  }

  @Test
  void onlyAUserWhoCouldRunItsCommandsMayWriteOrRunAJob() {
    try (TestNode secured = TestClient.secured().start()) {
      TestClient admin = TestClient.member(secured);
      String manager = "{role: 'clusterManager', db: 'admin'}";
      admin.ok("shop", "{createUser: 'u', pwd: 'pw', roles: [" + manager + "]}");
      admin.ok("test", "{create: 'c'}");
      TestClient user = TestClient.of(secured, "u");
      String job = insert("at: '22:30', " + RUN);

      assertThat(TestNode.show(user.run("config", job), "writeErrors.0.code")).isEqualTo("13");
      admin.ok("config", job);
      assertThat(user.code("admin", "{runJob: 'syncDB'}")).isEqualTo(13);
      admin.ok(
          "shop",
          "{grantRolesToUser: 'u', roles: [{role: 'readWrite', db: 'copy'}, {role: 'read', db: 'test'}]}");
      user.ok("admin", "{runJob: 'syncDB'}");
    }
  }
}
