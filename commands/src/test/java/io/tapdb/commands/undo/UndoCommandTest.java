// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.port.Connection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of mistake, with good writes after it. */
class UndoCommandTest {
  private final UndoNode set = new UndoNode();
  private final TestNode node = set.node;
  private String before;

  @BeforeEach
  void fill() {
    node.fill("c", 1, 30, "price: 100, at: {city: 'Linz', zip: #}, n: #");
    before = set.all("c").toString();
  }

  @AfterEach
  void stop() {
    set.close();
  }

  private static void assertCounts(Doc report, long restored, long conflicts) {
    assertThat(List.of(report.get("restored").int64(), report.get("conflicts").int64()))
        .as("%s", report)
        .containsExactly(restored, conflicts);
  }

  private void assertIs(int id, String json) {
    assertThat(String.valueOf(set.one("c", id))).isEqualTo(Json.parse(json).toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "update: 'c', updates: [{q: {}, u: {$set: {price: 0, new: 1}, $unset: {'at.city': 1}}, multi: true}]",
        "update: 'c', updates: [{q: {}, u: [{$replaceWith: {x: '$n'}}], multi: true}]",
        "delete: 'c', deletes: [{q: {n: {$gt: 3}}, limit: 0}]",
        "aggregate: 'c', pipeline: [{$set: {_id: {$add: ['$n', 20]}}}, {$merge: 'c'}], cursor: {}",
        "aggregate: 'c', pipeline: [{$project: {_id: {$add: ['$n', 20]}}}, {$out: 'c'}], cursor: {}",
        "aggregate: 'none', pipeline: [{$out: 'c'}], cursor: {}",
        "drop: 'c'",
        "dropDatabase: 1"
      })
  void aStatementIsTakenBackOnlyWhenTold(String mistake) {
    node.ok("{" + mistake + "}");
    String wrong = set.all("c").toString();
    String id = set.newestId();
    Doc preview = TestNode.at(node.ok("admin", "{undo: '" + id + "'}"), "collections.0").doc();
    assertThat(set.all("c").toString()).isEqualTo(wrong).isNotEqualTo(before);

    assertCounts(set.undo(id, ""), preview.get("restored").int64(), 0);
    assertThat(set.all("c").toString()).isEqualTo(before);
    assertCounts(set.undo(id, ""), 0, 0);
    node.checkValid("c");
  }

  @Test
  void theListShowsShapesAndNoValues() {
    set.updateMany("{'at.city': 'Linz'}", "{$set: {price: 4711}}");

    assertThat(set.statements().getFirst().get("what").string())
        .isEqualTo("updateMany {at.city: ?} $set price");
    assertThat(set.statements().getFirst().get("documents").int64()).isEqualTo(30);
    assertThat(set.statements().toString()).contains("insertMany").doesNotContain("Linz", "4711");
  }

  @Test
  void laterWritesStayAndThoseOfTheSameFieldAreConflicts() {
    set.updateMany("{}", "{$set: {price: 0, 'at.city': ''}}");
    set.update(1, "{$set: {'at.zip': 9}}");
    set.update(2, "{$inc: {price: 5}}");
    set.update(3, "{$set: {price: 1}}");
    set.update(3, "{$set: {price: 0}}");
    node.ok("{delete: 'c', deletes: [{q: {_id: 4}, limit: 1}]}");
    String id = set.newestId();
    Doc report = set.undo(id, "");

    assertCounts(report, 27, 2);
    assertIs(1, "{_id: 1, price: 100, at: {city: 'Linz', zip: 9}, n: 1}");
    assertIs(2, "{_id: 2, price: 5, at: {city: '', zip: 2}, n: 2}");
    assertThat(set.one("c", 4)).isNull();
    Doc conflict = Objects.requireNonNull(set.one("c_conflicts_" + id, 2));
    assertThat(
            Stream.of("old", "wrong", "present")
                .map(each -> TestNode.show(conflict, each + ".price")))
        .containsExactly("100", "0", "5");

    assertCounts(set.undo(id, ", preferOld: true"), 2, 0);
    assertIs(2, "{_id: 2, price: 100, at: {city: 'Linz', zip: 2}, n: 2}");
    assertThat(set.all("c_conflicts_" + id)).isEmpty();
  }

  @Test
  void anUndoCanBeUndoneAndMistakesOneAfterTheOther() {
    set.updateMany("{}", "{$set: {price: 1}}");
    String first = set.newestId();
    set.updateMany("{}", "{$set: {price: 2}}");
    String second = set.newestId();
    set.undo(second, "");

    assertCounts(set.undoNewest(), 30, 0);
    assertThat(Objects.requireNonNull(set.one("c", 1)).get("price").int32()).isEqualTo(2);
    assertCounts(set.undo(second, ""), 30, 0);
    assertCounts(set.undo(first, ""), 30, 0);
    assertThat(set.all("c").toString()).isEqualTo(before);
  }

  @Test
  void uniqueKeysThatWerePassedOnComeBackAndTakenOnesAreConflicts() {
    node.ok("{createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n', unique: true}]}");
    set.updateMany("{}", "{$inc: {n: -1}}");
    assertCounts(set.undoNewest(), 30, 0);

    node.ok("{delete: 'c', deletes: [{q: {}, limit: 0}]}");
    node.ok("{insert: 'c', documents: [{_id: 1, n: 100}]}");
    node.ok("{insert: 'c', documents: [{_id: 99, n: 2}]}");
    Doc report = set.undoNewest();

    assertCounts(report, 28, 2);
    assertThat(report.get("conflictsByReason").toString()).contains("existsAgain", "uniqueKey");
  }

  @Test
  void aDroppedCollectionJoinsTheOneThatTheApplicationHasMade() {
    node.ok("{collMod: 'c', validator: {n: {$type: 'int'}}}");
    node.ok("{createIndexes: 'c', indexes: [{key: {n: 1}, name: 'n', unique: true}]}");
    node.ok("{create: 'v', viewOn: 'c', pipeline: []}");
    node.ok("{dropDatabase: 1}");
    node.ok("{insert: 'c', documents: [{_id: 31, n: 31}]}");
    node.allowFlush();
    node.threads().advance(130_000);
    set.crash();
    set.undoNewest();

    assertThat(set.all("v")).hasSize(31);
    assertThat(node.ok("{listIndexes: 'c'}").toString()).contains("unique");
    assertThat(node.ok("{listCollections: 1}").toString()).contains("validator");
  }

  @Test
  void aTransactionIsOneStatement() {
    String in =
        ", lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}}, txnNumber: {$numberLong: '1'}, autocommit: false}";
    node.ok("{delete: 'c', deletes: [{q: {}, limit: 0}], startTransaction: true" + in);
    node.ok("{insert: 'd', documents: [{_id: 1}]" + in);
    node.ok("admin", "{commitTransaction: 1" + in);

    assertThat(set.statements().getFirst().get("what").string()).isEqualTo("transaction");
    set.undoNewest();
    assertThat(set.all("c").toString()).isEqualTo(before);
    assertThat(set.all("d")).isEmpty();
  }

  @Test
  void soIsOneThatIsLargeEnoughToBeStaged() {
    node.fill("large", 1, 1000, "price: #, text: '" + "x".repeat(700) + "'");
    String right = set.all("large").toString();
    String in =
        ", lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}}, txnNumber: {$numberLong: '1'}, autocommit: false}";
    node.ok(
        "{update: 'large', updates: [{q: {}, u: {$set: {price: 0}}, multi: true}], startTransaction: true"
            + in);
    node.ok("admin", "{commitTransaction: 1" + in);

    assertCounts(set.undoNewest(), 1000, 0);
    assertThat(set.all("large").toString()).isEqualTo(right);
  }

  @Test
  void whatAWrongIndexHasExpiredComesBack() {
    set.updateMany("{}", "{$currentDate: {seen: true}}");
    node.ok(
        "{createIndexes: 'c', indexes: [{key: {seen: 1}, name: 'ttl', expireAfterSeconds: 1}]}");
    node.threads().advance(125_000);
    assertThat(set.all("c")).isEmpty();
    assertThat(node.ok("admin", "{undo: '" + set.newestId() + "'}").toString())
        .contains("rule of expiry");
    node.ok("{dropIndexes: 'c', index: 'ttl'}");

    assertCounts(set.undoNewest(), 30, 0);
  }

  @Test
  void aSpanOfTimeIsNarrowedByTheApplication() {
    node.threads().advance(5000);
    long from = node.clock().millis();
    Connection deployed = new Connection(8, "10.0.0.9:1");
    deployed.clientMetadata(Json.parse("{application: {name: 'v2'}}"));
    for (int id = 1; id <= 3; id++) {
      String wrong = "{update: 'c', updates: [{q: {_id: " + id + "}, u: {$set: {price: 0}}}]}";
      node.begin(deployed, "test", Json.parse(wrong).toByteArray());
      node.threads().settle();
      set.update(id, "{$set: {n: 0}}");
    }
    String span =
        "{undo: 1, ns: 'test.c', apply: true, application: 'v2', from: {$date: %d}, until: {$date: %d}}";

    assertCounts(
        TestNode.at(node.ok("admin", span.formatted(from, from + 1000)), "collections.0").doc(),
        3,
        0);
    assertIs(3, "{_id: 3, price: 100, at: {city: 'Linz', zip: 3}, n: 0}");
    assertThat(node.ok("admin", span.formatted(from - 60_000, from)).toString())
        .contains("kept only since");
  }

  @Test
  void aDropIsKeptAcrossARestartOfAQuietSet() {
    node.ok("admin", "{configureUndo: 1, seconds: 100}");
    node.allowFlush();
    node.threads().advance(150_000);
    node.ok("{drop: 'c'}");
    node.allowFlush();
    node.threads().advance(70_000);
    set.crash();

    assertCounts(set.undoNewest(), 30, 0);
  }

  @Test
  void resultsThatWereReplacedAgainAreNotMixed() {
    node.ok("{aggregate: 'c', pipeline: [{$skip: 5}, {$out: 'c'}], cursor: {}}");
    String first = set.newestId();
    node.ok("{aggregate: 'c', pipeline: [{$skip: 5}, {$out: 'c'}], cursor: {}}");

    assertThat(set.undo(first, "").get("notUndone").toString()).contains("replaced");
    assertThat(set.all("c")).hasSize(20);
  }

  @Test
  void whatIsNotKeptIsNamed() {
    node.ok("admin", "{configureUndo: 1, exclude: ['test.c']}");
    node.ok("{delete: 'c', deletes: [{q: {}, limit: 0}]}");

    assertThat(set.statements().getFirst().get("undoable").bool()).isFalse();
    assertThat(set.undoNewest().get("notUndone").toString()).contains("excluded");
  }

  @Test
  void aDeleteOfMoreThanIsKeptSucceedsAndIsListed() {
    node.ok("admin", "{configureUndo: 1, megabytes: 1}");
    node.fill("c", 31, 300, "padding: '" + "x".repeat(10_000) + "'");
    node.ok("{delete: 'c', deletes: [{q: {}, limit: 0}]}");
    node.allowFlush();
    node.threads().advance(130_000);

    assertThat(set.statements().getFirst().toString()).contains("deleteMany", "no longer kept");
    assertCounts(set.undoNewest(), 0, 0);
  }

  @Test
  void forgettingRemovesAllOldValues() {
    set.updateMany("{}", "{$set: {price: 0}}");
    node.ok("{drop: 'c'}");
    String id = set.newestId();
    node.allowFlush();
    node.threads().advance(70_000);
    assertThat(node.engine().undo().kept().bytes()).isPositive();
    node.ok("admin", "{configureUndo: 1, forget: true}");
    node.allowFlush();
    node.threads().advance(70_000);

    assertThat(set.statements()).isEmpty();
    assertThat(node.engine().undo().kept().bytes()).isZero();
    node.fails("admin", 4, "{undo: '" + id + "', apply: true}");
  }
}
