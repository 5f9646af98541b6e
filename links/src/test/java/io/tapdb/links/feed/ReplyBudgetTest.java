// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The budget on lines of a fixed rate and delay, with rounds of 1 MiB. */
class ReplyBudgetTest {
  private static final long ROUND = 1 << 20;

  private static long nanos(long bytes, long megabits) {
    return bytes * 8000 / megabits;
  }

  private static long settled(long megabits, long roundTripNanos, long maxBytes) {
    long wanted = 0;
    for (int replies = 0; replies < 4; replies++) {
      int rounds = (int) Math.max(1, wanted / ROUND);
      long took = roundTripNanos + nanos(rounds * ROUND, megabits);
      wanted = ReplyBudget.after(rounds * ROUND, rounds, took, roundTripNanos, maxBytes).wanted();
    }
    return wanted;
  }

  @ParameterizedTest
  @CsvSource({"200, 80", "1000, 10", "50, 500", "8, 30", "1, 200"})
  void aReplyKeepsTheLineBusyNineTenthsOfTheTime(long megabits, long millis) {
    long roundTrip = millis * 1_000_000;
    long busy = nanos(Math.max(ROUND, settled(megabits, roundTrip, 32 * ROUND)), megabits);
    assertThat((double) busy / (busy + roundTrip)).isGreaterThan(0.9);
  }

  @ParameterizedTest
  @CsvSource({"20000, 50", "20000, 1500", "8, 30000"})
  void aShortOrNarrowLineNeedsNone(long megabits, long micros) {
    assertThat(settled(megabits, micros * 1000, 32 * ROUND)).isZero();
  }

  @Test
  void growsStepByStepAndWithinTheMemory() {
    assertThat(ReplyBudget.after(ROUND, 1, 80_000_000, 80_000_000, 32 * ROUND).wanted())
        .isEqualTo(4 * ROUND);
    assertThat(settled(10_000, 80_000_000, 5 * ROUND)).isEqualTo(5 * ROUND);
    assertThat(new ReplyBudget(5 * ROUND, 2 * ROUND).halved().halved().isNone()).isTrue();
  }
}
