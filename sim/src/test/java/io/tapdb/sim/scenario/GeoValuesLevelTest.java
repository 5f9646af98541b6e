// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.level.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: no member gets a document that its geospatial indexes refuse, however it is written. */
class GeoValuesLevelTest {
  private static final String EMPTY = "{insert: 'c', documents: [{g: {}}]";
  private static final String UPDATE =
      "{update: 'c', updates: [{q: {}, u: {$set: {g: {}}}, multi: true}]}";
  private static final String BUILD =
      "{createIndexes: 'c', indexes: [{key: {h: '2dsphere'}, name: 'h'}]}";
  private static final String SESSION =
      ", lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}},"
          + " txnNumber: {$numberLong: '1'}, autocommit: false}";

  private static TestSet indexed(int levelOfLast) {
    TestSet set = TestSet.of(3).atLevelZero();
    set.member(2).restartKnowing(levelOfLast);
    set.initiate().advance(3000);
    set.primary()
        .ok(
            "{createIndexes: 'c', indexes: [{key: {g: '2dsphere', a: 1, b: 1}, name: 'g'},"
                + " {key: {p: '2d'}, name: 'p'}]}");
    set.primary().ok("{insert: 'c', documents: [{_id: 1, g: null, p: {}, h: {}}]}");
    assertLevel(set, FeatureLevel.DEFINITIONS);
    return set;
  }

  private static void assertLevel(TestSet set, int level) {
    set.primary().ok("{insert: 'other', documents: [{}], writeConcern: {w: 3}}");
    for (TestMember each : set.members()) {
      assertThat(each.markedLevel()).isEqualTo(level);
      assertThat(show(each.ok("{validate: 'c', $readPreference: {mode: 'nearest'}}"), "valid"))
          .isEqualTo("true");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {EMPTY + "}", UPDATE, BUILD})
  void theFirstSuchWriteRaisesTheLevel(String write) {
    try (TestSet set = indexed(FeatureLevel.NEWEST)) {
      assertThat(set.primary().ok(write).has("writeErrors")).isFalse();
      assertLevel(set, FeatureLevel.GEO_VALUES);
    }
  }

  @Test
  void onlyAWriteThatIsCommittedRaisesIt() {
    try (TestSet set = indexed(FeatureLevel.NEWEST)) {
      set.primary().run("test", "{insert: 'c', documents: [{_id: 1, g: {}}]}");
      set.primary().ok(EMPTY + ", startTransaction: true" + SESSION);
      assertLevel(set, FeatureLevel.DEFINITIONS);
      set.primary().ok("admin", "{commitTransaction: 1" + SESSION);
      assertLevel(set, FeatureLevel.GEO_VALUES);
      assertThat(show(set.primary().ok("{count: 'c'}"), "n")).isEqualTo("2");
    }
  }

  @Test
  void anOlderMemberIsNamedUntilItIsUpgraded() {
    try (TestSet set = indexed(FeatureLevel.LINKS)) {
      for (String write :
          List.of(
              EMPTY + "}",
              UPDATE,
              BUILD,
              "{insert: 'c', documents: [{p: {home: [1, 2]}}]}",
              "{insert: 'c', documents: [{g: [1, 2], a: [1], b: [2]}]}",
              "{insert: 'c', documents: [{g: {type: 'Polygon', coordinates: [[[-180, 90], [0, 70],"
                  + " [60, 70], [180, 90], [-180, 90]]]}}]}",
              "{aggregate: 'c', pipeline: [{$set: {g: '$h'}}, {$merge: 'c'}], cursor: {}}",
              "{aggregate: 'c', pipeline: [{$set: {g: '$h'}}, {$out: 'c'}], cursor: {}}")) {
        assertThat(set.primary().run("test", write).toString())
            .as(write)
            .contains("\"code\": 238", "m2:27017");
      }
      assertLevel(set, FeatureLevel.DEFINITIONS);
      set.member(2).restartKnowing(FeatureLevel.NEWEST);
      set.advance(5000);
      set.primary().ok(EMPTY + "}");
      assertLevel(set, FeatureLevel.GEO_VALUES);
    }
  }

  @Test
  void aWriteThatWaitsForTheLevelEndsAtItsTimeLimitOrAStepDown() {
    try (TestSet set = indexed(FeatureLevel.NEWEST)) {
      TestMember primary = set.primary();
      set.isolate(primary, true);
      assertThat(show(primary.run("test", EMPTY + ", maxTimeMS: 100}"), "code")).isEqualTo("50");
      assertThat(show(primary.run("test", EMPTY + "}"), "code")).isEqualTo("189");
      set.isolate(primary, false);
    }
  }
}
