// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TargetsTest {
  private final Targets targets = new Targets(false);

  @Test
  void whatIsReachedJustSoIsMet() {
    targets.atMost("a", 1, 1, " s");
    targets.atLeast("b", 90, 90, " %");
    targets.below("c", 2, 1.99, " s");
    assertThat(targets.exitCode()).isZero();
    assertThat(targets.lines()).allMatch(line -> line.startsWith("  MET "));
  }

  @Test
  void aMissedTargetIsNamedWithBothFigures() {
    targets.atMost("median", 1, 0.5, " s");
    targets.below("lag", 2, 2, " s");
    targets.atLeast("inserts", 15_000, 6292.4, "/s");
    assertThat(targets.exitCode()).isEqualTo(1);
    assertThat(targets.missed()).hasSize(2);
    assertThat(targets.missed().getFirst()).matches(" *MISSED +lag +2 s \\(target: below 2 s\\)");
    assertThat(targets.missed().getLast())
        .matches(" *MISSED +inserts +6,292/s \\(target: at least 15,000/s\\)");
  }

  @Test
  void whatWasNeverMeasuredIsMissed() {
    targets.atMost("a", 1, Double.NaN, "");
    targets.atLeast("b", 1, Double.NaN, "");
    targets.below("c", 1, Double.NaN, "");
    assertThat(targets.missed()).hasSize(3);
  }

  @Test
  void anInconclusiveRunIsNeitherSuccessNorFailure() {
    targets.inconclusive("cost", "below 2 %", "too unsteady");
    assertThat(targets.exitCode()).isEqualTo(2);
    assertThat(targets.lines().getFirst()).startsWith("  VOID ").contains("too unsteady");
    targets.condition("nothing lost", false, "3 lost");
    assertThat(targets.exitCode()).isEqualTo(1);
  }

  @Test
  void aTrialFailsOnlyForWhatHoldsOnAnyMachine() {
    Targets trial = new Targets(true);
    trial.atMost("median", 1, 50, " s");
    trial.inconclusive("cost", "below 2 %", "too unsteady");
    trial.condition("nothing lost", true, "0 lost");
    assertThat(trial.exitCode()).isZero();
    assertThat(trial.lines().getFirst()).startsWith("  MISSED ");
    trial.condition("equal hashes", false, "different");
    assertThat(trial.exitCode()).isEqualTo(1);
    assertThat(trial.missed()).hasSize(1);
  }
}
