// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The advice on indexes counts what all members have done, and says what it cannot know. */
class AdviceOfTheSetTest {
  private static final String NEAREST = ", $readPreference: {mode: 'nearest'}}";

  private static String advice(TestMember member, String part) {
    return member.ok("admin", "{indexAdvice: 1" + NEAREST).get(part).toString();
  }

  @Test
  void readsOnSecondariesCount() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.advance(3000);
      set.members()
          .forEach(each -> each.ok("admin", "{setParameter: 1, indexAdviceWatchSeconds: 0}"));
      TestMember primary = set.primary();
      List<TestMember> others = set.members().stream().filter(each -> each != primary).toList();
      String documents =
          IntStream.range(0, 200)
              .mapToObj(id -> "{a: " + id + "}")
              .collect(Collectors.joining(","));
      primary.ok(
          "{createIndexes: 'c', indexes: [{key: {r: 1}, name: 'reports'}, {key: {i: 1}, name: 'idle'}]}");
      primary.ok("{insert: 'c', documents: [" + documents + "], writeConcern: {w: 3}}");
      set.advance(1000);
      others.forEach(each -> each.ok("{find: 'c', filter: {a: 5}" + NEAREST));
      others.getFirst().ok("{find: 'c', filter: {r: 5}" + NEAREST);

      for (TestMember asked : set.members()) {
        Doc index =
            asked.ok("admin", "{indexAdvice: 1" + NEAREST).get("create").doc().get("0").doc();
        assertThat(index.get("workSaved").int64()).isEqualTo(2 * 198);
        assertThat(advice(asked, "drop")).contains("idle").doesNotContain("reports");
      }
      assertThat(advice(primary, "warnings")).doesNotContain("did not answer");

      set.advance(400_000);
      others.getLast().ok("{find: 'c', filter: {a: 6}" + NEAREST);
      assertThat(
              primary.ok("admin", "{indexAdvice: 1, window: '5m'}").get("shapes").doc().documents())
          .singleElement()
          .satisfies(
              shape -> {
                assertThat(shape.get("work").int64()).isEqualTo(200);
                assertThat(shape.get("planSummary").string()).isEqualTo("COLLSCAN");
              });

      others.getFirst().kill();
      set.advance(3000);
      assertThat(advice(primary, "warnings"))
          .contains(others.getFirst().host() + " did not answer");
      assertThat(advice(primary, "drop")).doesNotContain("idle");
      primary.ok("admin", "{setParameter: 1, indexAdviceWatchSeconds: 60}");
      others.getFirst().restart();
      set.advance(10_000);
      assertThat(advice(primary, "warnings"))
          .contains(others.getFirst().host() + " has counted only since")
          .doesNotContain("did not answer");
    }
  }
}
