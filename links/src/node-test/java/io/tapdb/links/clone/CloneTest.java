// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.clone;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.request.ReadAt;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clones within one node. */
class CloneTest {
  private static final String CLONE = "{cloneCollection: 'copy.c', from: 'test.c'";

  private final TestNode node = TestNode.start();

  @AfterEach
  void stop() {
    node.close();
  }

  private Doc clone(String fields) {
    return node.ok("admin", CLONE + fields + "}");
  }

  private List<String> documents(String database, String collection) {
    Doc first = node.ok(database, "{find: '" + collection + "', showRecordId: true}");
    return node.drain(database, first).stream().map(Doc::toString).toList();
  }

  private String listed(String database, String command) {
    return TestNode.show(node.ok(database, command), "cursor.firstBatch");
  }

  private void assertNothingIsLeft() {
    assertThat(node.engine().links().rows(ReadAt.NEWEST)).isEmpty();
    try (ReadView view = node.engine().links().readView(LinkId.of(""), ReadAt.NEWEST)) {
      assertThat(view.catalog().all()).noneMatch(each -> each.namespace().isUnfinishedClone());
    }
  }

  @Test
  void cloneHasTheDocumentsRecordIdsOptionsAndIndexesOfItsOrigin() {
    node.ok("{create: 'c', validator: {n: {$gt: 0}}, collation: {locale: 'fr'}}");
    node.ok("{createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n', unique: true}]}");
    node.fill("c", 1, 2500, "n: #");
    node.ok("{delete: 'c', deletes: [{q: {n: {$mod: [5, 0]}}, limit: 0}]}");

    Doc reply = clone("");

    assertThat(reply.toString()).contains("\"documents\": 2000", "\"indexes\": 2", "optime");
    assertThat(documents("copy", "c")).isEqualTo(documents("test", "c"));
    assertThat(listed("copy", "{listIndexes: 'c'}"))
        .isEqualTo(listed("test", "{listIndexes: 'c'}"));
    assertThat(listed("copy", "{listCollections: 1}")).contains("validator", "\"fr\"");
    assertNothingIsLeft();
    node.ok("copy", "{insert: 'c', documents: [{_id: 0, n: 9999}]}");
    node.crash();
    assertThat(documents("copy", "c")).hasSize(2001);
    assertThat(node.ok("copy", "{validate: 'c', full: true}").get("valid").bool()).isTrue();
  }

  @Test
  void indexesOfEveryKindKeepTheirOwnCollation() {
    node.ok("{create: 'c', collation: {locale: 'en', strength: 2}}");
    String simple = "collation: {locale: 'simple'}";
    for (String index :
        List.of(
            "key: {a: 1}, name: 'exact', unique: true, " + simple,
            "key: {b: 1}, name: 'prepared'",
            "key: {t: 'text'}, name: 'text', " + simple,
            "key: {g: '2dsphere'}, name: 'sphere'",
            "key: {h: 'hashed'}, name: 'hashed', hidden: true",
            "key: {'$**': 1}, name: 'all', wildcardProjection: {a: 1}")) {
      node.ok("{createIndexes: 'c', indexes: [{" + index + "}]}");
    }
    node.ok("{insert: 'c', documents: [{a: 'x'}, {a: 'X'}]}");
    String indexes = listed("test", "{listIndexes: 'c'}");
    node.ok("{collMod: 'c', index: {name: 'prepared', prepareUnique: true}}");

    clone("");

    assertThat(listed("copy", "{listIndexes: 'c'}")).isEqualTo(indexes);
  }

  @Test
  void nameThatIsTakenNeedsDropOrUpsert() {
    node.fill("c", 1, 3, "v: 'new'");
    node.ok("copy", "{insert: 'c', documents: [{_id: 3, v: 'old'}, {_id: 4, v: 'old'}]}");

    assertThat(node.fails("admin", 48, CLONE + "}"))
        .isEqualTo("Collection \"copy.c\" already exists; give drop or upsert");
    clone(", upsert: true");
    assertThat(documents("copy", "c"))
        .hasSize(4)
        .filteredOn(each -> each.contains("old"))
        .hasSize(1);
    clone(", drop: true");
    assertThat(documents("copy", "c")).isEqualTo(documents("test", "c"));
    assertNothingIsLeft();
  }

  @Test
  void partsLoseTheValidatorAndTheIndexesOfOtherFields() {
    node.ok("{create: 'c', validator: {b: {$exists: true}}}");
    node.ok("{createIndexes: 'c', indexes: [{key: {a: 1}, name: 'onA'}]}");
    node.ok("{createIndexes: 'c', indexes: [{key: {b: 1}, name: 'onB', unique: true}]}");
    node.fill("c", 1, 10, "a: #, b: #");

    clone(", query: {b: {$gt: 8}}, fields: ['a']");

    assertThat(listed("copy", "{find: 'c'}"))
        .isEqualTo("[{\"_id\": 9, \"a\": 9}, {\"_id\": 10, \"a\": 10}]");
    assertThat(listed("copy", "{listIndexes: 'c'}")).contains("onA").doesNotContain("onB");
    assertThat(listed("copy", "{listCollections: 1}")).doesNotContain("validator");
  }

  /** The clock shows 2042-06-15T15:06:40Z. */
  @ParameterizedTest
  @CsvSource({
    "Asia/Shanghai, 2042-06-14T16:00:00Z",
    "America/New_York, 2042-06-15T04:00:00Z",
    "Pacific/Auckland, 2042-06-15T12:00:00Z"
  })
  void todayBeginsInTheZoneOfTheServerOrOfTheRequest(String zone, Instant start) {
    for (int offset = -1; offset <= 0; offset++) {
      String at = "{$date: '" + start.plusMillis(offset) + "'}";
      node.ok("{insert: 'c', documents: [{_id: " + offset + ", at: " + at + "}]}");
    }
    String today = ", drop: true, query: {$expr: {$gte: ['$at', '$$TODAY']}}";

    clone(today + ", timezone: '" + zone + "'");
    assertThat(documents("copy", "c")).singleElement().asString().contains("\"_id\": 0");
    node.process().zone(ZoneId.of(zone));
    clone(", drop: true, query: {at: {$gte: '$$TODAY', $lt: '$$NOW'}}");
    assertThat(documents("copy", "c")).singleElement().asString().contains("\"_id\": 0");
  }

  @Test
  void failedUpsertNamesTheDocumentAndLeavesNoRow() {
    node.fill("c", 1, 3, "n: #");
    node.ok("copy", "{createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n', unique: true}]}");
    node.ok("copy", "{insert: 'c', documents: [{_id: 9, n: 2}]}");

    assertThat(node.fails("admin", 11000, CLONE + ", upsert: true}")).contains("_id 2");
    assertNothingIsLeft();
  }

  @Test
  void mirrorIsNoTargetAndItsCloneIsAnOrdinaryCollection() {
    node.fill("c", 1, 3, "");
    node.ok("copy", "{create: 'c', mirror: 'test.c'}");

    node.fails("admin", 371, CLONE + ", upsert: true}");
    node.ok("admin", "{cloneCollection: 'copy.d', from: 'c'}");
    node.ok("copy", "{insert: 'd', documents: [{_id: 'own'}]}");
  }

  @Test
  void appendOnlyCollectionIsNotReplaced() {
    node.fill("c", 1, 3, "");
    node.ok("copy", "{create: 'c', allowDelete: false, allowPurge: false}");

    node.fails("admin", 371, CLONE + ", upsert: true}");
    node.fails("admin", 371, CLONE + ", drop: true}");
  }

  @Test
  void cappedAndClusteredCollectionsAndLargeDocumentsAreCloned() {
    try (TestNode large = TestNode.with().largeLog().heapBytes(512L << 20).start()) {
      large.ok("{create: 'capped', capped: true, size: 100000, max: 5}");
      large.ok("{create: 'clustered', clusteredIndex: {key: {_id: 1}, unique: true}}");
      large.ok("{create: 'empty'}");
      large.fill("capped", 1, 20, "");
      large.fill("clustered", 1, 20, "");
      large.fill("wide", 1, 1, "text: '" + "x".repeat(15 << 20) + "'");
      large.ok("{insert: 'wide', documents: [{_id: '" + "k".repeat(8000) + "'}]}");

      large.ok("admin", "{cloneDatabase: 'copy', from: 'test'}");

      assertThat(TestNode.show(large.ok("copy", "{dbHash: 1}"), "collections"))
          .isEqualTo(TestNode.show(large.ok("{dbHash: 1}"), "collections"));
    }
  }

  @Test
  void databaseIsClonedWithItsViewsOrNotAtAll() {
    node.fill("a", 1, 2, "");
    node.fill("c", 1, 3, "");
    node.ok("{create: 'v', viewOn: 'c', pipeline: [{$match: {_id: 3}}]}");
    node.ok("copy", "{create: 'c'}");
    String request = "{cloneDatabase: 'copy', from: 'test'";

    node.fails("admin", 48, request + "}");
    assertThat(documents("copy", "a")).isEmpty();
    for (int run = 0; run < 2; run++) {
      assertThat(node.ok("admin", request + ", drop: true}").toString())
          .contains("\"collections\": 3", "\"documents\": 5");
    }
    assertThat(listed("copy", "{find: 'v'}")).isEqualTo("[{\"_id\": 3}]");
  }

  @Test
  void namesThatLookLikeAddressesAreCloned() {
    List<String> names = List.of("events:2024", "a://b", "who@where?");
    names.forEach(name -> node.fill(name, 1, 2, ""));

    node.ok("admin", "{cloneDatabase: 'copy', from: 'test'}");

    names.forEach(name -> assertThat(documents("copy", name)).hasSize(2));
    assertNothingIsLeft();
  }

  @Test
  void requestIsReadFromItsRowAsItWas() {
    String text = "x".repeat((256 << 10) - Json.parse("{a: ''}").length());
    for (String from : List.of("test", "tapdb://a:1,b:2/test?credential=c")) {
      Doc largest =
          Json.parse("{cloneDatabase: 'copy', from: '" + from + "', query: {a: '" + text + "'}}");
      for (String name : List.of("events:2024", "a://b", "who@where?")) {
        CloneRequest request = CloneRequest.parse(largest, field -> false).forCollection(name);

        assertThat(CloneRequest.decode(request.encode()).origin()).isEqualTo(request.origin());
      }
    }
  }

  @Test
  void agesTravelAndExpiryCanStayOff() {
    node.ok("admin", "{setParameter: 1, ttlMonitorEnabled: false}");
    node.ok("{create: 'c', expireAfterSeconds: 100}");
    node.fill("c", 1, 3, "");
    node.threads().advance(101_000);
    node.fill("c", 4, 5, "");
    clone(", expiry: false");
    node.ok("admin", "{cloneCollection: 'copy.d', from: 'test.c'}");

    node.ok("admin", "{setParameter: 1, ttlMonitorEnabled: true}");
    node.threads().advance(61_000);

    assertThat(documents("copy", "c")).hasSize(5);
    assertThat(documents("copy", "d")).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'copy.c'                                      | 40414 | from
          'copy', from: 'test.c'                        | 73    | cloneDatabase
          'config.jobs', from: 'test.c'                 | 73    | the node's own
          'admin.system.users', from: 'test.c'          | 73    | the node's own
          'test.c', from: 'c'                           | 72    | itself
          'copy.c', from: 'test.none'                   | 26    | test.none
          'copy.c', from: 'tapdb://u:secret@h/'         | 72    | credential
          'copy.c', from: 'http://h'                    | 72    | tapdb://
          'copy.c', from: 'test.c', drop: true, upsert: true | 72 | not both
          'copy.c', from: 'test.c', query: {a: {$no: 1}} | 2    | $no
          'copy.c', from: 'test.c', fields: ['a..b']    | 2     | a..b
          'copy.c', from: 'test.c', fields: 'a'         | 14    | array
          'copy.c', from: 'test.c', timezone: 'Mars'    | 2     | Mars
          'copy.c', from: 'test.c', parallel: true      | 40415 | parallel
          """)
  void wrongRequestIsRefusedWithItsCause(String request, int code, String cause) {
    node.fill("c", 1, 1, "");

    assertThat(node.fails("admin", code, "{cloneCollection: " + request + "}"))
        .contains(cause)
        .doesNotContain("secret");
    assertNothingIsLeft();
  }
}
