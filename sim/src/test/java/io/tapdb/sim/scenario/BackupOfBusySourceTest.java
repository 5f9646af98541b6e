// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A source says with each chunk whether it takes writes, so that a backup can give way. */
class BackupOfBusySourceTest {
  private final TestSet set = TestSet.of(3).initiate();

  @AfterEach
  void stop() {
    set.close();
  }

  private long open() {
    return set.primary().ok("admin", "{_backup: 1, open: 1}").get("id").int64();
  }

  private void insert() {
    set.primary().ok("{insert: 'c', documents: [{}]}");
  }

  private boolean nextChunkSaysBusy(long backup) {
    String read = "read: NumberLong('" + backup + "'), part: 'base', file: 'entries', bytes: 1";
    return set.primary().ok("admin", "{_backup: 1, " + read + "}").get("busy").bool();
  }

  @Test
  void onlyWritesBetweenTwoChunksOfABackupCount() {
    insert();
    long one = open();
    long other = open();
    insert();
    assertThat(nextChunkSaysBusy(one)).isFalse();
    assertThat(nextChunkSaysBusy(other)).isFalse();

    set.primary().ok("{find: 'c'}");
    assertThat(nextChunkSaysBusy(one)).isFalse();

    insert();
    assertThat(nextChunkSaysBusy(one)).isTrue();
    assertThat(nextChunkSaysBusy(one)).isFalse();
    assertThat(nextChunkSaysBusy(other)).isTrue();
  }
}
