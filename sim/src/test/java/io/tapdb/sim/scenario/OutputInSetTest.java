// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Aggregations that write their results, in a set whose members fail. */
class OutputInSetTest {
  private static final String GENERATED =
      "{$documents: [{a: {$range: [0, 3000]}}]}, {$unwind: '$a'}, {$project: {_id: '$a'}}";

  private static String write(String stage) {
    return "{aggregate: 1, pipeline: ["
        + GENERATED
        + ", "
        + stage
        + "], cursor: {}, writeConcern: {w: 3}}";
  }

  /** Counts the entries for collections of unfinished results. */
  private static long entries(TestMember member, String command) {
    return member.entries().stream()
        .filter(entry -> entry.contains("\"" + command + "\": \"system.tmp.agg_out"))
        .count();
  }

  private static String count(TestMember member, String collection) {
    return show(
        member.ok("{count: '" + collection + "', $readPreference: {mode: 'nearest'}}"), "n");
  }

  @Test
  void allMembersHaveTheResults() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      primary.ok("{insert: 'o', documents: [{_id: 'old'}]}");
      primary.ok(write("{$out: 'o'}"));
      primary.ok(write("{$merge: 'm'}"));
      for (TestMember each : set.members()) {
        assertThat(count(each, "o")).isEqualTo("3000");
        assertThat(count(each, "m")).isEqualTo("3000");
      }
    }
  }

  @Test
  void whoWatchesACollectionSeesThatItWasReplaced() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      primary.ok("{insert: 'o', documents: [{_id: 'old'}]}");
      Doc stream = primary.ok("{aggregate: 'o', pipeline: [{$changeStream: {}}], cursor: {}}");
      primary.ok(write("{$out: 'o'}"));
      Doc more = primary.ok("{getMore: " + show(stream, "cursor.id") + ", collection: 'o'}");
      assertThat(show(more, "cursor.nextBatch.0.operationType")).isEqualTo("\"rename\"");
      assertThat(show(more, "cursor.nextBatch.0.to.coll")).isEqualTo("\"o\"");
      assertThat(show(more, "cursor.nextBatch.1.operationType")).isEqualTo("\"invalidate\"");
    }
  }

  @Test
  @Tag("full")
  void whatADeadPrimaryHasBegunIsDroppedByTheNextOne() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember old = set.primary();
      old.ok("{insert: 'o', documents: [{_id: 'old'}], writeConcern: {w: 3}}");
      old.begin("test", write("{$out: 'o'}"));
      set.stopWhen(
          () -> set.members().stream().allMatch(each -> entries(each, "create") == 1), 10_000);
      assertThat(entries(old, "renameCollection")).isZero();
      old.kill();
      TestMember next = set.primary();
      set.until(() -> entries(next, "drop") == 1, 10_000);
      Doc found = next.ok("{find: 'o'}");
      assertThat(show(found, "cursor.firstBatch")).isEqualTo("[{\"_id\": \"old\"}]");
    }
  }
}
