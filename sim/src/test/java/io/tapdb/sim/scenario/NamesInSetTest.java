// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.level.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: a set stores no name that clashes with another, or that one of its members refuses. */
class NamesInSetTest {
  private static final String SESSION =
      ", lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}},"
          + " txnNumber: {$numberLong: '1'}, autocommit: false}";

  @Test
  void aCommitFailsIfItsNewDatabaseExistsInAnotherCaseByThen() {
    try (TestSet set = TestSet.of(1).atLevelZero().initiate()) {
      TestMember primary = set.primary();
      primary.ok("shop", "{insert: 'c', documents: [{}], startTransaction: true" + SESSION);
      primary.ok("Shop", "{create: 'c'}");
      assertThat(primary.run("admin", "{commitTransaction: 1" + SESSION).get("code").int32())
          .isEqualTo(13297);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          test ; {insert: 'system.js', documents: [{_id: 'f', value: {$code: 'x'}}]}
          test ; {create: 'a.'}
          a*<b>| ; {insert: 'c', documents: [{}]}
          test ; {create: 'v', viewOn: 'a.'}
          test ; {create: 'm', mirror: 'a*b.c'}
          test ; {collMod: 'c', sources: [{from: 'test.a.'}]}
          test ; {aggregate: 'c', pipeline: [{$out: 'a.'}], cursor: {}}
          admin ; {renameCollection: 'test.c', to: 'test.a.'}
          admin ; {cloneCollection: 'test.system.js', from: 'test.c'}
          admin ; {createRole: 'r', privileges: [], roles: [{role: 'read', db: 'a*b'}]}
          """)
  void aNewKindOfNameWaitsForTheLastOlderMember(String database, String write) {
    try (TestSet set = TestSet.of(3).atLevelZero()) {
      set.member(2).restartKnowing(FeatureLevel.LINKS);
      set.initiate().advance(3000);
      set.primary().ok("{create: 'c'}");
      assertThat(set.primary().run(database, write).toString()).contains("\"code\": 238");
      set.member(2).restartKnowing(FeatureLevel.NEWEST);
      set.advance(5000);
      assertThat(set.primary().ok(database, write).has("writeErrors")).isFalse();
      set.primary().ok("{insert: 'other', documents: [{}], writeConcern: {w: 3}}");
      assertThat(set.member(2).markedLevel()).isEqualTo(FeatureLevel.NAMES);
    }
  }
}
