// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a rolling update may rely on when a member says that it is ready. */
final class ReadinessTest {
  private static boolean isReady(TestMember member) {
    return member.node().isReady();
  }

  private static TestMember secondaryOnceAllAreReady(TestSet set) {
    set.until(() -> set.members().stream().allMatch(ReadinessTest::isReady), 20_000);
    return set.members().stream().filter(each -> !each.isWritable()).findFirst().orElseThrow();
  }

  @Test
  void aRestartedMemberIsReadyOnlyWithWhatItHasMissed() {
    try (TestSet set = TestSet.of(3, Map.of("enableTestCommands", "1")).initiate()) {
      TestMember member = secondaryOnceAllAreReady(set);
      member.kill();
      for (int i = 0; i < 30; i++) {
        set.primary().ok("{insert: 'a', documents: [{}]}");
      }
      member.restart();
      member.ok(
          "admin",
          "{configureFailPoint: 'throttleOplogApplication', mode: 'alwaysOn', data: {opsPerSecond: 10}}");
      set.stopWhen(() -> isReady(member), 20_000);
      assertThat(member.documents("test", "a")).hasSize(30);
    }
  }

  @Test
  void aFormerPrimaryIsReadyOnlyAfterItsRollback() {
    try (TestSet set = TestSet.of(3).initiate()) {
      secondaryOnceAllAreReady(set);
      TestMember former = set.primary();
      set.isolate(former, true);
      former.ok("{insert: 'a', documents: [{}], writeConcern: {w: 1}}");
      former.kill();
      set.until(() -> set.writable().isPresent(), 30_000);
      former.restart();
      set.advance(3000);
      assertThat(isReady(former)).isFalse();
      set.isolate(former, false);
      set.stopWhen(() -> isReady(former), 30_000);
      assertThat(former.documents("test", "a")).isEmpty();
    }
  }

  @Test
  void aMemberStaysReadyWithoutAPrimaryWhileItCanBeRead() {
    try (TestSet set = TestSet.of(3)) {
      assertThat(isReady(set.member(0))).isFalse();
      TestMember member = secondaryOnceAllAreReady(set.initiate("arbiterOnly: true"));
      set.isolate(member, true);
      set.advance(15_000);
      assertThat(isReady(member)).isTrue();
      member.ok("admin", "{replSetMaintenance: true}");
      assertThat(isReady(member)).isFalse();
    }
  }
}
