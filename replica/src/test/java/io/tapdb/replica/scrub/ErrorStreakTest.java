// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ErrorStreakTest {
  private final ErrorStreak streak = new ErrorStreak();

  private boolean failAt(long second) {
    return streak.outlastsPatience(SECONDS.toNanos(second));
  }

  @Test
  void errorsThatKeepComingBackAddUpUntilAMinuteIsQuiet() {
    for (long second = 0; second < 300; second += 50) {
      assertThat(failAt(second)).isFalse();
    }
    assertThat(failAt(300)).isTrue();
    assertThat(failAt(361)).isFalse();
  }
}
