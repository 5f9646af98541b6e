// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.healing;

import static io.tapdb.sim.life.model.Client.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.sim.life.model.InjectedFaults.Lasting;
import io.tapdb.sim.life.model.LogLine;
import io.tapdb.sim.set.FaultKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Goal: the rules of the healing checker object to harm, and only to harm. */
class HealingRulesTest {
  private static LogLine line(long millis, String attributes) {
    return new LogLine("a", millis, json("%s", attributes));
  }

  private static List<Lasting> fault(FaultKind kind) {
    return List.of(new Lasting(kind, "a", 1000, () -> true, () -> {}));
  }

  @Test
  void readErrorsAreDamageOnlyIfTheyKeepComingBack() {
    ScrubRules rules = new ScrubRules();
    for (long millis = 0; millis <= 300_000; millis += 50_000) {
      LogLine line = line(millis, "{kind: 'store'}");
      rules.readFailed(line);
      assertThat(rules.damageFound(line, List.of()).isPresent()).isEqualTo(millis < 300_000);
    }
  }

  @Test
  void aScrubMustFindDamageThatIsOlderThanItself() {
    String clean = "{began: {$date: 0}, ended: {$date: 500}, damaged: []}";
    List<Lasting> damage = fault(FaultKind.STORE_DAMAGE);
    assertThat(new ScrubRules().scrubEnded(line(1200, clean), damage)).isEmpty();
    assertThat(new ScrubRules().scrubEnded(line(5000, clean), damage)).isPresent();
  }

  @Test
  void aComparisonMustFindAWrongMemberUnlessItLeavesItOut() {
    ComparisonRules rules = new ComparisonRules();
    List<String> wrong = List.of("b");
    List<String> all = List.of("a", "b", "c");
    rules.begun(line(0, "{resumed: false}"), wrong);
    assertThat(rules.ended(line(1, "{differences: 0, notCompared: []}"), wrong, all)).isPresent();
    assertThat(rules.ended(line(1, "{differences: 0, notCompared: [{host: 'b'}]}"), wrong, all))
        .isEmpty();
  }

  @Test
  void aRightMemberIsNeverOdd() {
    LogLine found = line(0, "{ns: 'catalog.products', odd: ['c'], others: ['a', 'b']}");
    assertThat(new ComparisonRules().differenceFound(found, List.of("c"))).isEmpty();
    assertThat(new ComparisonRules().differenceFound(found, List.of("a", "b"))).isPresent();
  }

  @Test
  void copyingAWrongMemberIsHarmOnceTheDifferenceIsKnown() {
    HealingCopy copy = new HealingCopy(2000, fault(FaultKind.STORE_DAMAGE), true);
    LogLine healed = line(20_000, "{syncSource: 'b', keptStore: false}");
    assertThat(copy.healed(healed, Map.of("c", 2000L))).isEmpty();
    assertThat(copy.healed(healed, Map.of("b", 2000L))).isPresent();
  }
}
