// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TimestampOrderTest {
  @Test
  void timeGoesOnAfter2038() {
    long[] ascending = {0, 1L << 32, Long.MAX_VALUE, Long.MIN_VALUE, TimestampOrder.LAST};
    for (int i = 0; i < ascending.length; i++) {
      for (int k = 0; k < ascending.length; k++) {
        long one = ascending[i];
        long other = ascending[k];
        assertThat(TimestampOrder.isAfter(one, other)).isEqualTo(i > k);
        assertThat(TimestampOrder.isBefore(one, other)).isEqualTo(i < k);
        assertThat(TimestampOrder.later(one, other)).isEqualTo(ascending[Math.max(i, k)]);
        assertThat(TimestampOrder.earlier(one, other)).isEqualTo(ascending[Math.min(i, k)]);
      }
    }
  }
}
