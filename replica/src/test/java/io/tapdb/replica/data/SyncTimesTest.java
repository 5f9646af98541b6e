// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.ManualClock;
import org.junit.jupiter.api.Test;

/** Syncs are counted, and an entry is charged only with those that it has waited for. */
final class SyncTimesTest {
  private static final long MILLI = 1_000_000;

  private final ManualClock clock = new ManualClock();
  private final SyncTimes syncs = new SyncTimes(clock);

  private void sync(long millis, boolean synced) {
    syncs.began();
    clock.advance(millis);
    syncs.ended(synced);
  }

  @Test
  void onlyWhatHasReachedTheDiskCounts() {
    sync(2, true);
    sync(500, false);
    sync(30, true);

    assertThat(syncs.totals()).isEqualTo(new SyncTimes.Totals(2, 32 * MILLI));
    assertThat(syncs.takeLongestNanos()).isEqualTo(30 * MILLI);
    assertThat(syncs.takeLongestNanos()).isZero();
  }

  @Test
  void anEntryWaitsForTheRunningSyncAndItsOwn() {
    sync(100, true);
    sync(200, true);
    sync(400, true);
    sync(1, true);

    assertThat(syncs.delayOfEntry(40 * MILLI)).isEqualTo((60 + 200) * MILLI);
    assertThat(syncs.delayOfEntry(500 * MILLI)).isEqualTo(200 * MILLI);
    assertThat(syncs.delayOfEntry(700 * MILLI)).isZero();
  }

  @Test
  void aSyncThatHangsShowsBeforeItEnds() {
    syncs.began();
    clock.advance(3000);

    assertThat(syncs.delayOfEntry(1000 * MILLI)).isEqualTo(2000 * MILLI);
    assertThat(syncs.takeLongestNanos()).isEqualTo(3000 * MILLI);
    assertThat(syncs.totals().count()).isZero();
  }
}
