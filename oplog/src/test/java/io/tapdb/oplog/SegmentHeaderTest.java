// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Goal: a log can go back and forth between this version and releases that note no size. */
class SegmentHeaderTest {
  /** All that releases up to 0.7.0 write and read of a header. */
  private static final int RELEASED_BYTES = 72;

  @Test
  void theSizeStandsBehindTheReleasedHeader() {
    byte[] bytes = new SegmentHeader(2, 3, 4, 5, 6, 7, new OpTime(8, 9)).encode(1 << 20);

    assertThat(HexFormat.of().formatHex(bytes, 0, RELEASED_BYTES))
        .isEqualTo(
            "54415044424c4f4700000001a5d1cd1c0000000000000002000000000000000300000000"
                + "000000040000000500000006000000000000000700000000000000080000000000000009");
  }

  @Test
  void segmentsWithAndWithoutASizeFollowEachOther() {
    Seeds.forEach(
        20,
        random -> {
          MemoryDisk disk = new MemoryDisk();
          try (Oplog oplog = Oplog.open(disk, Entries.SMALL, OpTime.NULL)) {
            for (int i = 0; i < 400; i++) {
              Entries.append(oplog, i, Entries.payload(i, 200));
              oplog.commit();
            }
            oplog.truncateAfter(Entries.at(random.nextInt(400)));
          }
          for (String name : disk.list()) {
            if (name.endsWith(".log") && random.nextBoolean()) {
              try (LogFile file = disk.open(name)) {
                file.write(RELEASED_BYTES, new byte[12], 0, 12);
              }
            }
          }
          assertSound(Oplog.open(disk, Entries.SMALL, OpTime.NULL));
        });
  }

  private static void assertSound(Oplog oplog) throws IOException {
    assertThat(oplog.recoveryMessage()).isNull();
    assertThat(oplog.passedDamage()).isEmpty();
    for (SegmentCheck check : oplog.checks()) {
      check.advance(Long.MAX_VALUE);
      assertThat(check.damage()).isEmpty();
    }
  }
}
