// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.election.message.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Goal: every kind of index, a view and a validator outlast a rollback and an initial sync. */
class IndexKindsInSetTest {
  private static final String ALL = ", writeConcern: {w: 3}}";
  private static final String ALONE = ", writeConcern: {w: 1}}";
  private static final String ANYWHERE = ", $readPreference: {mode: 'nearest'}}";
  private static final String NO_CASE = "collation: {locale: 'en', strength: 2}";
  private static final String BY_ID = ", sort: {_id: 1}";

  /** By the name of each index, a query that uses it to find the documents about tea. */
  private static final Map<String, String> QUERIES =
      Map.of(
          "partial", "{n: {$gte: 10}}, hint: 'partial'",
          "hashed", "{h: 'tea'}, hint: 'hashed'",
          "wildcard", "{'w.tea': 1}, hint: 'wildcard'",
          "words", "{$text: {$search: 'teas'}}",
          "sphere", "{p: {$geoWithin: {$centerSphere: [[10, 10], 0.01]}}}, hint: 'sphere'",
          "collated", "{s: 'TEA'}, hint: 'collated', " + NO_CASE);

  private static String tea(int id) {
    return "{_id: %d, n: 10, h: 'tea', w: {tea: [1, 2]}, t: 'green tea', p: [10, 10], s: 'Tea'}"
        .formatted(id);
  }

  private static String milk(int id) {
    return "{_id: %d, n: 1, h: 'milk', w: {milk: 1}, t: 'cold milk', p: [50, 50], s: 'Milk'}"
        .formatted(id);
  }

  private static String replace(int id, String document) {
    return "{update: 'c', updates: [{q: {_id: " + id + "}, u: " + document + ", upsert: true}]";
  }

  @Test
  void allMembersAnswerAlikeAfterARollbackAndAnInitialSync() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.advance(3000);
      TestMember first = set.primary();
      define(first);
      check(set, 1, 3);

      set.isolate(first, true);
      changeEverything(first);
      set.until(() -> set.primary() != first, 60_000);
      set.primary().ok(replace(5, tea(5)) + ", writeConcern: {w: 2}}");
      set.isolate(first, false);
      set.primary().ok(replace(3, milk(3)) + ALL);
      check(set, 1, 5);

      set.advance(70_000);
      first.wipe();
      first.restart();
      set.primary().ok(replace(6, tea(6)) + ALONE);
      set.until(() -> first.state() == MemberState.SECONDARY, 60_000);
      set.primary().ok(replace(1, milk(1)) + ALL);
      check(set, 5, 6);

      first.ok("admin", "{replSetStepUp: 1}");
      set.until(first::isWritable, 60_000);
      Doc refused = first.run("test", "{insert: 'c', documents: [{n: -1}]}");
      assertThat(refused.get("writeErrors").toString()).contains("\"code\": 121");
      first.ok(replace(7, tea(7)) + ALL);
      check(set, 5, 6, 7);
    }
  }

  private static void define(TestMember primary) {
    primary.ok("{create: 'c', validator: {n: {$gte: 0}}" + ALL);
    primary.ok("{insert: 'c', documents: " + List.of(tea(1), milk(2), tea(3)) + ALL);
    primary.ok(
        "{createIndexes: 'c', indexes: ["
            + "{name: 'partial', key: {n: 1}, partialFilterExpression: {n: {$gt: 5}}},"
            + " {name: 'hashed', key: {h: 'hashed'}}, {name: 'wildcard', key: {'w.$**': 1}},"
            + " {name: 'words', key: {t: 'text'}}, {name: 'sphere', key: {p: '2dsphere'}},"
            + (" {name: 'collated', key: {s: 1}, " + NO_CASE + "}]")
            + ALL);
    primary.ok("{create: 'v', viewOn: 'c', pipeline: [{$match: {s: 'TEA'}}], " + NO_CASE + ALL);
  }

  /** Changes keys in all indexes, and then the definitions. */
  private static void changeEverything(TestMember alone) {
    alone.ok(replace(1, milk(1)) + ALONE);
    alone.ok(replace(2, tea(2)) + ALONE);
    alone.ok(replace(4, tea(4)) + ALONE);
    alone.ok("{delete: 'c', deletes: [{q: {_id: 3}, limit: 1}]" + ALONE);
    alone.ok("{collMod: 'c', validator: {}" + ALONE);
    alone.ok("{collMod: 'v', viewOn: 'c', pipeline: []" + ALONE);
    alone.ok("{dropIndexes: 'c', index: ['words', 'sphere', 'collated']" + ALONE);
  }

  private static void check(TestSet set, Integer... teas) {
    set.advance(1000);
    for (TestMember member : set.members()) {
      QUERIES.forEach(
          (index, query) ->
              assertThat(ids(member, "{find: 'c', filter: " + query))
                  .as("%s on %s", index, member)
                  .containsExactly(teas));
      assertThat(ids(member, "{find: 'v'")).as("the view on %s", member).containsExactly(teas);
      Doc validated = member.ok("{validate: 'c'}");
      assertThat(validated.get("valid").bool()).as("%s", validated).isTrue();
      for (String command : List.of("{find: 'c'", "{listIndexes: 'c'", "{listCollections: 1")) {
        assertThat(batch(member, command).toString())
            .isEqualTo(batch(set.primary(), command).toString());
      }
    }
  }

  private static Doc batch(TestMember member, String command) {
    return member.ok(command + ANYWHERE).get("cursor").doc().get("firstBatch").doc();
  }

  private static List<Integer> ids(TestMember member, String find) {
    List<Integer> ids = new ArrayList<>();
    FieldCursor found = batch(member, find + BY_ID).fields();
    while (found.next()) {
      ids.add(found.value().doc().get("_id").int32());
    }
    return ids;
  }
}
