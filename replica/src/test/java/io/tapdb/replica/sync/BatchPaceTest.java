// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchPaceTest {
  private static final long MILLI = 1_000_000;

  private long now = -5 * MILLI;
  private final BatchPace pace = new BatchPace(now);

  private void answers(int count, double millisEach) {
    for (int i = 0; i < count; i++) {
      long sent = now;
      now += (long) (millisEach * MILLI);
      pace.answered(sent, now);
    }
  }

  private long gap() {
    return pace.waitMillis(1, now, now);
  }

  @Test
  void aDistantFollowerGetsEightBatchesInARoundTrip() {
    answers(BatchPace.EVIDENCE - 1, 41);
    assertThat(gap()).isEqualTo(BatchPace.UNTIL_ANSWERED);
    answers(1, 41);
    assertThat(gap()).isEqualTo(5);
    assertThat(pace.waitMillis(3, now, now + 4 * MILLI + 1)).isEqualTo(1);
    assertThat(pace.waitMillis(3, now, now + 5 * MILLI)).isZero();
    assertThat(pace.waitMillis(BatchPace.MAX_IN_FLIGHT, now, now + 50 * MILLI))
        .isEqualTo(BatchPace.UNTIL_ANSWERED);
  }

  @Test
  void batchesAreAtLeastAMillisecondApart() {
    answers(BatchPace.EVIDENCE, 2.3);
    assertThat(gap()).isEqualTo(1);
  }

  @Test
  void oneFastAnswerInAMinuteShowsThatAFollowerIsOnlyBusy() {
    answers(BatchPace.EVIDENCE, 10);
    for (int minute = 0; minute < 5; minute++) {
      answers(1, 0.5);
      for (int second = 0; second < 59; second++) {
        answers(100, 10);
        assertThat(gap()).isEqualTo(BatchPace.UNTIL_ANSWERED);
      }
    }
  }

  @Test
  void aRouteThatHasBecomeLongerIsNoticed() {
    answers(1000, 0.5);
    answers(1600, 80);
    assertThat(gap()).isEqualTo(10);
  }
}
