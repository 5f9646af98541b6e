// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.time;

import static io.tapdb.sim.time.StartDate.SIGN_CHANGE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class StartDateTest {
  private static final long YEAR = Duration.ofDays(365).toMillis();

  @Test
  void aFewSeedsReachBothSidesOfTheChangeOfSignAndCrossIt() {
    List<Long> distances =
        LongStream.rangeClosed(1, 30).mapToObj(s -> StartDate.ofSet(s, 60) - SIGN_CHANGE).toList();
    assertThat(distances)
        .anyMatch(each -> each < -YEAR)
        .anyMatch(each -> each < 0 && each >= -60_000)
        .anyMatch(each -> each > 0 && each <= 61_000)
        .anyMatch(each -> each > YEAR)
        .allMatch(each -> each % 1000 == 0);
  }

  @Test
  void livesBeginAtTheSameTimeOfTheWeek() {
    List<Long> dates = LongStream.rangeClosed(1, 30).mapToObj(StartDate::ofLife).toList();
    assertThat(dates)
        .anyMatch(each -> each < SIGN_CHANGE && each > SIGN_CHANGE - YEAR / 4)
        .anyMatch(each -> each > SIGN_CHANGE)
        .allMatch(each -> (each - StartDate.FIXED) % Duration.ofDays(7).toMillis() == 0);
  }
}
