// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.definition;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: no path stores a document that the validator refuses, unless the request bypasses it. */
class ValidatorsTest {
  private static final String BYPASS = ", bypassDocumentValidation: true}";
  private static final String SOURCE =
      "{aggregate: 1, cursor: {}, pipeline: [{$documents: [{_id: ID, n: -1}]}, ";

  private final TestNode node = TestNode.start();

  @BeforeEach
  void createCollection() {
    node.ok("{create: 'c', validator: {n: {$gte: 0}}}");
    node.fill("c", 1, 3, "n: #");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Doc run(String request) {
    return node.run(request.startsWith("{bulkWrite") ? "admin" : "test", request);
  }

  private int invalid() {
    return node.ok("{count: 'c', query: {n: {$lt: 0}}}").get("n").int32();
  }

  @Test
  void collectionsWithTheSameRulesShareTheParsedValidator() {
    String rules =
        IntStream.range(0, 200)
            .mapToObj(i -> "f" + i + ": {bsonType: 'string', pattern: '^[a-z]+$'}")
            .collect(Collectors.joining(", ", "{$jsonSchema: {properties: {", "}}}"));
    for (String name : List.of("first", "second")) {
      node.ok("{create: '" + name + "', validator: " + rules + "}");
    }

    long parsing = allocatedBy("{insert: 'first', documents: [{f1: 'a'}]}");

    assertThat(allocatedBy("{insert: 'second', documents: [{f1: 'a'}]}")).isLessThan(parsing / 4);
  }

  private long allocatedBy(String request) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    node.ok(request);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "validationAction: 'warn'",
        "validationLevel: 'moderate'",
        "collation: {locale: 'en', strength: 2}"
      })
  void anEqualValidatorKeepsTheOtherOptionsOfItsCollection(String option) {
    node.ok("{create: 'strict', validator: {s: 'a'}}");
    node.ok("{create: 'lenient', validator: {s: 'a'}, " + option + "}");
    for (String name : List.of("strict", "lenient", "strict")) {
      node.ok("{insert: '" + name + "', documents: [{s: 'b'}]" + BYPASS);

      Doc reply = run("{update: '" + name + "', updates: [{q: {s: 'b'}, u: {$set: {s: 'A'}}}]}");

      assertThat(reply.has("writeErrors")).as(name).isEqualTo(name.equals("strict"));
    }
  }

  static Stream<String> invalidWrites() {
    String bulk = "{bulkWrite: 1, nsInfo: [{ns: 'test.c'}], ops: ";
    return Stream.of(
        "{insert: 'c', documents: [{n: -1}]",
        "{update: 'c', updates: [{q: {_id: 1}, u: {$inc: {n: -5}}}]",
        "{update: 'c', updates: [{q: {_id: 1}, u: {n: -1}}]",
        "{update: 'c', updates: [{q: {_id: 1}, u: [{$set: {n: -1}}], multi: true}]",
        "{update: 'c', updates: [{q: {n: -1}, u: {$set: {a: 1}}, upsert: true}]",
        "{update: 'c', updates: [{q: {n: -1}, u: {$set: {a: 1}}, upsert: true, multi: true}]",
        "{findAndModify: 'c', update: {$set: {n: -1}}",
        "{findAndModify: 'c', query: {_id: 9}, update: {n: -1}, upsert: true",
        bulk + "[{insert: 0, document: {n: -1}}]",
        bulk + "[{update: 0, filter: {}, updateMods: {$set: {n: -1}}}]",
        SOURCE.replace("ID", "1") + "{$out: 'c'}]",
        SOURCE.replace("ID", "1") + "{$merge: 'c'}]",
        SOURCE.replace("ID", "9") + "{$merge: 'c'}]");
  }

  @ParameterizedTest
  @MethodSource("invalidWrites")
  void aWriteIsRefusedUnlessItBypasses(String write) {
    assertThat(run(write + "}").toString())
        .contains("\"code\": 121", "failingDocumentId", "comparison failed");
    assertThat(invalid()).isZero();
    assertThat(run(write + BYPASS).toString()).doesNotContain("code");
    node.crash();
    assertThat(invalid()).as("the log is replayed without validation").isEqualTo(1);
    assertThat(run("{insert: 'c', documents: [{n: -1}]}").has("writeErrors")).isTrue();
  }

  @ParameterizedTest
  @MethodSource("invalidWrites")
  void withTheActionWarnItIsStoredAndLoggedOnce(String write) {
    node.ok("{collMod: 'c', validationAction: 'warn'}");
    run(write + "}");
    assertThat(invalid()).isEqualTo(1);
    assertThat(node.process().events())
        .filteredOn(event -> event.id() == 20294)
        .singleElement()
        .asString()
        .contains("\"test.c\"", "comparison failed");
  }

  @Test
  void withTheActionErrorAndLogItIsRefusedAndLogged() {
    node.ok("{collMod: 'c', validationAction: 'errorAndLog'}");
    assertThat(run("{insert: 'c', documents: [{n: -1}]}").has("writeErrors")).isTrue();
    assertThat(invalid()).isZero();
    assertThat(node.process().events())
        .filteredOn(event -> event.toString().contains("comparison failed"))
        .hasSize(1);
  }

  @Test
  void theLevelSaysWhichWritesAreChecked() {
    node.ok("{insert: 'c', documents: [{_id: 9, n: -1}]" + BYPASS);
    String ofInvalid = "{update: 'c', updates: [{q: {_id: 9}, u: {$inc: {n: -1}}}]}";
    String ofValid = "{update: 'c', updates: [{q: {_id: 1}, u: {$set: {n: -1}}}]}";
    Refusals.check(node, "121 " + ofInvalid);
    node.ok("{collMod: 'c', validationLevel: 'moderate'}");
    node.ok(ofInvalid);
    Refusals.check(node, "121 " + ofValid + "\n121 {insert: 'c', documents: [{}]}");
    node.ok("{collMod: 'c', validationLevel: 'off'}");
    node.ok(ofValid);
  }

  @Test
  void collModReplacesAndRemovesTheValidator() {
    node.ok("{collMod: 'c', validator: {m: 1}}");
    assertThat(options())
        .isEqualTo(
            "{'validator': {'m': 1}, 'validationLevel': 'strict', 'validationAction': 'error'}");
    node.ok("{insert: 'c', documents: [{m: 1, n: -1}]}");
    Doc report = node.ok("{validate: 'c'}");
    assertThat(report.get("nNonCompliantDocuments").int64()).isEqualTo(3);
    assertThat(report.get("valid").bool()).isTrue();
    assertThat(report.get("warnings").toString()).contains("_id 1, 2, 3");
    node.ok("{delete: 'c', deletes: [{q: {_id: 1}, limit: 1}]}");
    node.ok("{collMod: 'c', validator: {}}");
    assertThat(options()).doesNotContain("validator");
    node.ok("{insert: 'c', documents: [{}]}");
  }

  private String options() {
    return node.find("{listCollections: 1}")
        .getFirst()
        .get("options")
        .toString()
        .replace('"', '\'');
  }

  @Test
  void aValidatorSeesThePresentTime() {
    node.ok("{collMod: 'c', validator: {$expr: {$lte: ['$at', '$$NOW']}}}");
    node.ok("{insert: 'c', documents: [{}]}");
    String later =
        "{insert: 'c', documents: [{at: {$date: " + (node.clock().millis() + 500) + "}}]}";
    Refusals.check(node, "121 " + later);
    node.threads().advance(1000);
    node.ok(later);
  }

  @Test
  void theReplyToManyInvalidDocumentsStaysSmall() {
    String names =
        IntStream.range(0, 5000).mapToObj(i -> "'name" + i + "'").collect(Collectors.joining(", "));
    node.ok("{collMod: 'c', validator: {n: {$in: [" + names + "]}}}");
    Doc reply = run("{insert: 'c', ordered: false, documents: [" + "{}, ".repeat(4999) + "{}]}");
    assertThat(reply.get("writeErrors").doc().size()).isEqualTo(5000);
    assertThat(TestNode.at(reply, "writeErrors.0.errInfo").isDocument()).isTrue();
    assertThat(reply.length()).isLessThan(6 << 20);
  }

  @Test
  void mistakesInTheOptionsAreRefused() {
    node.ok("{create: 'c', validator: {n: {$gte: 0}}}");
    Refusals.check(
        node,
        """
        48 {create: 'c', validator: {n: 1}}
        14 {create: 'd', validator: 1}
        2 {create: 'd', validator: {n: {$nothing: 1}}}
        2 {create: 'd', validator: {$where: 'true'}}
        9 {create: 'd', validator: {$jsonSchema: {format: 'x'}}}
        2 {create: 'd', validationLevel: 'lax'}
        14 {collMod: 'c', validationAction: 1}
        17276 {collMod: 'c', validator: {$expr: '$$x'}}
        """);
    node.fails("admin", 72, "{create: 'd', validator: {n: 1}}");
    assertThat(options()).isEqualTo("{'validator': {'n': {'$gte': 0}}}");
  }
}
