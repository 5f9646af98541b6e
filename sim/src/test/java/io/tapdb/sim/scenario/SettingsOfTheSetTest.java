// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Query settings and the block of writes hold on every member. */
class SettingsOfTheSetTest {
  private static final String SESSION =
      "lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}}, txnNumber: {$numberLong: '1'}, autocommit: false}";

  private static void fails(TestMember member, String database, int code, String request) {
    assertThat(member.run(database, request).toString()).contains("\"code\": " + code);
  }

  @Test
  void theNextPrimaryKeepsThem() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.advance(3000);
      TestMember first = set.primary();
      first.ok("{insert: 'c', documents: [{}]}");
      StreamClient stream = StreamClient.open(first, "");
      first.ok(
          "admin",
          "{setQuerySettings: {find: 'c', $db: 'test'}, settings: {reject: true}, writeConcern: {w: 3}}");
      for (TestMember each : set.members()) {
        fails(each, "test", 411, "{find: 'c', $readPreference: {mode: 'nearest'}}");
      }
      first.ok("{insert: 'c', documents: [{}], startTransaction: true, " + SESSION);
      first.ok("admin", "{setUserWriteBlockMode: 1, global: true}");
      fails(first, "admin", 371, "{commitTransaction: 1, " + SESSION);

      first.kill();
      set.advance(20_000);
      TestMember next = set.primary();
      fails(next, "test", 411, "{find: 'c'}");
      fails(next, "test", 371, "{drop: 'c'}");
      next.ok("admin", "{setUserWriteBlockMode: 1, global: false}");
      next.ok("{insert: 'c', documents: [{_id: 'later'}]}");
      assertThat(StreamClient.open(next, "resumeAfter: " + stream.place()).next(1).toString())
          .contains("later");
    }
  }

  @Test
  void theyRollBack() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.advance(3000);
      TestMember first = set.primary();
      first.ok("admin", "{setQuerySettings: {find: 'd', $db: 'test'}, settings: {reject: true}}");
      set.isolate(first, true);
      first.ok(
          "admin",
          "{setQuerySettings: {find: 'c', $db: 'test'}, settings: {reject: true}, writeConcern: {w: 1}}");
      first.ok("admin", "{setUserWriteBlockMode: 1, global: true, writeConcern: {w: 1}}");
      fails(first, "test", 411, "{find: 'c'}");
      set.advance(30_000);
      set.isolate(first, false);
      set.advance(30_000);

      first.ok("{find: 'c', $readPreference: {mode: 'nearest'}}");
      assertThat(first.ok("{serverStatus: 1}").get("repl").doc().get("userWriteBlockMode"))
          .hasToString("1");
    }
  }
}
