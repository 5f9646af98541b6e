// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.data.ScrubPass;
import io.tapdb.replica.data.ScrubRecord;
import org.junit.jupiter.api.Test;

class ScrubScheduleTest {
  private static final long DAY = 86_400_000;
  private static final long NOW = 1000 * DAY;
  private static final ScrubSchedule DAILY = new ScrubSchedule(DAY, 16 << 20);

  private static ScrubRecord.Passes lastBegan(long millis) {
    return new ScrubRecord.Passes(null, ScrubPass.begin(false, millis).end(millis + 5));
  }

  @Test
  void aPassIsDueAnIntervalAfterTheLastButNotSoonAfterAStart() {
    assertThat(DAILY.waitMillis(lastBegan(NOW - 1000), NOW, DAY)).isEqualTo(DAY - 1000);
    assertThat(DAILY.waitMillis(lastBegan(NOW - DAY), NOW, DAY)).isZero();
    assertThat(DAILY.waitMillis(lastBegan(NOW - DAY), NOW, 1000)).isEqualTo(599_000);
    assertThat(DAILY.waitMillis(lastBegan(NOW + 365 * DAY), NOW, DAY)).isZero();
  }

  @Test
  void withoutAnIntervalOnlyARequestedPassRuns() {
    ScrubSchedule off = new ScrubSchedule(0, 1);
    assertThat(off.waitMillis(new ScrubRecord.Passes(ScrubPass.begin(true, 1), null), NOW, 0))
        .isZero();
    assertThat(off.waitMillis(new ScrubRecord.Passes(ScrubPass.begin(false, 1), null), NOW, DAY))
        .isEqualTo(ScrubSchedule.NEVER);
  }

  @Test
  void theRateLimitsEveryPassAndTheShareOfTimeAScheduledOne() {
    assertThat(DAILY.pauseMillis(16 << 20, 10_000_000, false)).isEqualTo(990);
    assertThat(DAILY.pauseMillis(16 << 20, 100_000_000, false)).isEqualTo(3900);
    assertThat(DAILY.pauseMillis(16 << 20, 100_000_000, true)).isEqualTo(900);
    assertThat(DAILY.pauseMillis(16 << 20, 5_000_000_000L, true)).isZero();
    assertThat(DAILY.pauseMillis(0, DAY * 1_000_000, false)).isEqualTo(600_000);
  }
}
