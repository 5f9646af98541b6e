// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.level.FeatureLevel;
import org.junit.jupiter.api.Test;

/** Goal: a collection whose ids ignore case stays right on every path by which a set finds them. */
class CollationInSetTest {
  private static final String NO_CASE = "collation: {locale: 'en', strength: 2}";
  private static final String ALL = ", writeConcern: {w: 3}}";

  private static TestSet set() {
    TestSet set = TestSet.of(3).initiate();
    set.advance(3000);
    set.primary().ok("{create: 'c', " + NO_CASE + ALL);
    set.primary().ok("{insert: 'c', documents: [{_id: 'a', n: 1}, {_id: 'b', n: 2}]" + ALL);
    return set;
  }

  private static String batch(Doc reply, String name) {
    return reply.get("cursor").doc().get(name).toString().replace("\"", "");
  }

  private static String transaction(int session) {
    return ", lsid: {id: {$uuid: '00000000-0000-4000-8000-00000000000"
        + session
        + "'}}, autocommit: false, txnNumber: {$numberLong: '1'}, startTransaction: true}";
  }

  @Test
  void secondariesAndRollbacksKeepTheIndexRight() {
    try (TestSet set = set()) {
      TestMember first = set.primary();
      first.ok("{update: 'c', updates: [{q: {_id: 'A'}, u: {$inc: {n: 4}}}]" + ALL);
      set.isolate(first, true);
      first.ok("{delete: 'c', deletes: [{q: {_id: 'B'}, limit: 1}], writeConcern: {w: 1}}");
      first.ok("{insert: 'c', documents: [{_id: 'B'}, {_id: 'c'}], writeConcern: {w: 1}}");
      set.until(() -> set.primary() != first, 60_000);
      set.isolate(first, false);
      set.primary().ok("{insert: 'c', documents: [{_id: 'C', n: 3}]" + ALL);
      for (TestMember each : set.members()) {
        Doc found =
            each.ok(
                "{find: 'c', filter: {_id: {$in: ['A', 'B', 'c']}},"
                    + " $readPreference: {mode: 'nearest'}}");
        assertThat(batch(found, "firstBatch"))
            .isEqualTo("[{_id: a, n: 5}, {_id: b, n: 2}, {_id: C, n: 3}]");
        assertThat(each.ok("{validate: 'c'}").get("valid").bool()).isTrue();
      }
    }
  }

  @Test
  void transactionsConflictOverIdsThatDifferInCase() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      primary.ok("{insert: 'c', documents: [{_id: 'x'}]" + transaction(1));
      Doc second = primary.run("test", "{insert: 'c', documents: [{_id: 'X'}]" + transaction(2));
      assertThat(second.get("code").int32()).isEqualTo(112);
      Doc updated =
          primary.ok(
              "{update: 'c', updates: [{q: {_id: 'A'}, u: {$inc: {n: 1}}, multi: true}]"
                  + transaction(3));
      assertThat(updated.get("nModified").int32()).isOne();
    }
  }

  @Test
  void aChangeStreamHasOnlyItsOwnCollationButLooksUpByThatOfTheCollection() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      String watch =
          "{aggregate: 'c', cursor: {}, pipeline: [{$changeStream: {fullDocument: 'updateLookup'}},"
              + " {$match: {'documentKey._id': 'A'}}]";
      Doc exact = primary.ok(watch + "}");
      Doc folded = primary.ok(watch + ", " + NO_CASE + "}");
      primary.ok("{update: 'c', updates: [{q: {_id: 'a'}, u: {$inc: {n: 1}}}]" + ALL);
      set.advance(1000);
      assertThat(events(primary, exact)).isEqualTo("[]");
      assertThat(events(primary, folded)).contains("fullDocument: {_id: a, n: 2}");
    }
  }

  private static String events(TestMember member, Doc opened) {
    long id = opened.get("cursor").doc().get("id").int64();
    return batch(
        member.ok("{getMore: {$numberLong: '" + id + "'}, maxTimeMS: 10, collection: 'c'}"),
        "nextBatch");
  }

  @Test
  void withAnOlderMemberQueriesHaveCollationsButDefinitionsDoNot() {
    try (TestSet set = TestSet.of(3).atLevelZero().initiate()) {
      TestMember primary = set.primary();
      set.members().stream()
          .filter(each -> each != primary)
          .findFirst()
          .orElseThrow()
          .restartKnowing(FeatureLevel.DEFINITIONS - 1);
      set.advance(5000);
      assertThat(primary.run("test", "{create: 'c', " + NO_CASE + "}").get("code").int32())
          .isEqualTo(238);
      String index = "{createIndexes: 'c', indexes: [{key: {s: 1}, " + NO_CASE + "}]}";
      assertThat(primary.run("test", index).get("code").int32()).isEqualTo(238);
      primary.ok("{insert: 'c', documents: [{s: 'a'}]" + ALL);
      assertThat(primary.ok("{count: 'c', query: {s: 'A'}, " + NO_CASE + "}").get("n").int32())
          .isOne();
    }
  }
}
