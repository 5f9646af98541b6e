// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.tools.Main;
import io.tapdb.tools.definitions.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Partial backups, definitions and restores between two running nodes, a and b. */
@Tag("release")
class IntoSetTest {
  @TempDir static Path data;
  private static RunningServer a;
  private static RunningServer b;
  private static RawClient atA;
  private static RawClient atB;

  @TempDir Path dir;

  private record Outcome(int code, String out, String err) {}

  /** db1.mt has 300 documents for each of the last ten days, today being day 0. */
  @BeforeAll
  static void start() throws IOException {
    a = RunningServer.start(data.resolve("a"), Map.of("ttlMonitorEnabled", "false"));
    b = RunningServer.start(data.resolve("b"), Map.of("ttlMonitorEnabled", "false"));
    atA = a.client();
    atB = b.client();
    DocWriter insert = new DocWriter().put("insert", "mt").openArray("documents");
    long now = System.currentTimeMillis();
    for (int id = 0; id < 3000; id++) {
      insert
          .addOpen()
          .put("_id", id)
          .put("day", id / 300)
          .putDate("at", now - id / 300 * 86_400_000L);
      insert.put("col1", id).put("col2", "x").put("col4", "y").close();
    }
    atA.run("db1", insert.close().build());
    ok(
        atA,
        "db1",
        "{createIndexes: 'mt', indexes: [{key: {col1: 1}, name: 'col1', unique: true}]}");
    ok(atA, "db1", "{create: 'recent', viewOn: 'mt', pipeline: [{$match: {day: 0}}]}");
    ok(atA, "shop", "{create: 'ORDERS', capped: true, size: 4096}");
    ok(atA, "shop", "{insert: 'ORDERS', documents: [{m: 'ORDER 1'}]}");
    ok(atA, "shop", "{createUser: 'clerk', pwd: 'pw', roles: ['read']}");
  }

  @AfterEach
  void emptyB() {
    Stream.of("db1", "db2", "shop").forEach(each -> ok(atB, each, "{dropDatabase: 1}"));
  }

  @AfterAll
  static void stop() throws IOException {
    atA.close();
    atB.close();
    a.close();
    b.close();
  }

  private static Doc ok(RawClient client, String database, String json) {
    Doc reply = client.run(database, Json.parse(json));
    assertThat(reply.toString()).doesNotContain("errmsg");
    return reply;
  }

  private static String uri(RunningServer server) {
    return "tapdb://127.0.0.1:" + server.port();
  }

  private static String hashes(RawClient client, String database) {
    return ok(client, database, "{dbHash: 1}").get("collections").toString();
  }

  private static int count(String database, String collection, String filter) {
    String command = "{count: '" + collection + "', query: " + filter + "}";
    return ok(atB, database, command).get("n").int32();
  }

  private static Outcome run(List<String> first, String... more) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Main.commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new));
    return new Outcome(code, out.toString(), err.toString());
  }

  private static String succeeded(Outcome outcome) {
    assertThat(outcome.code()).as("%s", outcome).isZero();
    return outcome.out();
  }

  private String backup(String... options) {
    return succeeded(run(List.of("backup", uri(a), "--dir", dir.toString()), options));
  }

  private Outcome tryRestore(String... options) {
    return run(List.of("restore", uri(b), "--dir", dir.toString()), options);
  }

  private String restore(String... options) {
    return succeeded(tryRestore(options));
  }

  private static String online(String... options) {
    return succeeded(run(List.of("restore", uri(b), "--from", uri(a)), options));
  }

  @Test
  void wholeBackupIsRestoredWithAllCollectionsOrNone() {
    backup();
    ok(atB, "shop", "{create: 'ORDERS'}");

    assertThat(tryRestore().err())
        .contains("Collection \"shop.ORDERS\" already exists; use --drop, --upsert or --as NAME");
    assertThat(count("db1", "mt", "{}")).isZero();
    assertThat(restore("--ns", "shop.ORDERS", "--as", "shop.ORDERS2"))
        .contains("Starting restore of collection \"shop.ORDERS\" as of 20", "100%")
        .contains("Restored collection \"shop.ORDERS2\" with 1 document and 1 index in ");
    assertThat(count("shop", "ORDERS", "{}")).isZero();

    assertThat(restore("--drop")).contains("also has 1 user and 0 roles; --users restores them");
    assertThat(hashes(atB, "db1")).isEqualTo(hashes(atA, "db1"));
    assertThat(ok(atB, "shop", "{listCollections: 1}").toString()).contains("capped");
    assertThat(ok(atB, "db1", "{listIndexes: 'mt'}").toString()).contains("unique");
  }

  @Test
  void usersAreAddedOnRequestAndNeverReplaced() {
    assertThat(online("--ns", "shop", "--users")).contains("Restored 1 user and 0 roles");
    ok(atB, "shop", "{updateUser: 'clerk', roles: ['readWrite']}");

    assertThat(online("--ns", "shop", "--users", "--drop"))
        .contains("shop.clerk exists and is kept");
    assertThat(ok(atB, "shop", "{usersInfo: 1}").toString()).contains("readWrite");
    assertThat(ok(atB, "admin", "{listCollections: 1}").toString()).doesNotContain("tempusers");
  }

  @Test
  void severalUsersAllArrive() {
    List<String> users = List.of("ann", "bob", "eve");
    users.forEach(user -> ok(atA, "db1", "{createUser: '" + user + "', pwd: 'pw', roles: []}"));
    try {
      assertThat(online("--ns", "db1.mt", "--users")).contains("Restored 3 users");

      assertThat(ok(atB, "db1", "{usersInfo: 1}").toString()).contains(users);
    } finally {
      ok(atA, "db1", "{dropAllUsersFromDatabase: 1}");
      ok(atB, "db1", "{dropAllUsersFromDatabase: 1}");
    }
  }

  @Test
  void usersAreNotRestoredOverACollectionOfTheTarget() {
    ok(atB, "admin", "{insert: 'tempusers', documents: [{_id: 'mine'}]}");
    try {
      Outcome refused = run(List.of("restore", uri(b), "--from", uri(a), "--users"));

      assertThat(refused.err()).contains("admin.tempusers", "rename that collection");
      assertThat(count("admin", "tempusers", "{}")).isEqualTo(1);
      assertThat(count("db1", "mt", "{}")).isZero();
    } finally {
      ok(atB, "admin", "{drop: 'tempusers'}");
    }
  }

  @Test
  void usersOfADatabaseComeWithOneOfItsCollectionsOrAlone() {
    ok(atA, "admin", "{createRole: 'audit', privileges: [], roles: []}");
    ok(atA, "db1", "{createUser: 'trader', pwd: 'pw', roles: ['read']}");
    try {
      assertThat(online("--ns", "admin", "--users")).contains("Restored 0 users and 1 role");
      assertThat(online("--ns", "db1.mt", "--users")).contains("Restored 1 user and 0 roles");
    } finally {
      ok(atA, "admin", "{dropRole: 'audit'}");
      ok(atA, "db1", "{dropUser: 'trader'}");
    }
  }

  @Test
  void setIsCopiedIntoItselfOnlyUnderAnotherName() {
    ok(atB, "db2", "{insert: 'who@events://2024', documents: [{_id: 1}, {_id: 2}]}");
    List<String> itself = List.of("restore", uri(b), "--from", uri(b), "--ns", "db2");

    assertThat(run(itself, "--query", "{_id: 1}", "--drop").err()).contains("the target itself");
    assertThat(run(itself, "--query", "{_id: 1}", "--drop", "--as", "db2").err())
        .contains("the target itself");
    String clone = "{cloneDatabase: 'db2', from: '" + uri(b) + "', query: {_id: 1}, drop: true}";
    assertThat(atB.run("admin", Json.parse(clone)).toString()).contains("the target itself");
    succeeded(run(itself, "--as", "db1"));

    assertThat(count("db1", "who@events://2024", "{}")).isEqualTo(2);
  }

  @Test
  void partialBackupHasTheLastSevenDaysAndSomeFields() {
    String weekAgo = "{$dateSubtract: {startDate: '$$NOW', unit: 'day', amount: 7}}";
    String week = "{$expr: {$gt: ['$at', " + weekAgo + "]}}";

    assertThat(backup("--ns", "db1.mt", "--query", week, "--fields", "col1,day"))
        .contains("Copied 2100 documents");

    assertThat(restore()).contains("partial");
    assertThat(count("db1", "mt", "{day: {$lt: 7}, col1: {$exists: true}, col2: null, col4: null}"))
        .isEqualTo(count("db1", "mt", "{}"))
        .isEqualTo(2100);
    assertThat(count("shop", "ORDERS", "{}")).isZero();
  }

  @Test
  void partialBackupHasTheDocumentsOfACollectionInMemory() {
    ok(atA, "db2", "{create: 'c', storage: 'memory'}");
    ok(atA, "db2", "{insert: 'c', documents: [{}]}");
    backup("--ns", "db2");
    ok(atA, "db2", "{dropDatabase: 1}");

    restore();

    assertThat(count("db2", "c", "{}")).isEqualTo(1);
  }

  @Test
  void oneDayIsUpsertedOnlineAndADatabaseGetsAnotherName() {
    ok(atB, "db1", "{insert: 'mt', documents: [{_id: 900, old: 1}, {_id: 1, old: 1}]}");

    online("--ns", "db1.mt", "--query", "{day: 3}", "--upsert");
    assertThat(count("db1", "mt", "{day: 3}")).isEqualTo(300);
    assertThat(count("db1", "mt", "{day: {$ne: 3}}")).isEqualTo(1);

    assertThat(online("--ns", "db1", "--as", "db2")).contains("Restored view \"db2.recent\"");
    assertThat(count("db2", "recent", "{}")).isEqualTo(300);
  }

  @Test
  void documentsPastTheirAgeAreCountedAndCanBeKept() {
    ok(
        atA,
        "db2",
        "{createIndexes: 'c', indexes: [{key: {at: 1}, name: 'at', expireAfterSeconds: 9}]}");
    ok(
        atA,
        "db2",
        "{insert: 'c', documents: [{at: ISODate('2020-01-01')}, {at: ISODate('2020-01-02')}, {}]}");
    try {
      assertThat(online("--ns", "db2"))
          .contains("2 documents are past their age and will be removed");
      assertThat(online("--ns", "db2", "--upsert", "--no-expiry"))
          .contains("will be removed; to keep them, run collMod");
      assertThat(online("--ns", "db2", "--drop", "--no-expiry")).contains("expiry is off");
      assertThat(ok(atB, "db2", "{listCollections: 1}").toString()).contains("\"expiry\": false");
    } finally {
      ok(atA, "db2", "{dropDatabase: 1}");
    }
  }

  private void edit(String file, String before, String after) throws IOException {
    Path path = dir.resolve("definitions").resolve(file);
    assertThat(Files.readString(path)).contains(before);
    Files.writeString(path, Files.readString(path).replace(before, after));
  }

  @Test
  void definedIndexesKeepTheirOwnCollation() throws IOException {
    ok(atA, "db2", "{create: 'c', collation: {locale: 'en', strength: 2}}");
    String exact = "{key: {a: 1}, name: 'a', collation: {locale: 'simple'}}";
    ok(atA, "db2", "{createIndexes: 'c', indexes: [" + exact + "]}");
    backup("--definitions", "--ns", "db2");
    String inheriting = "{key: {b: 1}, name: 'b'}";
    edit("collections/db2.c.json", "\"indexes\": [", "\"indexes\": [" + inheriting + ",");
    ok(atA, "db2", "{dropDatabase: 1}");

    restore("--definitions");

    assertThat(restore("--definitions")).isEqualToIgnoringNewLines("Nothing to change");
    assertThat(Endpoint.documents(firstBatch("db2", "{listIndexes: 'c'}")))
        .map(index -> index.get("name").string() + " " + index.has("collation"))
        .containsExactly("_id_ true", "b true", "a false");
  }

  private static Value firstBatch(String database, String command) {
    return ok(atB, database, command).get("cursor").doc().get("firstBatch");
  }

  @Test
  void indexStaysIfTheDocumentsDoNotFitItsReplacement() throws IOException {
    backup("--definitions", "--ns", "db1.mt");
    ok(atB, "db1", "{createIndexes: 'mt', indexes: [{key: {col1: 1}, name: 'col1'}]}");
    ok(atB, "db1", "{insert: 'mt', documents: [{_id: 1, col1: 1}, {_id: 2, col1: 1}]}");

    assertThat(tryRestore("--definitions", "--drop").err()).contains("E11000");
    assertThat(ok(atB, "db1", "{listIndexes: 'mt'}").toString())
        .contains("col1")
        .doesNotContain("unique");

    ok(atB, "db1", "{delete: 'mt', deletes: [{q: {_id: 2}, limit: 1}]}");
    assertThat(restore("--definitions", "--drop")).contains("rebuild the index col1");
    assertThat(restore("--definitions")).isEqualToIgnoringNewLines("Nothing to change");
  }

  @Test
  void definitionsAreEditedShownAndApplied() throws IOException {
    assertThat(backup("--definitions")).contains("Collection db1.mt to ", "jobs.json");
    restore("--definitions");
    assertThat(restore("--definitions")).isEqualToIgnoringNewLines("Nothing to change");
    ok(atB, "db1", "{insert: 'mt', documents: [{_id: 1}]}");
    edit(
        "collections/db1.mt.json",
        "\"options\": {}",
        "\"options\": {\"expireAfterSeconds\": 3600}");
    edit("parameters.json", "\"ttlMonitorSleepSecs\": 60", "\"ttlMonitorSleepSecs\": 70");
    String job = "{_id: 'j', at: '22:30', run: {cloneDatabase: 'x', from: 'y', drop: true}}";
    edit("jobs.json", "[]", "[" + job + "]");

    assertThat(restore("--definitions", "--dry-run"))
        .contains("db1.mt: change expireAfterSeconds none -> 3600", "jobs: schedule j")
        .contains("ttlMonitorSleepSecs 60 -> 70", "Would make 3 changes");
    assertThat(count("config", "jobs", "{}")).isZero();
    assertThat(restore("--definitions")).contains("Made 3 changes");
    assertThat(restore("--definitions")).isEqualToIgnoringNewLines("Nothing to change");
    assertThat(count("db1", "mt", "{}")).isEqualTo(1);

    edit("collections/db1.mt.json", "3600", "60");
    edit("collections/shop.ORDERS.json", "\"capped\": true", "\"capped\": false");
    assertThat(tryRestore("--definitions").err()).contains("capped", "Nothing was changed");
    edit("jobs.json", "22:30", "late");
    assertThat(tryRestore("--definitions").err()).contains("jobs.json", "time of day");
    assertThat(ok(atB, "db1", "{listCollections: 1}").toString()).contains("3600");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --ns nothing.here        | has no collection "nothing.here"
          --as x                   | --as needs exactly one --ns
          --drop --upsert          | --drop does not go with --upsert
          --ns a --as b --users    | --users does not go with --as
          --dry-run                | --dry-run needs --definitions
          --query {day             | --query is not JSON
          --query {day:{$no:1}}    | $no
          --timezone Mars          | Mars
          --ns db1 --as config     | the node's own
          --definitions            | --from does not go with --definitions
          """)
  void wrongOptionsAreRefusedInOneLine(String options, String cause) {
    Outcome outcome = run(List.of("restore", uri(b), "--from", uri(a)), options.split(" ", -1));

    assertThat(outcome.code()).isNotZero();
    assertThat(outcome.err().strip()).contains(cause).hasLineCount(1);
  }
}
