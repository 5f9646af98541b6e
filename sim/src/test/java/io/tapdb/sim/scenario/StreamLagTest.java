// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import org.junit.jupiter.api.Test;

final class StreamLagTest {
  private static long lag(TestMember member) {
    Doc reply = member.ok("admin", "{currentOp: 1, $idleCursors: true, cursor: {$exists: true}}");
    Doc cursor = reply.get("inprog").doc().documents().getFirst().get("cursor").doc();
    return cursor.get("changeStream").doc().get("lagSeconds").int64();
  }

  @Test
  void aStreamLagsUntilItsClientHasReadEverything() {
    try (TestSet set = TestSet.of(1).initiate()) {
      TestMember member = set.primary();
      Doc opened = member.ok("{aggregate: 'a', pipeline: [{$changeStream: {}}], cursor: {}}");
      long id = opened.get("cursor").doc().get("id").int64();
      String more = "{getMore: {$numberLong: '" + id + "'}, collection: 'a', maxTimeMS: 60000}";
      set.advance(7000);
      member.ok("{insert: 'a', documents: [{}]}");
      assertThat(lag(member)).isBetween(7L, 8L);
      member.ok(more);
      assertThat(lag(member)).isZero();
      member.begin("test", more);
      set.advance(7000);
      member.ok("{insert: 'other', documents: [{}]}");
      assertThat(lag(member)).isZero();
    }
  }
}
