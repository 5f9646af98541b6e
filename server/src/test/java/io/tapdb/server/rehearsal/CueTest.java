// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CueTest {
  private static final long STEP_MILLIS = 500;

  private final Cue cue = new Cue(0);
  private long millis;
  private long requests;

  private boolean after(long more, boolean isNextInLine, long lagMillis) {
    millis += STEP_MILLIS;
    requests += more;
    return cue.allows(new Cue.Reading(millis, isNextInLine, lagMillis, requests));
  }

  @Test
  void aTrickleOfRequestsNeverAddsUpToACue() {
    for (int step = 0; step < 1000; step++) {
      assertThat(after(10, true, 0)).isFalse();
    }
  }

  @Test
  void aSteadyLoadGivesACueWithoutGapsWhichEndsSoonAfterIt() {
    after(Cue.BUSY_REQUESTS, true, 0);
    for (int step = 0; step < 99; step++) {
      assertThat(after(40, true, 0)).isTrue();
    }
    for (long quiet = STEP_MILLIS; quiet < Cue.BUSY_MILLIS; quiet += STEP_MILLIS) {
      after(0, true, 0);
    }
    assertThat(after(0, true, 0)).isFalse();
  }

  @Test
  void aMemberThatLagsOrCannotBeElectedDoesNotRehearse() {
    assertThat(after(1000, false, 0)).isFalse();
    assertThat(after(1000, true, Cue.MAX_LAG_MILLIS + 1)).isFalse();
    assertThat(after(1000, true, Cue.MAX_LAG_MILLIS)).isTrue();
  }
}
