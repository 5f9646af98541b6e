// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.port.ProcessFacts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From which free space on health warns. */
class DiskRoomFindingTest {
  @ParameterizedTest
  @CsvSource({
    "1000, 383, true",
    "1000, 384, false",
    "20000, 1999, true",
    "20000, 2001, false",
    "1000000, 5119, true",
    "1000000, 5120, false",
    "0, 0, false"
  })
  void aTenthWithinBounds(long totalMiB, long freeMiB, boolean warns) {
    ProcessFacts.Disk disk = new ProcessFacts.Disk((totalMiB - freeMiB) << 20, totalMiB << 20);
    assertThat(DiskRoomFinding.of("a:1", disk, OplogSettings.ofSize(1L << 30)).isPresent())
        .isEqualTo(warns);
  }
}
