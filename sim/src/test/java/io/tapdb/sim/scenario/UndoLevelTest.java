// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Value;
import io.tapdb.replica.level.FeatureLevel;
import org.junit.jupiter.api.Test;

/** Goal: a new set has undo from its first write, and any other can go back until it is asked. */
class UndoLevelTest {
  private static boolean hasUndo(TestMember member) {
    return member
        .ok("admin", "{listUndo: 1, $readPreference: {mode: 'nearest'}}")
        .get("enabled")
        .sameBytes(Value.TRUE);
  }

  @Test
  void everyMemberOfANewSetHasIt() {
    try (TestSet set = TestSet.of(3).initiate()) {
      assertThat(hasUndo(set.primary())).isTrue();
      set.advance(5000);

      assertThat(set.members())
          .allMatch(each -> hasUndo(each) && each.markedLevel() == FeatureLevel.UNDO);
    }
  }

  @Test
  void aSetWithAnOlderMemberGetsItWhenAskedAfterTheUpgrade() {
    try (TestSet set = TestSet.of(3)) {
      set.member(2).restartKnowing(FeatureLevel.UNDO - 1);
      set.initiate("priority: 0").advance(5000);
      String enable = "{configureUndo: 1, enabled: true}";
      assertThat(set.primary().run("admin", enable).get("errmsg").string()).contains("0.10.0");

      set.member(2).restartKnowing(FeatureLevel.UNDO);
      set.advance(30_000);
      assertThat(set.members()).allMatch(each -> !hasUndo(each) && each.markedLevel() == 0);

      set.ok("admin", enable);
      assertThat(hasUndo(set.primary())).isTrue();
    }
  }
}
