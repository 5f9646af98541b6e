// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Goal: a set stores no name that clashes with another, or that one of its members refuses. */
class NamesInSetTest {
private static final String SESSION =
", lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}},"
+ " txnNumber: {$numberLong: '1'}, autocommit: false}";

@Test
void aCommitFailsIfItsNewDatabaseExistsInAnotherCaseByThen() {
try (TestSet set = TestSet.of(1).initiate()) {
TestMember primary = set.primary();
primary.ok("shop", "{insert: 'c', documents: [{}], startTransaction: true" + SESSION);
primary.ok("Shop", "{create: 'c'}");
assertThat(primary.run("admin", "{commitTransaction: 1" + SESSION).get("code").int32()).isEqualTo(13297);
}
}
}
