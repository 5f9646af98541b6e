// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ScrubbedSetTest {
  private static void insert(TestMember member, int count) {
    String insert =
        "{insert: 'c', documents: [{pad: '" + "x".repeat(20_000) + "'}], writeConcern: {w: 1}}";
    for (int i = 0; i < count; i++) {
      member.ok(insert);
    }
  }

  @Test
  void electionsRollbacksAndInitialSyncsRaiseNoAlarm() {
    try (TestSet set =
        TestSet.of(3, Map.of("scrubIntervalSecs", "1", "scrubMBPerSec", "1")).initiate()) {
      TestMember former = set.primary();
      insert(former, 30);
      set.advance(1000);
      set.isolate(former, true);
      insert(former, 20);
      set.until(() -> set.writable().filter(each -> !each.equals(former)).isPresent(), 60_000);
      set.isolate(former, false);
      set.until(() -> !former.rolledBack().isEmpty(), 60_000);
      set.advance(5000);
      assertThat(former.node().data().damage().all()).isEmpty();
      former.kill();
      former.wipe();
      former.restart();
      set.advance(20_000);
      for (TestMember each : set.members()) {
        assertThat(each.messages()).doesNotContain("Found a damaged file");
        Doc scrub = each.ok("admin", "{replSetHealth: 1}").get("scrub").doc();
        assertThat(scrub.get("ageSeconds").int64()).isLessThan(5);
        assertThat(scrub.get("last").doc().get("bytes").int64()).isPositive();
      }
    }
  }
}
