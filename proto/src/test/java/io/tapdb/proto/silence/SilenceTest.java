// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.silence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: what moves is never given up, and what does not is given up exactly at its limit. */
class SilenceTest {
  private final AtomicLong now = new AtomicLong();
  private final Silence silence = new Silence(now::get);

  @ParameterizedTest
  @ValueSource(longs = {0, -1_000, Long.MAX_VALUE - 5})
  void withoutMovementTheLimitCountsFromTheBeginning(long begun) {
    now.set(begun + 4);
    assertThat(silence.leftNanos(begun, 10)).isEqualTo(6);
    now.set(begun + 10);
    assertThat(silence.leftNanos(begun, 10)).isZero();
    now.set(begun + 13);
    assertThat(silence.leftNanos(begun, 10)).isEqualTo(-3);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, -1_000, Long.MAX_VALUE - 5})
  void eachMovementBeginsTheLimitAgain(long begun) {
    now.set(begun);
    for (int step = 0; step < 100; step++) {
      now.addAndGet(9);
      assertThat(silence.leftNanos(begun, 10)).isEqualTo(1);
      silence.moved();
    }
    now.addAndGet(10);
    assertThat(silence.leftNanos(begun, 10)).isZero();
  }

  @Test
  void silenceBeforeTheBeginningDoesNotCount() {
    silence.moved();
    now.set(1_003);
    assertThat(silence.leftNanos(1_000, 10)).isEqualTo(7);
  }

  @Test
  void theLongestLimitDoesNotOverflow() {
    now.set(5);
    silence.moved();
    now.set(7);
    assertThat(silence.leftNanos(0, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE - 2);
  }
}
