// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.load.Targets;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteInterruptionsTest {
  private static final SetShape DEFAULT = SetShape.of(3);
  private static final SetShape QUICK = DEFAULT.withSetting("electionTimeoutMillis", 2000);

  private static List<String> missed(PrimaryLoss loss, SetShape shape, double... seconds) {
    Targets targets = new Targets(false);
    new WriteInterruptions(seconds).judge(targets, "it", loss, shape);
    return targets.missed();
  }

  @Test
  void theMiddleAndTheLongestAreFoundInAnyOrder() {
    WriteInterruptions outages = new WriteInterruptions(3, 0.5, 1);
    assertThat(outages.median()).isEqualTo(1);
    assertThat(outages.mean()).isEqualTo(1.5);
    assertThat(outages.longest()).isEqualTo(3);
  }

  @Test
  void aKilledPrimaryIsReplacedBeforeAnyTimeout() {
    assertThat(missed(PrimaryLoss.KILL, DEFAULT, 0.3, 0.99, 2)).isEmpty();
    assertThat(missed(PrimaryLoss.KILL, DEFAULT, 0.3, 1, 2.1)).hasSize(2);
    assertThat(missed(PrimaryLoss.KILL, DEFAULT, 0.3, 0.3, 10.2)).hasSize(1);
  }

  @Test
  void withoutEvidenceTheTimeoutCounts() {
    SetShape byTimer = QUICK.withParameter("enableElectionOnEvidence", false);
    assertThat(missed(PrimaryLoss.KILL, byTimer, 2, 3, 5)).isEmpty();
    assertThat(missed(PrimaryLoss.KILL, byTimer, 4, 4, 4)).hasSize(1);
  }

  @Test
  void aFrozenPrimaryIsReplacedSoonAfterTheTimeout() {
    assertThat(missed(PrimaryLoss.FREEZE, DEFAULT, 11, 12)).isEmpty();
    assertThat(missed(PrimaryLoss.FREEZE, QUICK, 2.6, 6.3)).hasSize(1);
  }

  @Test
  void aStepDownIsHardlyNoticed() {
    assertThat(missed(PrimaryLoss.STEP_DOWN, DEFAULT, 0.1, 0.3, 9)).isEmpty();
    assertThat(missed(PrimaryLoss.STEP_DOWN, DEFAULT, 0.1, 0.31, 0.4)).hasSize(1);
  }
}
